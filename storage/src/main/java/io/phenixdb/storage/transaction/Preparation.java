package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.engine.AdvisoryLocks;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.TwoPhaseCommit;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.Collection;

/** The checks and locks by which a transaction becomes fit to be prepared. Used once. */
record Preparation(EngineTransaction transaction) {
  /** The nodes of earlier revisions cannot read the definition of a prepared table. */
  private static final int REVISION = 6;

  /** Returns a transaction as that of an engine, or raises why it cannot be prepared there. */
  static EngineTransaction admit(TransactionSystem system, Transaction given, String name) {
    if (name.getBytes(StandardCharsets.UTF_8).length > TwoPhaseCommit.MAX_NAME_BYTES) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "transaction identifier \"%s\" is too long; it may have %s bytes"
              .formatted(name, TwoPhaseCommit.MAX_NAME_BYTES));
    }
    if (!(given instanceof EngineTransaction transaction) || system.isCoordinated()) {
      throw refused("in a database with shards");
    }
    transaction.checkActive(); // It fails if the node has reopened its database.
    if (system.sequencer().notLeading() instanceof DatabaseException follower) {
      throw follower;
    } else if (!isReadByAllNodes(system)) {
      throw refused("until all nodes are known to be upgraded");
    } else if (transaction.writeSet().catalogChanges().stream()
        .anyMatch(change -> ReplicationChange.truncatedTable(change) == null)) {
      throw refused("that has changed definitions, roles or privileges");
    } else if (!transaction.sequences().advances().isEmpty()) {
      throw refused("that has restarted a sequence");
    } else if (transaction.participation().exists()) {
      throw refused("that has operated on foreign tables");
    }
    return transaction;
  }

  /** A node that is away counts as old. Once there is a prepared table, no old one can follow. */
  private static boolean isReadByAllNodes(TransactionSystem system) {
    return !system.state().published().catalog().preparedTables().isEmpty()
        || system.sequencer().log().isReadWith(REVISION);
  }

  static DatabaseException refused(String reason) {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED, "cannot PREPARE a transaction " + reason);
  }

  /** Checks the deferred constraints, and takes every lock that a commit could do without. */
  void complete(Collection<AdvisoryLocks.Request> advisory) {
    transaction.snapshot().catchUp();
    if (!transaction.writeSet().isEmpty()) {
      transaction.checks().checkDeferred();
    }
    if (transaction.locks().hidesRows()) {
      showAllRows(OverlapLocks.Extension.WAITING);
    }
    if (transaction.locks().areIncomplete()) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "cannot PREPARE a transaction that has passed a lock of another connection of its"
              + " thread; end that connection's transaction, and run this one again");
    }
    advisory.forEach(transaction.locks()::grant);
    transaction.rollbackTo(transaction.position()); // Frees the readers and private indexes.
  }

  /** Shows other writers all new rows under exclusion constraints and period keys. */
  void showAllRows(OverlapLocks.Extension how) {
    transaction.keyLocks().overlaps().extend(how);
    for (TableWriteSet own : transaction.writeSet().tables()) {
      if (own.standingCount() > 0) {
        Exclusions.lockAll(transaction, own);
        PeriodKeys.lockAll(transaction, own);
      }
    }
  }
}
