package io.phenixdb.storage.transaction;

import io.phenixdb.storage.effects.ColumnPatch;
import io.phenixdb.storage.effects.CommitEffects;
import io.phenixdb.storage.effects.EffectsCodec;
import io.phenixdb.storage.engine.CommitWait;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.state.DatabaseState;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the values of new columns for committed rows, in small commits of their own. Nobody else
 * reads them until the columns are committed. Confined to the transaction's thread.
 */
final class PatchWriter {
  private static final int COMMIT_BYTES = 1 << 20;

  private final EngineTransaction transaction;
  private final List<ColumnPatch> pending = new ArrayList<>();
  private long pendingBytes;

  PatchWriter(EngineTransaction transaction) {
    this.transaction = transaction;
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
    if (pending.isEmpty()) {
      return;
    }
    CommitSequencer sequencer = transaction.system().sequencer();
    InFlight flight;
    sequencer.lock().lock();
    try {
      flight = propose(sequencer);
    } finally {
      sequencer.lock().unlock();
    }
    sequencer.await(flight, CommitWait.SLEEPING);
    pending.clear();
    pendingBytes = 0;
  }

  private InFlight propose(CommitSequencer sequencer) {
    TransactionSystem system = transaction.system();
    var _ = sequencer.validator(); // Fails if the sequencer is broken.
    system.requireUnsharded();
    DatabaseState state = system.state();
    long id = system.ids().next();
    CommitEffects effects =
        new CommitEffects(
            id,
            sequencer.nextTimestamp(id, false),
            state.published().catalog().version(),
            List.of(),
            List.of(),
            List.of(),
            pending);
    List<LogRecord> records =
        sequencer.log().keepsRecords() ? EffectsCodec.encode(effects) : List.of();
    Durability durability = transaction.durability();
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
