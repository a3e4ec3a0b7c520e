package io.phenixdb.server.web;

import io.phenixdb.executor.operator.Buffer;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.operator.spill.SpillFile;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Rows that can be read again while more are added: a few in memory, the others in a temporary
 * file. Confined to the session.
 */
final class KeptRows implements AutoCloseable {
  private static final int PIECE_BYTES = 256 << 10;

  /** A result has its rows at most as they came, as they are shown, and in a new order. */
  private static final int COPIES = 3;

  private final List<Batch> held = new ArrayList<>();
  private final Buffer memory;
  private final SpillFile file;
  private long size;
  private boolean closed;

  KeptRows(List<DataType> types, StatementResources resources) {
    this.memory = new Buffer(resources.memory(), resources.memory().smallBytes() / COPIES);
    this.file = resources.files().create(types, PIECE_BYTES, _ -> {});
  }

  long size() {
    return size;
  }

  /** Appends rows; 53100 when the disk is full, 53400 over {@code temp_file_limit}. */
  void add(Batch batch) {
    if (file.rows() == 0 && memory.tryResize(memory.sizeBytes() + Columns.sizeBytes(batch))) {
      held.add(Columns.dense(batch));
    } else {
      file.write(batch);
    }
    size += batch.size();
  }

  /** The rows from the first on. After its end it continues with rows that are added later. */
  BatchCursor read() {
    BatchCursor spilled = file.read();
    return new BatchCursor() {
      private int next;

      @Override
      public @Nullable Batch next() {
        if (closed) {
          throw new DatabaseException(
              SqlState.INVALID_CURSOR_STATE, "the result was closed or sorted while it was read");
        }
        return next < held.size() ? held.get(next++) : spilled.next();
      }

      @Override
      public void close() {
        spilled.close();
      }
    };
  }

  @Override
  public void close() {
    closed = true;
    held.clear();
    memory.close();
    file.close();
  }
}
