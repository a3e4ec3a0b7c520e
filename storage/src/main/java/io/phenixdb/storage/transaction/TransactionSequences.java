package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SequenceState;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The sequences that a transaction sees: the shared ones, and those that it has created or
 * restarted, which are private until its commit. Confined to the transaction.
 */
record TransactionSequences(WriteSet writes, DatabaseState committed) {

  /** The sequence that the transaction takes values of. */
  SequenceState find(long sequenceId) {
    SequenceState own = writes.sequences().get(sequenceId);
    if (own != null) {
      return own;
    }
    SequenceState shared = committed.sequence(sequenceId);
    if (shared != null) {
      return shared;
    }
    SequenceState created = create(sequenceId);
    var _ = writes.putSequence(sequenceId, created);
    return created;
  }

  private SequenceState create(long sequenceId) {
    SequenceDefinition definition = writes.catalog().sequence(sequenceId);
    if (definition == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "the sequence with id " + sequenceId + " does not exist");
    }
    return new SequenceState(definition, ceiling -> CompletableFuture.completedFuture(null));
  }

  void restart(long sequenceId, long value) {
    SequenceState restarted = create(sequenceId);
    restarted.restore(new SequenceAdvance(sequenceId, value, false));
    writes.restart(restarted);
  }

  /** Where those stand that the transaction has created or restarted. */
  List<SequenceAdvance> advances() {
    if (writes.sequences().isEmpty()) {
      return List.of();
    }
    return writes.sequences().values().stream()
        .filter(sequence -> writes.catalog().sequence(sequence.definition().id()) != null)
        .map(SequenceState::position)
        .sorted(Comparator.comparingLong(SequenceAdvance::sequenceId))
        .toList();
  }
}
