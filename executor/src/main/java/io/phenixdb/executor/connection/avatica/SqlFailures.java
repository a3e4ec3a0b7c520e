package io.phenixdb.executor.connection.avatica;

import io.phenixdb.executor.session.BatchFailure;
import io.phenixdb.jdbc.error.ErrorFields;
import io.phenixdb.jdbc.error.ErrorPosition;
import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.InternalErrors;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.avatica.AvaticaSeverity;
import org.apache.calcite.avatica.remote.AvaticaRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Turns the engine's exceptions into those of JDBC and of Avatica; SQLSTATE and position are kept.
 */
final class SqlFailures {
  private SqlFailures() {}

  /** The message with its position and hint. */
  private static String text(DatabaseException failure) {
    return ErrorPosition.decorate(
        String.valueOf(failure.getMessage()), failure.line(), failure.column(), failure.hint());
  }

  /** The message in the form of PostgreSQL's driver, which frameworks search. */
  private static String postgresText(DatabaseException failure) {
    return "ERROR: "
        + ErrorPosition.decorate(
            String.valueOf(failure.getMessage()), failure.line(), failure.column(), null)
        + field("Detail", failure.detail())
        + field("Hint", failure.hint())
        + field("Where", failure.context());
  }

  private static String fields(DatabaseException error, ErrorSubject subject) {
    return ErrorFields.encode(
        Map.of(
            'S',
            "ERROR",
            'C',
            error.code(),
            'M',
            String.valueOf(error.getMessage()),
            'D',
            Objects.toString(error.detail(), ""),
            'H',
            Objects.toString(error.hint(), ""),
            's',
            subject.schema(),
            't',
            subject.table(),
            'c',
            subject.column(),
            'd',
            Objects.toString(error.dataType(), ""),
            'n',
            subject.constraint()));
  }

  private static String field(String name, @Nullable String text) {
    return text == null ? "" : "\n  " + name + ": " + text;
  }

  /** For JDBC. */
  static SQLException sql(RuntimeException failure) {
    return sql(failure, false);
  }

  /**
   * For JDBC.
   *
   * @param postgres whether the connection has {@code compatibility=postgresql}
   */
  static SQLException sql(RuntimeException failure, boolean postgres) {
    if (failure instanceof AvaticaRuntimeException known) {
      return SqlErrors.of(known.getSqlState(), known.getErrorMessage(), known);
    }
    if (failure instanceof BatchFailure batch) {
      SQLException known = sql(batch.failure(), postgres);
      return new BatchUpdateException(
          known.getMessage(), known.getSQLState(), 0, batch.counts(), known);
    }
    DatabaseException error = InternalErrors.reported(failure);
    if (postgres && error.subject() instanceof ErrorSubject subject) {
      return ErrorFields.error(error.code(), postgresText(error), fields(error, subject), error);
    }
    return SqlErrors.of(error.code(), postgres ? postgresText(error) : text(error), error);
  }

  /** For methods of {@code Meta}, which report errors unchecked. */
  static AvaticaRuntimeException avatica(RuntimeException failure) {
    return failure instanceof AvaticaRuntimeException known ? known : avatica(sql(failure));
  }

  /** For methods of {@code Meta}, which report errors unchecked. */
  static AvaticaRuntimeException avatica(SQLException failure) {
    AvaticaRuntimeException unchecked =
        new AvaticaRuntimeException(
            String.valueOf(failure.getMessage()),
            failure.getErrorCode(),
            String.valueOf(failure.getSQLState()),
            AvaticaSeverity.ERROR);
    unchecked.initCause(failure);
    return unchecked;
  }
}
