package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.Session;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.sql.Connection;
import org.apache.calcite.avatica.ConnectionPropertiesImpl;
import org.apache.calcite.avatica.Meta;

/** Avatica's connection properties as settings of a session. */
final class SessionProperties {
  private static final String PUBLIC = PlanningContext.POSTGRES_DEFAULT_SCHEMA;

  private SessionProperties() {}

  /** Applies what is set in {@code change} and returns all properties as they are then. */
  static Meta.ConnectionProperties sync(
      MetaConnection connection, Meta.ConnectionProperties change) {
    Session session = connection.session();

    if (change.isReadOnly() != null) {
      session.setReadOnly(change.isReadOnly());
    }
    if (change.getTransactionIsolation() != null) {
      session.setIsolation(isolation(change.getTransactionIsolation()));
    }
    if (change.getSchema() != null) {
      session.setSchema(
          change.getSchema().equals(PUBLIC) && publicIsAlias(connection)
              ? Catalog.DEFAULT_SCHEMA
              : change.getSchema());
    }
    if (change.isAutoCommit() != null && change.isAutoCommit() != session.autoCommit()) {
      if (change.isAutoCommit() && connection.abortRule() instanceof AbortRule rule) {
        rule.beforeCommit();
      }
      session.setAutoCommit(change.isAutoCommit());
    }
    ConnectionPropertiesImpl now =
        new ConnectionPropertiesImpl(
            session.autoCommit(),
            session.readOnly(),
            level(session.isolation()),
            connection.catalog(),
            connection.compatibility().showsPublic()
                    && session.schema().equals(Catalog.DEFAULT_SCHEMA)
                    && publicIsAlias(connection)
                ? PUBLIC
                : session.schema());
    now.setDirty(false);
    return now;
  }

  /** READ UNCOMMITTED acts as READ COMMITTED, but keeps its name. */
  private static IsolationLevel isolation(int level) {
    return switch (level) {
      case Connection.TRANSACTION_READ_UNCOMMITTED -> IsolationLevel.READ_UNCOMMITTED;
      case Connection.TRANSACTION_READ_COMMITTED -> IsolationLevel.READ_COMMITTED;
      case Connection.TRANSACTION_REPEATABLE_READ -> IsolationLevel.SNAPSHOT;
      case Connection.TRANSACTION_SERIALIZABLE -> IsolationLevel.SERIALIZABLE;
      default ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED, "there is no transaction isolation " + level);
    };
  }

  private static int level(IsolationLevel isolation) {
    return switch (isolation) {
      case READ_UNCOMMITTED -> Connection.TRANSACTION_READ_UNCOMMITTED;
      case READ_COMMITTED -> Connection.TRANSACTION_READ_COMMITTED;
      case SNAPSHOT -> Connection.TRANSACTION_REPEATABLE_READ;
      case SERIALIZABLE -> Connection.TRANSACTION_SERIALIZABLE;
    };
  }

  private static boolean publicIsAlias(MetaConnection connection) {
    return !connection.engine().catalog().hasSchema(PUBLIC);
  }
}
