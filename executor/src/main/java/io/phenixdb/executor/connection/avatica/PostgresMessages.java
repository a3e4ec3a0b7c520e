package io.phenixdb.executor.connection.avatica;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import org.jspecify.annotations.Nullable;

/**
 * Error messages in the form of PostgreSQL's driver. Frameworks search them, as Hibernate does for
 * the name of a violated constraint. Stateless.
 */
final class PostgresMessages {
  private PostgresMessages() {}

  /** The message of an error, given our own text with its position and hint. */
  static String of(DatabaseException failure, String text) {
    String violation =
        failure.subject() instanceof ErrorSubject subject
            ? violation(failure.code(), subject)
            : null;
    return "ERROR: " + (violation == null ? text : violation + "\n  Detail: " + text);
  }

  private static @Nullable String violation(String code, ErrorSubject subject) {
    if (subject.table().isEmpty()) {
      return null;
    }
    String relation = "relation \"" + subject.table() + '"';
    String constraint = " constraint \"" + subject.constraint() + '"';
    return switch (code) {
      case "23502" ->
          "null value in column \"%s\" of %s violates not-null constraint"
              .formatted(subject.column(), relation);
      case "23503" -> "the change violates foreign key" + constraint;
      case "23505" -> "duplicate key value violates unique" + constraint;
      case "23514" -> "new row for " + relation + " violates check" + constraint;
      case "23P01" -> "conflicting key value violates exclusion" + constraint;
      default -> null;
    };
  }
}
