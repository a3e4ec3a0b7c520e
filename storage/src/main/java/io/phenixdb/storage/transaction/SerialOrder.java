package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * Serializable snapshot isolation, checked at commit (Ports and Grittner, "Serializable Snapshot
 * Isolation in PostgreSQL", VLDB 2012). Thread-safe.
 *
 * <p>Every anomaly has two rw-antidependencies in a row, {@code in -> pivot -> out}, where {@code
 * out} commits first, and before the snapshot of {@code in} if that only reads. A writer whose
 * reads others have changed is a possible pivot. It commits unless:
 *
 * <ol>
 *   <li>one of those others is a possible pivot too, or is not serializable, so that its reads are
 *       unknown;
 *   <li>a finished transaction that comes after {@code out} has read what it writes;
 *   <li>an open transaction sees {@code out} and has not written. This departs from PostgreSQL, so
 *       that a transaction that only reads never fails.
 * </ol>
 *
 * <p>It needs all serializable transactions in one engine. With shards or replicas, any change of a
 * writer's reads fails its commit.
 */
final class SerialOrder {
  private static final int MAX_FINISHED = 1_024;
  private static final int MAX_ROW_TESTS = 100_000;
  private static final int EAGER_CHECKS = 4;
  private static final long NONE = Long.MAX_VALUE;

  private final Set<Member> open = new LinkedHashSet<>();

  /** The open members that have an {@code out}. The list is replaced, never changed. */
  private List<Member> committingPivots = List.of();

  private final Deque<Finished> finished = new ArrayDeque<>();

  /** The commit timestamps of the finished writers whose reads were unchanged. */
  private final Set<Long> inOrder = ConcurrentHashMap.newKeySet();

  /** The highest position that is no longer in {@link #finished}. */
  private long forgotten;

  private volatile long lastCommit;

  /**
   * What a transaction has read.
   *
   * @param position its commit timestamp, or its snapshot if it has not written
   * @param out the first commit that has changed its reads, or {@link #NONE}
   */
  private record Finished(
      long position,
      boolean wrote,
      long out,
      CatalogVersion catalog,
      Map<Long, TableReads> reads) {}

  static DatabaseException conflict() {
    return CommitValidator.conflict("what it has read");
  }

  /** Tracks a transaction that has just begun, and gives it a new snapshot. */
  void join(EngineTransaction transaction) {
    transaction.setSerial(new Member(transaction));
    transaction.renewSnapshot();
  }

  /** Tracks the commit of a prepared transaction that was restored with its reads. */
  void restore(EngineTransaction transaction) {
    Member member = new Member(transaction);
    member.markWriter();
    transaction.setSerial(member);
  }

  /**
   * Tests the read set of a transaction that may have finished, which one thread does at a time.
   */
  synchronized boolean exclusively(BooleanSupplier test) {
    return test.getAsBoolean();
  }

  private void forgetUnneeded() {
    long oldest = NONE;
    for (Member member : open) {
      oldest = Math.min(oldest, member.snapshot);
    }
    while (finished.size() > MAX_FINISHED
        || (!finished.isEmpty() && finished.getFirst().position() <= oldest)) {
      Finished first = finished.remove();
      forgotten = Math.max(forgotten, first.position());
      if (first.wrote()) {
        inOrder.remove(first.position());
      }
    }
  }

  /** One serializable transaction. Its methods run on that transaction's thread. */
  final class Member {
    private final EngineTransaction transaction;
    private final CompletableFuture<Void> settled = new CompletableFuture<>();
    private volatile boolean writer;
    private volatile boolean overtaken;
    private long snapshot;
    private long out = NONE;
    private boolean committed;
    private int checks;

    private Member(EngineTransaction transaction) {
      this.transaction = transaction;
    }

    /**
     * Takes a snapshot. It waits for pivots that are committing, since it must not see their {@code
     * out} without them.
     */
    void startAgain(Runnable take) {
      List<Member> pivots;
      synchronized (SerialOrder.this) {
        open.add(this);
        snapshot = NONE;
        writer = false;
        overtaken = false;
        pivots = committingPivots;
      }
      pivots.forEach(pivot -> pivot.settled.join());
      take.run();
      synchronized (SerialOrder.this) {
        snapshot = transaction.snapshotTimestamp();
        // Only an imported snapshot can lie there.
        if (snapshot < lastCommit
            && finished.stream()
                .anyMatch(other -> other.out() <= snapshot && snapshot < other.position())) {
          throw conflict();
        }
      }
    }

    void markWriter() {
      writer = true;
    }

    /** Whether a pivot has relied on this transaction being validated as a writer. */
    boolean wasOvertaken() {
      synchronized (SerialOrder.this) {
        writer = false;
        return overtaken;
      }
    }

    /** Applies rules 1 and 2 after a statement. A long transaction is checked ever more rarely. */
    void checkEarly() {
      if (lastCommit > snapshot && (++checks <= EAGER_CHECKS || Integer.bitCount(checks) == 1)) {
        requireNoFinishedReader(transaction.system().sequencer().betweenApplies(this::firstChange));
      }
    }

    /**
     * Applies all rules, under the sequencer's lock. No commit in flight changes a row that it has
     * read.
     */
    void validate() {
      long first = transaction.system().sequencer().betweenApplies(this::firstChange);
      if (first == NONE) {
        return;
      }
      synchronized (SerialOrder.this) {
        requireNoFinishedReader(first);
        List<Member> later = open.stream().filter(other -> other.snapshot >= first).toList();
        if (later.stream().anyMatch(other -> !other.writer && !other.committed)) {
          throw conflict();
        }
        later.forEach(other -> other.overtaken = true);
        out = first;
        committingPivots = open.stream().filter(other -> other.out != NONE).toList();
      }
    }

    /** A transaction that is being prepared must not be a pivot, since it cannot fail later. */
    void requireReadsUnchanged() {
      if (transaction.system().sequencer().betweenApplies(this::firstChange) != NONE) {
        throw conflict();
      }
    }

    /** The first commit that has changed what it has read, or {@link #NONE}. Applies rule 1. */
    private long firstChange() {
      long[] first = {NONE};
      transaction
          .reads()
          .forEach((tableId, reads) -> {
            reads.refresh();
            TableStore.RowTest fatal =
                (block, offset, timestamp) -> {
                  if (!reads.contains(block, offset)) {
                    return false;
                  }
                  first[0] = Math.min(first[0], timestamp);
                  return !inOrder.contains(timestamp);
                };
            if (transaction.system().state().table(tableId) instanceof TableStore store
                && store.lastCommitTimestamp() > snapshot
                && store.anyChangeSince(snapshot, fatal)) {
              throw conflict();
            }
          });
      return first[0];
    }

    private void requireNoFinishedReader(long first) {
      if (first == NONE) {
        return;
      }
      WriteSet writes = transaction.writeSet();
      synchronized (SerialOrder.this) {
        if (first <= forgotten || hasUnrecordedReaders(writes)) {
          throw conflict();
        }
        long tests = 0;
        for (Finished other : finished) {
          for (TableWriteSet own : writes.tables()) {
            if (other.position() >= first
                && other.reads().get(own.tableId()) instanceof TableReads reads) {
              tests += own.standingCount() + own.endedCount();
              if (tests > MAX_ROW_TESTS
                  || other.catalog() != writes.base()
                  || reads.areChangedBy(own, transaction.system().state().table(own.tableId()))) {
                throw conflict();
              }
            }
          }
        }
      }
    }

    /** Reads of a definition, or of the parent of a foreign key, are not recorded. */
    private static boolean hasUnrecordedReaders(WriteSet writes) {
      return writes.hasCatalogChanges()
          || writes.tables().stream()
              .anyMatch(own ->
                  own.removesKeys() && !writes.catalog().childrenOf(own.tableId()).isEmpty());
    }

    /** Notes the commit, under the sequencer's lock. */
    void commitsAt(long timestamp, CompletableFuture<Void> applied) {
      var unused = applied.thenRun(() -> settled.complete(null));
      synchronized (SerialOrder.this) {
        committed = true;
        lastCommit = timestamp;
        if (out == NONE) {
          inOrder.add(timestamp);
        }
        finish(timestamp);
      }
    }

    private void finish(long position) {
      transaction.reads().values().forEach(TableReads::seal);
      finished.add(
          new Finished(
              position, committed, out, transaction.writeSet().catalog(), transaction.reads()));
    }

    /** A reader counts even without a commit, since a query in auto-commit mode has none. */
    void end() {
      try {
        synchronized (SerialOrder.this) {
          open.remove(this);
          if (out != NONE) {
            committingPivots = committingPivots.stream().filter(open::contains).toList();
          }
          if (!committed && !writer && snapshot != NONE && !transaction.reads().isEmpty()) {
            finish(snapshot);
          }
          forgetUnneeded();
        }
      } finally {
        settled.complete(null);
      }
    }
  }
}
