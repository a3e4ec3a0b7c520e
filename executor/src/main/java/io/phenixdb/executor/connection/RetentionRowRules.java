package io.phenixdb.executor.connection;

import io.phenixdb.executor.operator.Cancellation;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.StatementResources;
import io.phenixdb.executor.session.Identity;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.RowRules;
import io.phenixdb.storage.engine.Transaction;

/**
 * The rules of tables for referential actions that retention sets off, outside of any statement.
 * Each evaluation has a session of its own. Thread-safe.
 */
public final class RetentionRowRules implements RowRules {
  private final SessionServices services;

  /** Rules for the tables of a database. */
  public RetentionRowRules(SessionServices services) {
    this.services = services;
  }

  @Override
  public Batch apply(Transaction transaction, Change change, Batch rows) {
    Cancellation cancellation = Cancellation.withoutDeadline();
    try (EmbeddedSession session =
            new EmbeddedSession(services, Identity.of(AccessControl.NO_USER), () -> {});
        StatementResources resources = session.resources().limits().newResources(cancellation)) {
      ExecutionContext context =
          session.ownWorkspace().context(transaction, resources, cancellation);
      return services.referentialUpdates().within(context).apply(transaction, change, rows);
    }
  }
}
