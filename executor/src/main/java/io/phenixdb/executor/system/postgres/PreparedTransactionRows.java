package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TwoPhaseCommit;

/** The rows of pg_prepared_xacts. As in PostgreSQL, every user sees all; a narrowed token none. */
record PreparedTransactionRows(StorageEngine engine, ExecutionContext context) {
  void add(CatalogRows rows) {
    if (context.sessions().isNarrowed() || engine.catalog().sharding().hasShards()) {
      return;
    }
    // A transaction manager forgets a transaction that is not listed, so no node may lag here.
    engine.catchUp(0);
    for (TwoPhaseCommit.Prepared each : engine.twoPhaseCommit().list()) {
      rows.add(
          "transaction", Integer.toUnsignedLong((int) each.transactionId()),
          "gid", each.name(),
          "prepared", each.preparedMicros(),
          "owner", each.owner(),
          "database", context.catalogName());
    }
  }
}
