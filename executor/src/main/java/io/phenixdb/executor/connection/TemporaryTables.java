package io.phenixdb.executor.connection;

import io.phenixdb.executor.session.SessionRegistry;
import io.phenixdb.planner.StatementPlanner;
import io.phenixdb.planner.catalog.context.GeneratedKeys;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import java.util.List;

/**
 * The temporary tables of a session: ordinary tables in a schema of its own, which is made with the
 * first of them, looked into before the current schema, and dropped when the session ends. After a
 * crash, they are dropped when the database opens.
 */
public final class TemporaryTables {
  private final SessionServices services;
  private final String schema;
  private volatile boolean committed;

  /** The tables of the session with a number of {@link SessionRegistry#newId}. */
  TemporaryTables(SessionServices services, long sessionId) {
    this.services = services;
    this.schema = PlanningContext.TEMPORARY_SCHEMA_PREFIX + sessionId;
  }

  /** The name of the schema, whether it exists or not. */
  String schema() {
    return schema;
  }

  /**
   * Empties or drops the tables that do not outlive a transaction, as its last step.
   *
   * @param transaction about to commit; it may write
   */
  void endTransaction(Transaction transaction) {
    Catalog catalog = transaction.catalog();
    committed = catalog.schemas().contains(schema);
    if (!committed) {
      return;
    }
    for (TableDefinition table : Catalog.inSchema(catalog.tables(), schema).values()) {
      if (table.onCommit() != null) {
        switch (table.onCommit()) {
          case DELETE_ROWS -> transaction.truncate(table);
          case DROP ->
              run(
                  transaction,
                  services.planner(),
                  "DROP TABLE \""
                      + schema
                      + "\".\""
                      + table.name().name().replace("\"", "\"\"")
                      + "\" CASCADE");
        }
      }
    }
  }

  /** Whether the session has committed its schema. Another leader may have dropped it since. */
  boolean areCommitted() {
    return committed;
  }

  /** Drops the tables and what reads them. */
  void drop() {
    committed = false;
    if (services.engine().catalog().schemas().contains(schema)) {
      try {
        drop(services.engine(), services.planner(), schema);
      } catch (DatabaseException e) {
        // The session ends all the same; the next opening of the database drops them.
        services.metrics().failed(e.state());
      }
    }
  }

  /**
   * Drops the temporary tables of sessions that no longer exist.
   *
   * @param before a catalog from before the first session of today
   */
  public static void dropAll(StorageEngine engine, StatementPlanner planner, Catalog before) {
    for (String name : List.copyOf(before.schemas())) {
      if (name.startsWith(PlanningContext.TEMPORARY_SCHEMA_PREFIX)
          && engine.catalog().schemas().contains(name)) {
        drop(engine, planner, name);
      }
    }
  }

  private static void drop(StorageEngine engine, StatementPlanner planner, String name) {
    try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, false)) {
      run(transaction, planner, "DROP SCHEMA \"" + name + "\" CASCADE");
      transaction.commit();
    }
  }

  private static void run(Transaction transaction, StatementPlanner planner, String drop) {
    PlanningContext context =
        new PlanningContext(
            transaction.catalog(),
            Catalog.DEFAULT_SCHEMA,
            AccessControl.NO_USER,
            tableId -> 1,
            transaction::newObjectId,
            GeneratedKeys.NONE);
    apply((Command) planner.plan(drop, context), transaction, context);
  }

  /** A drop has stages where it takes columns of other tables along. */
  private static void apply(Command drop, Transaction transaction, PlanningContext context) {
    if (drop instanceof Command.Stages all) {
      all.stages()
          .forEach(stage ->
              apply(
                  stage.apply(context.unrestrictedIn(transaction.catalog())),
                  transaction,
                  context));
    } else {
      ((Command.ChangeCatalog) drop).changes().forEach(transaction::change);
    }
  }
}
