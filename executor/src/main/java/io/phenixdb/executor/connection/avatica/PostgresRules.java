package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.InitialSettings;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.transaction.RequestRules;
import io.phenixdb.executor.session.transaction.TransactionState;
import io.phenixdb.executor.session.transaction.TransactionalSession;
import io.phenixdb.executor.setting.SettingDefinition;
import io.phenixdb.executor.value.TimeZones;
import io.phenixdb.executor.value.codec.DateStyle;
import io.phenixdb.storage.catalog.Dialect;
import io.phenixdb.storage.error.DatabaseException;
import java.time.ZoneId;
import java.util.List;
import java.util.Set;

/**
 * Gives a JDBC session the settings and transaction rules of the PostgreSQL port. Confined to the
 * holder of the connection's lock.
 */
final class PostgresRules {
  private final TransactionalSession session;
  private final RequestRules requests;
  private final InitialSettings initial;

  PostgresRules(TransactionalSession session, ZoneId zone, Set<String> settingsOfRole) {
    this.session = session;
    this.requests = new RequestRules(session);
    this.initial = new InitialSettings(session);
    initial.set(SettingDefinition.CATALOG_NAMES, SettingDefinition.POSTGRESQL_NAMES);
    session.setClientDialect(Dialect.POSTGRESQL);
    initial.set(SettingDefinition.TIME_ZONE, TimeZones.toPostgres(zone));
    if (session.option(SettingDefinition.DATE_STYLE).equals(DateStyle.DEFAULT.toString())) {
      initial.set(SettingDefinition.DATE_STYLE, "ISO, MDY");
    }
    if (!settingsOfRole.contains(SettingDefinition.SEARCH_PATH)) {
      initial.set(SettingDefinition.SEARCH_PATH, "\"$user\", public");
    }
  }

  boolean isAborted() {
    return session.transaction().state().isAborted();
  }

  /**
   * Whether a statement is to run. COMMIT rolls an aborted transaction back instead, and most
   * others raise 25P02.
   */
  boolean admit(PreparedStatement statement) {
    requests.admit(statement.tag(), true);
    return !requests.rollsBackInstead(statement);
  }

  void beforePreparing(String sql) {
    if (!isAborted()) {
      LargeObjectSchema.provideFor(session, sql);
    }
  }

  void succeeded(PreparedStatement statement) {
    initial.follow(statement);
  }

  /** Aborts the transaction after an error, also if the statement would have been its first. */
  void failed() {
    if (!session.isOpen()) {
      return;
    }
    if (!session.autoCommit() && session.transaction().state() == TransactionState.IDLE) {
      try (PreparedStatement begin = session.prepare("BEGIN")) {
        begin.execute(List.of(), 0, 0).close();
      } catch (DatabaseException refused) {
        return; // The client gets the first error, and there is nothing to undo.
      }
    }
    if (session.transaction().state().isBlock()) {
      requests.fail();
    }
  }

  /** As in PostgreSQL, committing an aborted transaction rolls it back. */
  void beforeCommit() {
    if (isAborted()) {
      session.rollback();
    }
  }
}
