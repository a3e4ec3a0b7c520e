package io.phenixdb.executor.function.comparison;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.error.Violation;

/** Values that are cast to a domain: refused where one of its conditions is false. */
public final class DomainValues {
  private DomainValues() {}

  /**
   * The function over a value, the domain's name, and conditions with the names of their checks.
   */
  public static RowFunction of(Arguments args) {
    return (row, out) -> {
      for (int i = 2; i < args.count(); i += 2) {
        if (!args.isNull(i, row) && args.longAt(i, row) == 0) {
          throw violated(args.string(1, row), args.string(i + 1, row));
        }
      }
      if (args.isNull(0, row)) {
        out.appendNull();
      } else {
        out.appendFrom(args.column(0), args.position(0, row));
      }
    };
  }

  private static DatabaseException violated(String domain, String check) {
    DatabaseException error =
        check.isEmpty()
            ? new DatabaseException(
                    SqlState.NOT_NULL_VIOLATION, "domain " + domain + " does not allow NULL")
                .worded(Violation.of("domain " + domain + " does not allow null values"))
            : new DatabaseException(
                    SqlState.CHECK_VIOLATION,
                    "a value for domain " + domain + " violates the check constraint " + check)
                .worded(
                    Violation.of(
                        "value for domain %s violates check constraint \"%s\""
                            .formatted(domain, check)));
    return error.about(new ErrorSubject("", "", "", check)).ofType(domain);
  }
}
