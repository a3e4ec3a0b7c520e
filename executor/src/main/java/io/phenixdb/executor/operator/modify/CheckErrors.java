package io.phenixdb.executor.operator.modify;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Violations;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;

/** The errors of rows that fail a check of their modification. Stateless. */
final class CheckErrors {
  private CheckErrors() {}

  /** The error of one row among some that have all columns of their table. */
  static DatabaseException of(
      TableDefinition table, RowEvaluators.Check check, Batch rows, int row) {
    String name = check.name();
    return switch (check.rule()) {
      case CHECK_OPTION ->
          new DatabaseException(
                  SqlState.CHECK_OPTION_VIOLATION,
                  "a new row violates the CHECK OPTION of view " + name)
              .worded(Violations.checkOption(table, name, rows, row));
      case PARTITION -> ofPartition(table, name, rows, row);
      case NOT_NULL ->
          new DatabaseException(
                  SqlState.NOT_NULL_VIOLATION,
                  "column " + name + " does not allow NULL in that partition of " + table.name())
              .about(new ErrorSubject(table.name().schema(), table.name().name(), name, ""))
              .worded(Violations.nullValue(table, name, rows, row));
      default ->
          new DatabaseException(
                  SqlState.CHECK_VIOLATION,
                  "a row of " + table.name() + " violates the check constraint " + name)
              .about(new ErrorSubject(table.name().schema(), table.name().name(), "", name))
              .worded(Violations.check(table, name, rows, row));
    };
  }

  private static DatabaseException ofPartition(
      TableDefinition table, String bound, Batch rows, int row) {
    boolean named = bound.startsWith(ModifyPlan.Check.OF_PARTITION);
    String relation =
        named ? bound.substring(ModifyPlan.Check.OF_PARTITION.length()) : table.name().name();
    return new DatabaseException(
            SqlState.CHECK_VIOLATION,
            "a row of %s is not within the bound of %s; create a partition for it"
                .formatted(table.name(), bound))
        .about(new ErrorSubject(table.name().schema(), relation, "", ""))
        .worded(
            named
                ? Violations.outsidePartition(table, relation, rows, row)
                : Violations.noPartition(
                    table,
                    requireNonNull(table.partitioning()).columnIds().stream()
                        .map(table::ordinalOf)
                        .toList(),
                    rows,
                    row));
  }
}
