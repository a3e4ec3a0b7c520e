package io.phenixdb.executor.replication;

import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.NodeRecovery;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.runtime.protocol.Since;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A log that engines of one test share. The test decides who leads, and when each of the others
 * reads on.
 */
final class SharedLogInMemory {
  private static final int MAX_ENTRY_BYTES = 4096; // Small, so that commits are cut.

  private record Entry(long term, byte[] content) {}

  private final List<Entry> entries = new ArrayList<>();
  private long term;
  private @Nullable Member leader;

  /** The revision of the protocol that the members take the oldest node to speak. */
  volatile int oldestRevision = Since.CURRENT;

  private synchronized @Nullable Entry entry(long index) {
    return index <= entries.size() ? entries.get((int) index - 1) : null;
  }

  private synchronized boolean add(Member from, byte[] content) {
    if (leader != from) {
      return false;
    }
    entries.add(new Entry(term, content));
    return true;
  }

  /** Has a member lead, once it has read everything; the one before hears of it. */
  void elect(Member next) {
    Member before;
    long begun;
    synchronized (this) {
      before = leader;
      leader = null;
      begun = ++term;
    }
    if (before != null) {
      before.reader().follow();
    }
    next.readOn(Integer.MAX_VALUE);
    next.reader().lead(begun);
    synchronized (this) {
      leader = next;
    }
    if (before != null && before != next) {
      before.readOn(Integer.MAX_VALUE);
      before.reader().begin(begun);
    }
  }

  /** One engine's view of the log. */
  final class Member implements SharedLog {
    private final String name;
    private @Nullable Reader reader;
    private long next;
    private long kept;

    /** Set while full entries of it reach nobody; counted down when it tries. */
    volatile @Nullable CountDownLatch cutOff;

    /** A member that had made safe what was given to it up to an entry. */
    Member(String name, long kept) {
      this.name = name;
      this.next = kept + 1;
      this.kept = kept;
    }

    Reader reader() {
      return Objects.requireNonNull(reader);
    }

    @Override
    public long id() {
      return 42;
    }

    @Override
    public boolean allNodesHave(int revision) {
      return revision <= oldestRevision;
    }

    @Override
    public boolean isNew() {
      return entry(1) == null;
    }

    @Override
    public int maxEntryBytes() {
      return MAX_ENTRY_BYTES;
    }

    @Override
    public void start(Reader of) {
      reader = of;
    }

    @Override
    public CompletableFuture<?> append(ByteBuffer entry) {
      byte[] content = new byte[entry.remaining()];
      entry.get(content);
      CountDownLatch cut = cutOff;
      if (cut != null && content.length == MAX_ENTRY_BYTES) {
        cut.countDown();
        return CompletableFuture.failedFuture(new IllegalStateException(name + " is cut off"));
      }
      if (!add(this, content)) {
        return CompletableFuture.failedFuture(new IllegalStateException(name + " does not lead"));
      }
      readOn(Integer.MAX_VALUE);
      return CompletableFuture.completedFuture(null);
    }

    /** Reads the next entries, as far as there are so many. */
    synchronized void readOn(int count) {
      for (int i = 0; i < count; i++) {
        Entry entry = entry(next);
        if (entry == null) {
          return;
        }
        reader().accept(entry.term(), next, ByteBuffer.wrap(entry.content()));
        next++;
      }
    }

    /** Up to which entry nothing need be given again. */
    synchronized long keep() {
      if (reader().keep()) {
        kept = next - 1;
      }
      return kept;
    }

    @Override
    public CompletableFuture<?> catchUp() {
      readOn(Integer.MAX_VALUE);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public @Nullable NodeRecovery recovery() {
      return null;
    }

    @Override
    public String leader() {
      synchronized (SharedLogInMemory.this) {
        return leader == null ? "" : leader.name;
      }
    }

    @Override
    public @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver) {
      return null;
    }

    @Override
    public void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer) {}

    @Override
    public boolean isMember() {
      return true;
    }

    @Override
    public List<SharedLog.Member> members() {
      return List.of();
    }

    @Override
    public List<SharedLog.Progress> progress() {
      return List.of();
    }

    @Override
    public void change(NodeChange change, Runnable alive) {
      throw new UnsupportedOperationException("its members come and go as tests say");
    }

    @Override
    public void close() {
      boolean led;
      synchronized (SharedLogInMemory.this) {
        led = leader == this;
        leader = led ? null : leader;
      }
      if (led) {
        reader().follow();
      }
    }
  }
}
