package io.phenixdb.executor.session.group;

import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;

/** Changes the catalog of a database in a transaction of its own. Stateless. */
final class CatalogCommit {
  private static final int MAX_RUNS = 10;

  private CatalogCommit() {}

  static void run(StorageEngine engine, List<CatalogChange> changes) {
    for (int run = 1; !changes.isEmpty(); run++) {
      try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
        changes.forEach(transaction::change);
        transaction.commit();
        return;
      } catch (DatabaseException failure) {
        if (run == MAX_RUNS || failure.state() != SqlState.SERIALIZATION_FAILURE) {
          throw failure;
        }
      }
    }
  }
}
