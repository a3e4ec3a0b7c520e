package io.phenixdb.cluster.proxy;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.RowSizes;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.Pipelined;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The batches of a cursor on another node. Confined to one thread at a time. */
public final class RemoteCursor implements BatchCursor {
  private final Pages pages;
  private final ScanStatistics statistics;
  private Iterator<Batch> batches = Collections.emptyIterator();
  private boolean last;

  /** The cursor as it is called over the network. */
  public interface Pages {
    /** Computes the next page before it is asked for. */
    @Pipelined
    @MethodId(1654887874)
    void prefetch();

    @MethodId(-2017844034)
    Page next();

    @MethodId(890859695)
    void close();
  }

  /** Some batches, and what was read for them. The cursor closes itself with its last page. */
  public record Page(List<Batch> batches, ScanStatistics read, boolean last) {}

  RemoteCursor(Pages pages, ScanStatistics statistics) {
    this.pages = pages;
    this.statistics = statistics;
    pages.prefetch();
  }

  @Override
  public @Nullable Batch next() {
    while (!batches.hasNext() && !last) {
      statistics.check().run();
      Page page = pages.next();
      statistics.add(page.read());
      batches = page.batches().iterator();
      last = page.last();
    }
    return batches.hasNext() ? batches.next() : null;
  }

  @Override
  public void close() {
    try {
      if (!last) {
        last = true;
        pages.close();
      }
    } catch (DatabaseException e) {
      // It was never opened, or has been closed with its conversation.
    }
  }

  /** Reads ahead of its client, but raises an error only when the client has reached it. */
  static final class Server implements Pages, Conversation.Owned {
    private static final int PAGE_BATCHES = 8;
    private static final int PAGE_ROWS = 2 * Batch.TARGET_ROWS;

    private final BatchCursor cursor;
    private final ScanStatistics statistics;
    private List<Batch> ahead = new ArrayList<>();
    private @Nullable RuntimeException failure;
    private boolean closed;

    Server(BatchCursor cursor, ScanStatistics statistics) {
      this.cursor = cursor;
      this.statistics = statistics;
    }

    @Override
    public void prefetch() {
      try {
        while (!closed
            && ahead.size() < PAGE_BATCHES
            && ahead.stream().mapToInt(Batch::size).sum() < PAGE_ROWS
            && ahead.stream().mapToLong(RowSizes::bytes).sum() < Batch.TARGET_BYTES) {
          if (cursor.next() instanceof Batch batch) {
            ahead.add(batch);
          } else {
            close();
          }
        }
      } catch (RuntimeException e) {
        failure = e;
        close();
      }
    }

    @Override
    public Page next() {
      prefetch();
      if (ahead.isEmpty() && failure != null) {
        throw failure;
      }
      Page page = new Page(ahead, new ScanStatistics(), closed && failure == null);
      page.read().add(statistics);
      statistics.clear();
      ahead = new ArrayList<>();
      return page;
    }

    @Override
    public void close() {
      if (!closed) {
        closed = true;
        cursor.close();
      }
    }

    @Override
    public void release() {
      close();
    }

    @Override
    public boolean isReleased() {
      return closed;
    }
  }
}
