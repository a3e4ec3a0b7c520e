package io.phenixdb.server.telemetry.store;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the key of an existing table that keeps a retry from adding duplicates. */
final class PointKeys {
  private PointKeys() {}

  /**
   * The columns of the first key that has the same value whenever a row is sent.
   *
   * @throws DatabaseException 42P10 if the table has no such key
   */
  static List<String> of(TableDefinition table, TableShape shape) {
    for (KeyDefinition key : table.declaredKeys()) {
      List<ColumnDefinition> columns = key.columns().stream().map(table.columns()::get).toList();
      List<String> names = names(key, table);
      if (columns.stream().allMatch(column -> repeats(column, key))
          && (!shape.holdsPoints() || names.contains(TableShape.TIME.name()))) {
        return names;
      }
    }
    throw new DatabaseException(
        SqlState.INVALID_COLUMN_REFERENCE,
        "table \"%s\" needs a primary key such as (%s), so that a retry adds no duplicate"
            .formatted(
                table.name().name(),
                shape.key().stream()
                    .map(TableShape.Column::name)
                    .collect(Collectors.joining(", "))));
  }

  /** Whether a failure says that the table has a row with the same value of this key. */
  static boolean isDuplicate(DatabaseException failure, TableDefinition table, List<String> key) {
    return failure.state() == SqlState.UNIQUE_VIOLATION
        && failure.subject() instanceof ErrorSubject subject
        && table.name().name().equals(subject.table())
        && table.declaredKeys().stream()
            .anyMatch(
                each -> each.name().equals(subject.constraint()) && names(each, table).equals(key));
  }

  private static List<String> names(KeyDefinition key, TableDefinition table) {
    return key.columns().stream().map(ordinal -> table.columns().get(ordinal).name()).toList();
  }

  private static boolean repeats(ColumnDefinition column, KeyDefinition key) {
    return (!column.nullable() || key.nullsNotDistinct())
        && column.sequenceId() == 0
        && !column.isHidden();
  }
}
