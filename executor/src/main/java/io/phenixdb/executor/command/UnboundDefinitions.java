package io.phenixdb.executor.command;

import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;

/** Binds the definitions that an earlier release has stored. Stateless. */
public final class UnboundDefinitions {
  private UnboundDefinitions() {}

  /**
   * Unbound definitions work as they did, so a failure such as a full disk does not stop an
   * opening.
   */
  public static void tryToBind(StorageEngine engine, StatementPlanner planner) {
    try {
      bind(engine, planner);
    } catch (RuntimeException e) {
      System.getLogger(UnboundDefinitions.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "stored definitions stay unbound until the next opening",
              e);
    }
  }

  /** Binds them in one transaction. A node that begins to lead repeats this until it succeeds. */
  public static void bind(StorageEngine engine, StatementPlanner planner) {
    if (engine.catalog().dependencies().unboundOwners().isEmpty()) {
      return;
    }
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      planner
          .bindUnbound(
              new PlanningContext(
                  transaction.catalog(),
                  Catalog.DEFAULT_SCHEMA,
                  AccessControl.NO_USER,
                  _ -> 1,
                  transaction::newObjectId,
                  GeneratedKeys.NONE))
          .forEach(transaction::change);
      transaction.commit();
    }
  }
}
