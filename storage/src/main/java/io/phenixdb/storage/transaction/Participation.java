package io.phenixdb.storage.transaction;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.engine.Participant;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@link Participant} of a transaction, which most transactions never get. Thread-safe. */
final class Participation {
  private volatile @Nullable Participant participant;

  synchronized Participant get(Supplier<Participant> first) {
    Participant known = participant;
    if (known == null) {
      known = first.get();
      participant = known;
    }
    return known;
  }

  boolean exists() {
    return participant != null;
  }

  void rollbackTo(int position) {
    if (participant instanceof Participant other) {
      other.rollbackTo(position);
    }
  }

  /**
   * Commits the participant and then the transaction. A failure between the two becomes HV000, so
   * that clients do not retry.
   *
   * @return the timestamp of the transaction's commit
   */
  long commitBefore(LongSupplier commit) {
    List<String> committed = requireNonNull(participant).commit();
    try {
      return commit.getAsLong();
    } catch (DatabaseException failure) {
      throw committed.isEmpty()
          ? failure
          : new DatabaseException(
              SqlState.FOREIGN_SERVER_ERROR,
              "the changes on foreign server %s are committed, but the local commit failed: %s"
                  .formatted(String.join(", ", committed), failure.getMessage()),
              failure);
    }
  }

  void end() {
    if (participant instanceof Participant other) {
      participant = null;
      other.end();
    }
  }
}
