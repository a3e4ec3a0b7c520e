package io.phenixdb.storage.transaction;

import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.effects.ColumnPatch;
import io.phenixdb.storage.log.effects.CommitEffects;
import io.phenixdb.storage.log.effects.EffectsCodec;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.QuorumWait;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Stores the values of new columns for committed rows, in small commits of their own. No other
 * transaction reads them until the columns are committed. Confined to the transaction's thread.
 */
final class PatchWriter {

  private static final int COMMIT_BYTES = 1 << 20;

  private final EngineTransaction transaction;
  private final LongSupplier timestamps;
  private final List<ColumnPatch> pending = new ArrayList<>();
  private long pendingBytes;

  /** A writer that draws its commit timestamps while it holds the lock of the sequencer. */
  PatchWriter(EngineTransaction transaction, LongSupplier timestamps) {
    this.transaction = transaction;
    this.timestamps = timestamps;
  }

  /** Adds a patch; all must be of one table. */
  void add(ColumnPatch patch) {
    pending.add(patch);
    pendingBytes += patch.encoded().byteSize();
    if (pendingBytes >= COMMIT_BYTES) {
      flush();
    }
  }

  /** Returns when all patches are logged and applied. */
  void flush() {
    flush(transaction.durability());
  }

  void flush(Durability durability) {
    if (pending.isEmpty()) {
      return;
    }
    CommitSequencer sequencer = transaction.system().sequencer();
    InFlight flight;
    sequencer.queue().close();
    try {
      if (!QuorumWait.patiently(sequencer.queue()::awaitEmpty, sequencer.log()::makesProgress)) {
        throw QuorumWait.unavailable("an earlier commit across shards");
      }
      sequencer.lock().lock();
      try {
        flight = propose(sequencer, durability);
      } finally {
        sequencer.lock().unlock();
      }
    } finally {
      sequencer.queue().reopen();
    }
    await(sequencer, flight);
    pending.clear();
    pendingBytes = 0;
  }

  /** Whatever becomes of a patch at a failover, the transaction has not committed. */
  private static void await(CommitSequencer sequencer, InFlight flight) {
    boolean shared = sequencer.log().isShared();
    if (shared) {
      QuorumWait.await(
          flight.told, sequencer.log()::makesProgress, "the log to store a new column");
    }
    try {
      sequencer.await(flight, CommitWait.SLEEPING);
    } catch (DatabaseException e) {
      boolean deposed =
          e.state() == SqlState.READ_ONLY_TRANSACTION
              || e.state() == SqlState.TRANSACTION_RESOLUTION_UNKNOWN;
      throw shared && deposed
          ? new DatabaseException(
              SqlState.SERIALIZATION_FAILURE,
              "the leader has changed during the schema change; run the transaction again",
              e)
          : e;
    }
  }

  private InFlight propose(CommitSequencer sequencer, Durability durability) {
    TransactionSystem system = transaction.system();
    var _ = sequencer.validator(); // Fails if the sequencer is broken.

    DatabaseState state = system.state();

    CommitEffects effects =
        new CommitEffects(
            system.ids().next(),
            timestamps.getAsLong(),
            state.published().catalog().version(),
            List.of(),
            List.of(),
            List.of(),
            pending);
    List<LogRecord> records =
        sequencer.log().keepsRecords() ? EffectsCodec.encode(effects) : List.of();

    InFlight flight =
        new InFlight(
            effects.commitTimestamp(),
            _ -> state.apply(effects),
            durability,
            sequencer.log().enqueue(records, durability),
            HeapRoom.NOTHING);
    sequencer.add(flight);
    return flight;
  }
}
