package io.phenixdb.executor.connection;

import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;

/** The setting by which a session is valid only on the leader of a cluster. Thread-safe. */
final class LeaderRequirement {
  private final StorageEngine engine;
  private volatile boolean required;

  LeaderRequirement(StorageEngine engine) {
    this.engine = engine;
  }

  /** Raises 25006 unless this node meets the requirement. */
  void requireLeading() {
    if (!engine.mayWrite()) {
      throw new DatabaseException(
          SqlState.READ_ONLY_TRANSACTION, "this node does not lead the cluster; try the others");
    }
  }

  /** Turns the requirement on or off. */
  void set(boolean wanted) {
    required = wanted;
  }

  /** Whether the session needs the leader and this node is a follower. */
  boolean isBroken() {
    return required && !engine.mayWrite();
  }

  /** Raises an error that makes the client reconnect if the requirement is broken. */
  void check() {
    if (isBroken()) {
      throw new DatabaseException(
          SqlState.SHUTTING_DOWN,
          "this node does not lead the cluster; connect again to reach the one that does");
    }
  }
}
