package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.AccessEvent.TableAccess;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.transaction.journal.AccessRecorder;
import java.util.List;

/**
 * Joins what the branches of a statement have fetched into one event, for the graphs that learn
 * from reads. Stateless.
 *
 * @param recorder of shard 0 on the coordinator's node
 */
record BranchTraces(AccessRecorder recorder, CatalogVersion catalog) {
  /** Takes the reads of the statement that has ended from its branches, and records them. */
  void record(List<Branch> branches, long transactionId, long sessionId) {
    AccessTrace trace = new AccessTrace(recorder, transactionId);
    trace.setSession(sessionId);
    for (Branch branch : branches) {
      for (TableAccess access : take(branch)) {
        // The learner reads a replicated table on shard 0, where its rows have other ids.
        if (branch.shard() == 0 || catalog.sharding().isPartitioned(access.tableId())) {
          trace.fetched(branch.shard(), access);
        }
      }
    }
    trace.end();
  }

  /** Learning is no reason for a statement to fail. A lost branch fails at its next use. */
  private static List<TableAccess> take(Branch branch) {
    try {
      return branch.status().traced() ? branch.operations().takeReads() : List.of();
    } catch (DatabaseException lost) {
      return List.of();
    }
  }
}
