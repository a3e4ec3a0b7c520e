package io.phenixdb.executor.connection;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.Violation;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Words a violated constraint as PostgreSQL does. Values are shown only to a role that may read all
 * rows of their table.
 *
 * @param context of the session as it is now
 * @param earlierUser whose privileges the session had when the statement began. A failed commit has
 *     undone SET LOCAL ROLE by now.
 */
record ConstraintErrors(PlanningContext context, String earlierUser, ZoneId zone) {
  /**
   * The error for the client.
   *
   * @param defining whether the statement adds constraints, and writes no rows of its own
   */
  DatabaseException worded(DatabaseException error, Violation violation, boolean defining) {
    Violation words =
        defining ? Objects.requireNonNullElse(violation.ofStoredRows(), violation) : violation;
    DatabaseException worded =
        new DatabaseException(error.state(), words.message())
            .raised(
                error.code(),
                words.detail() instanceof Violation.Detail detail ? text(detail) : null)
            .ofType(error.dataType())
            .within(place(error));
    return error.subject() instanceof ErrorSubject subject
        ? worded.about(
            new ErrorSubject(
                schemaOf(subject, error.dataType()),
                subject.table(),
                subject.column(),
                subject.constraint()))
        : worded;
  }

  private @Nullable String text(Violation.Detail detail) {
    TableDefinition table =
        context.catalog().table(new QualifiedName(detail.schema(), detail.table()));
    return mayRead(context, table) && mayRead(context.withUser(earlierUser), table)
        ? detail.text().apply(zone)
        : detail.withoutValues();
  }

  /** A table is unknown if a transaction that has failed created it. */
  private static boolean mayRead(PlanningContext reader, @Nullable TableDefinition table) {
    try {
      if (table == null) {
        new AccessCheck(reader).requireSuperuser("read any table");
        return true;
      }
      new AccessCheck(reader).require(Privilege.SELECT, table);
      return !RowConditions.bind(reader.user(), table, reader.catalog());
    } catch (DatabaseException refused) {
      return false;
    }
  }

  /** What an error says before the message of its cause, such as the line of COPY's data. */
  private static @Nullable String place(DatabaseException error) {
    String own = String.valueOf(error.getMessage());
    String end =
        error.getCause() instanceof DatabaseException cause ? ": " + cause.getMessage() : null;
    return end != null && own.endsWith(end) ? own.substring(0, own.length() - end.length()) : null;
  }

  /** The error of a domain does not know its schema. */
  private String schemaOf(ErrorSubject subject, @Nullable String domain) {
    String schema = subject.schema();
    if (domain != null) {
      List<TypeDefinition> named =
          context.catalog().types().values().stream()
              .filter(type -> type.name().name().equals(domain))
              .toList();
      schema = named.size() == 1 ? named.getFirst().name().schema() : "";
    }
    return schema.equals(Catalog.DEFAULT_SCHEMA) ? PlanningContext.POSTGRES_DEFAULT_SCHEMA : schema;
  }
}
