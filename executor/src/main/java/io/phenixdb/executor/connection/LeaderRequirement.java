package io.phenixdb.executor.connection;

import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.BooleanSupplier;

/**
 * Ties a session to the leader of a cluster, by a setting or by its state.
 *
 * <p>Temporary objects and advisory locks last for one term: the next leader drops the former and
 * does not know the latter. A session that has lost them must end. Otherwise its table names would
 * resolve to permanent tables, and its locks would exclude nobody.
 *
 * <p>Other threads may ask whether it is broken.
 */
final class LeaderRequirement {
  static final String STATE_LOST =
      "the session has lost its temporary objects or advisory locks, because the leader of the cluster has changed";

  private final StorageEngine engine;
  private final BooleanSupplier hasState;
  private volatile boolean required;

  /** The term that the state belongs to; 0 if this node did not lead. */
  private volatile long term;

  private volatile boolean lost;

  LeaderRequirement(StorageEngine engine, BooleanSupplier hasState) {
    this.engine = engine;
    this.hasState = hasState;
  }

  /** Raises 25006 unless this node meets the requirement. */
  void requireLeading() {
    // A leader that was paused or partitioned may learn of its successor while it asks.
    boolean confirmed = engine.mayWrite() && engine.reachesQuorum();
    if (!confirmed || !engine.mayWrite()) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION, "this node does not lead the cluster; try the others");
    }
  }

  /** Turns the requirement on or off. */
  void set(boolean wanted) {
    required = wanted;
  }

  /** Whether the session needs a leadership that this node does not have. */
  boolean isBroken() {
    return hasLostState() || (required && !engine.mayWrite());
  }

  /** Raises an error that makes the client reconnect if the setting is not met. */
  void check() {
    if (required && !engine.mayWrite()) {
      throw new DatabaseException(
          SqlState.SHUTTING_DOWN,
          "this node does not lead the cluster; connect again to reach the one that does");
    }
  }

  /** Whether the session has temporary objects or advisory locks. */
  boolean hasState() {
    return hasState.getAsBoolean();
  }

  boolean hasLostState() {
    if (term != 0 && hasState.getAsBoolean() && engine.leaderTerm() != term) {
      lost = true;
    }
    return lost;
  }

  /** Raises 57P01 if the state is known to be lost. */
  void checkState() {
    if (hasLostState()) {
      throw new DatabaseException(SqlState.SHUTTING_DOWN, STATE_LOST + "; connect again");
    }
  }

  /**
   * Precedes each step that may create state or relies on it. Unlike {@link #checkState}, it also
   * stops a leader that has not heard of its successor yet.
   */
  void confirmState() {
    if (term == 0 || !hasState.getAsBoolean()) {
      term = engine.leaderTerm();
    }
    try {
      if (term != 0 && hasState.getAsBoolean()) {
        engine.confirmLeaderTerm(term);
      }
    } finally {
      checkState();
    }
  }
}
