package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.effects.EarlyRows;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.log.effects.TableEffects;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.PresortedKeys;
import io.phenixdb.storage.table.TableStore;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The work of a large commit that is done before it takes the sequencer's lock, so that other
 * commits overtake it: sorting its unique keys, and logging its rows. See
 * docs/decisions/0201-a-large-transaction-writes-to-files.md. Confined to the commit, but in a
 * cluster any thread may close it.
 */
final class BulkCommit implements AutoCloseable {
  /** A commit that is logged in one piece. */
  static final BulkCommit NONE = new BulkCommit(0, List.of());

  /** Rows in the heap from which on a commit is large. */
  private static final long MIN_BYTES = 16L << 20;

  /** The limit in a cluster, where every replica holds copies of a commit that is in one piece. */
  private static final long MIN_SHARED_BYTES = 4L << 20;

  /** Other commits wait at most for about this many bytes to be written. */
  private static final long PIECE_BYTES = 1L << 20;

  private final long transactionId;
  private final Map<Long, Draft> drafts = new LinkedHashMap<>();

  /** Lets the next commit log early; null unless this one may. */
  private final AtomicReference<@Nullable Runnable> release = new AtomicReference<>();

  /** The new rows of a table, with provisional ids. */
  private record Draft(TableEffects effects, EarlyRows.Reference early, PresortedKeys keys) {}

  private BulkCommit(long transactionId, List<Draft> tables) {
    this.transactionId = transactionId;
    tables.forEach(draft -> drafts.put(draft.effects.tableId(), draft));
  }

  /**
   * Sorts the keys of a large transaction. It must not write afterwards.
   *
   * @param betweenApplies runs an action while no commit is applied
   */
  static BulkCommit of(
      EngineTransaction transaction, DatabaseState state, Consumer<Runnable> betweenApplies) {
    WriteSet writes = transaction.writeSet();
    List<Draft> drafts = new ArrayList<>();
    int batches = 0;
    for (TableWriteSet own : writes.tables()) {
      if (own.standingCount() > 0
          && writes.catalog().table(own.tableId()) instanceof TableDefinition table) {
        TableEffects effects = EffectsBuilder.draft(own, table);
        EarlyRows.Reference early =
            new EarlyRows.Reference(batches, CommitTimes.column(writes.catalog(), table));
        List<IndexColumns> keys =
            table.keys().stream()
                .map(key -> new IndexColumns(table, key.columns()))
                .filter(key -> Arrays.stream(key.ids()).noneMatch(early::isLoggedAgain))
                .filter(key -> Arrays.stream(key.ids()).noneMatch(own::shares))
                .toList();
        TableStore store =
            Objects.requireNonNullElseGet(
                state.table(table.id()), () -> state.newStore(table.id()));
        drafts.add(new Draft(effects, early, store.keys().presort(effects, keys, betweenApplies)));
        batches += effects.inserted().size();
      }
    }
    return new BulkCommit(transaction.id(), drafts);
  }

  /** Rows of a transaction with DDL may need keys that other nodes make only at its commit. */
  static boolean canLogSharedRows(WriteSet writes) {
    return bytesOf(writes) >= MIN_SHARED_BYTES && !writes.hasCatalogChanges();
  }

  static boolean isLarge(WriteSet writes) {
    return bytesOf(writes) >= MIN_BYTES;
  }

  private static long bytesOf(WriteSet writes) {
    long bytes = 0;
    for (TableWriteSet own : writes.tables()) {
      bytes += own.hasSpilled() ? MIN_BYTES : own.heldBytes();
    }
    return bytes;
  }

  /**
   * Logs the rows in pieces, between which other commits are logged.
   *
   * @param lock held from here until {@link #close}
   */
  void logRows(CommitLog log, Lock lock) {
    if (!drafts.isEmpty()) {
      lock.lock();
      holdTurn(lock::unlock);
      logRows(log);
    }
  }

  /**
   * Notes that it has the right to log early.
   *
   * @param giveBack runs at {@link #close}
   */
  void holdTurn(Runnable giveBack) {
    release.set(giveBack);
  }

  /** Logs the rows of a commit that holds the turn. */
  void logRows(CommitLog log) {
    ByteWriter buffer = new ByteWriter(0);
    List<LogRecord> piece = new ArrayList<>();
    long bytes = 0;
    for (Draft draft : drafts.values()) {
      int number = draft.early.firstNumber();
      for (InsertedRows rows : draft.effects.inserted()) {
        if (bytes >= PIECE_BYTES) {
          write(piece, log);
          piece = new ArrayList<>();
          bytes = 0;
        }
        piece.add(
            EarlyRows.encode(transactionId, number++, rows, buffer).of(draft.effects.schema()));
        bytes += buffer.size();
      }
    }
    write(piece, log);
  }

  private static void write(List<LogRecord> piece, CommitLog log) {
    if (log.isShared()) {
      // Each record is a group, so that a replica that restarts continues with the next one.
      piece.stream()
          .map(each -> log.enqueue(List.of(each), Durability.OFF))
          .toList()
          .forEach(written ->
              QuorumWait.await(written, log::makesProgress, "a quorum to store a large commit"));
      return;
    }
    CompletableFuture<LogPosition> written = log.enqueue(piece, Durability.OFF);
    log.await(written, Durability.OFF);
    if (written.isCompletedExceptionally()) {
      throw written.exceptionNow() instanceof DatabaseException known
          ? known
          : new CompletionException(written.exceptionNow());
    }
  }

  /** Where the log has the new rows of a table, or null. */
  EarlyRows.@Nullable Reference early(long tableId) {
    return this != NONE && drafts.get(tableId) instanceof Draft draft ? draft.early : null;
  }

  PresortedKeys keys(long tableId) {
    return this != NONE && drafts.get(tableId) instanceof Draft draft
        ? draft.keys
        : PresortedKeys.NONE;
  }

  /** Called once the commit is in the log's queue, or has failed. */
  @Override
  public void close() {
    if (release.getAndSet(null) instanceof Runnable giveBack) {
      giveBack.run();
    }
  }
}
