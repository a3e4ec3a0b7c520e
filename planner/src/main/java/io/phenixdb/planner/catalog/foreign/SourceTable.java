package io.phenixdb.planner.catalog.foreign;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table or view as its source describes it.
 *
 * @param name its schema, unless that is the default one, and its name
 * @param key columns or pseudo-columns that identify a row; empty if there are none
 * @param rows an estimate
 */
public record SourceTable(
    List<String> name, List<SourceColumn> columns, List<SourceColumn> key, double rows) {
  /** The estimate for a table whose source has none. */
  public static final double UNKNOWN_ROWS = 1_000;

  public SourceTable {
    name = List.copyOf(name);
    columns = List.copyOf(columns);
    key = List.copyOf(key);
  }

  /** What the definition of a foreign table says about its source. */
  public static SourceTable declaredBy(TableDefinition table) {
    return new SourceTable(
        ForeignOption.sourceName(table),
        table.columns().stream()
            .map(column ->
                new SourceColumn(
                    ForeignOption.sourceName(table, column),
                    "",
                    column.type(),
                    false,
                    false,
                    false,
                    ""))
            .toList(),
        List.of(),
        UNKNOWN_ROWS);
  }

  /**
   * The column behind one of a foreign table: that of its exact name, else the only one that
   * differs in case.
   *
   * @throws DatabaseException 42703 if the source has none
   */
  public SourceColumn column(TableDefinition table, ColumnDefinition column) {
    SourceColumn found = find(table, column);
    if (found == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_COLUMN,
          "column \"%s\" of foreign table %s does not exist in the source: %s has no column \"%s\""
              .formatted(
                  column.name(),
                  table.name(),
                  String.join(".", name),
                  ForeignOption.sourceName(table, column)));
    }
    return found;
  }

  /** The same, or null. */
  public @Nullable SourceColumn find(TableDefinition table, ColumnDefinition column) {
    String wanted = ForeignOption.sourceName(table, column);
    List<SourceColumn> alike =
        columns.stream().filter(each -> each.name().equalsIgnoreCase(wanted)).toList();
    return alike.size() == 1
        ? alike.getFirst()
        : alike.stream().filter(each -> each.name().equals(wanted)).findAny().orElse(null);
  }

  /** The columns that a foreign table declares as its key, or else the source's own key. */
  public List<SourceColumn> keyOf(TableDefinition table) {
    ForeignTable foreign = requireNonNull(table.foreign());
    List<SourceColumn> declared =
        table.columns().stream()
            .filter(column -> ForeignOption.KEY.isOn(foreign.optionsOf(column), false))
            .map(column -> column(table, column))
            .toList();
    return declared.isEmpty() ? key : declared;
  }
}
