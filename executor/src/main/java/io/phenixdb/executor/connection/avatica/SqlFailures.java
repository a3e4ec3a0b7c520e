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

  /** The message with its position, detail, hint and context. */
  private static String text(DatabaseException failure, boolean postgres) {
    // PostgreSQL's driver names the severity and indents the fields, and frameworks search for
    // that.
    String newLine = postgres ? "\n  " : "\n";
    return (postgres ? "ERROR: " : "")
        + ErrorPosition.decorate(
            String.valueOf(failure.getMessage()), failure.line(), failure.column(), null)
        + field(newLine + "Detail", failure.detail())
        + field(newLine + "Hint", failure.hint())
        + field(newLine + "Where", failure.context());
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
    return text == null ? "" : name + ": " + text;
  }

  /** For JDBC. */
  static SQLException sql(RuntimeException failure) {
    return sql(failure, false);
  }

  /**
   * For JDBC.
   *
   * @param postgres whether the error gets the form of PostgreSQL's driver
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
      return ErrorFields.error(error.code(), text(error, true), fields(error, subject), error);
    }
    return SqlErrors.of(error.code(), text(error, postgres), error);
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
