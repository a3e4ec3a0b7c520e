package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.engine.LockMode;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitEffects.SequenceAdvance;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SequenceState;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The sequences that a transaction sees: the shared ones, and those that it has created, restarted,
 * or used after a change, which are private until its commit. Confined to the transaction.
 *
 * @param locks keep other transactions from a shared sequence that becomes private
 */
record TransactionSequences(WriteSet writes, DatabaseState committed, TransactionLocks locks) {

  /** The sequence that the transaction takes values of. */
  SequenceState find(long sequenceId) {
    SequenceState found = current(sequenceId);
    if (writes.catalog().sequence(sequenceId) instanceof SequenceDefinition wanted
        && !wanted.countsLike(found.definition())
        && (writes.sequences().containsKey(sequenceId)
            || !wanted.equals(writes.base().sequence(sequenceId)))) {
      lock(sequenceId);
      found = current(sequenceId).copyTo(create(sequenceId));
      writes.restart(found);
    }
    return found;
  }

  private void lock(long sequenceId) {
    locks.takeWhole(Claim.ofSequence(sequenceId), LockMode.ACCESS_EXCLUSIVE, false);
  }

  private SequenceState current(long sequenceId) {
    SequenceState known =
        writes.sequences().getOrDefault(sequenceId, committed.sequence(sequenceId));
    if (known == null) {
      known = create(sequenceId);
      var _ = writes.putSequence(sequenceId, known);
    }
    return known;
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
    lock(sequenceId);
    SequenceState restarted = create(sequenceId);
    restarted.restore(new SequenceAdvance(sequenceId, value, false, SequenceAdvance.Origin.SET));
    writes.restart(restarted);
  }

  /** Where those stand that the transaction has created or restarted. */
  List<SequenceAdvance> advances() {
    return writes.sequences().isEmpty() ? List.of() : own().map(SequenceState::position).toList();
  }

  /** Passes on what the log does not store, after the commit. */
  void publish() {
    if (!writes.sequences().isEmpty()) {
      own()
          .forEach(own ->
              Stream.ofNullable(committed.sequence(own.definition().id()))
                  .forEach(shared -> shared.follow(own)));
    }
  }

  private Stream<SequenceState> own() {
    return writes.sequences().keySet().stream()
        .filter(id -> writes.catalog().sequence(id) != null)
        .sorted()
        .map(id -> current(id).copyTo(create(id)));
  }
}
