package io.phenixdb.server.postgres.session;

import io.phenixdb.executor.operator.Notice;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.server.postgres.message.ServerOutput;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Errors and notices as messages. Stateless. */
public final class ErrorReport {
  /** PostgreSQL's message for a prepared statement whose result has other columns than before. */
  static final String RESULT_TYPE_CHANGED = "cached plan must not change result type";

  private static final String WARNING_STATE = "01000";

  private ErrorReport() {}

  /** Reports an error after which the session continues; {@code at} is its position, or 0. */
  static void error(ServerOutput out, DatabaseException error, int at) {
    report(out, "ERROR", error, at);
  }

  /** Reports an error that ends the connection. */
  public static void fatal(ServerOutput out, DatabaseException error) {
    report(out, "FATAL", error, 0);
  }

  private static void report(ServerOutput out, String severity, DatabaseException error, int at) {
    begin(out, 'E', severity, error.code(), Objects.toString(error.getMessage(), ""));
    if (error.detail() instanceof String detail) {
      out.int8('D').string(detail);
    }
    String hint = error.hint();
    if (hint != null) {
      out.int8('H').string(hint);
    }
    if (at > 0) {
      out.int8('P').string(Integer.toString(at));
    }
    named(out, 'W', Objects.toString(error.context(), ""));
    if (RESULT_TYPE_CHANGED.equals(error.getMessage())) {
      // Drivers know this error by PostgreSQL's routine, and then prepare the statement again.
      out.int8('R').string("RevalidateCachedQuery");
    }
    ErrorSubject subject = error.subject();
    if (subject != null) {
      boolean usual = subject.schema().equals(Catalog.DEFAULT_SCHEMA);
      named(out, 's', usual ? PlanningContext.POSTGRES_DEFAULT_SCHEMA : subject.schema());
      named(out, 't', subject.table());
      named(out, 'c', subject.column());
      named(out, 'd', Objects.toString(error.dataType(), ""));
      named(out, 'n', subject.constraint());
    }
    out.int8(0).end();
  }

  private static void named(ServerOutput out, char field, String name) {
    if (!name.isEmpty()) {
      out.int8(field).string(name);
    }
  }

  /** Tells a client what is no error. */
  static void notice(ServerOutput out, String sentence) {
    begin(out, 'N', "WARNING", WARNING_STATE, sentence);
    out.int8(0).end();
  }

  /** Tells a client what a routine has raised below the level of an error. */
  static void notice(ServerOutput out, Notice notice) {
    begin(out, 'N', notice.level(), notice.code(), notice.message());
    named(out, 'D', notice.detail());
    named(out, 'H', notice.hint());
    out.int8(0).end();
  }

  private static void begin(
      ServerOutput out, char type, String severity, String state, String message) {
    out.begin(type)
        .int8('S')
        .string(severity)
        .int8('V')
        .string(severity)
        .int8('C')
        .string(state)
        .int8('M')
        .string(message);
  }

  /**
   * The position of an error in the client's text, in characters from 1; 0 when unknown.
   *
   * @param statement null for an error outside of any text
   */
  static int position(DatabaseException error, @Nullable StatementText statement) {
    if (statement == null || error.line() < 1) {
      return 0;
    }
    String sql = statement.sql();
    int at = 0;
    for (int line = 1; line < error.line(); line++) {
      at = sql.indexOf('\n', at) + 1;
      if (at == 0) {
        return 0;
      }
    }
    int place = Math.min(at + Math.max(error.column(), 1) - 1, sql.length());
    return statement.offset() + sql.codePointCount(0, place) + 1;
  }
}
