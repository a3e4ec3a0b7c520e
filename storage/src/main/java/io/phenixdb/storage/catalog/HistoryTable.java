package io.phenixdb.storage.catalog;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table that holds the old row versions of a system-versioned table. It is stored like any
 * table, but is created, altered and dropped with its base table, found only by its id, and never
 * listed. Columns have the same ids and ordinals in both. Stateless.
 */
public final class HistoryTable {
  private static final String PREFIX = "$history_of_";

  private HistoryTable() {}

  /** The definition for a table; null when it keeps no history. */
  public static @Nullable TableDefinition of(TableDefinition table) {
    SystemVersioning versioning = table.versioning();
    if (versioning == null) {
      return null;
    }
    int end = table.ordinalOf(versioning.endColumnId());
    return new TableDefinition(
        versioning.historyTableId(),
        new QualifiedName(table.name().schema(), PREFIX + table.name().name()),
        table.columns().stream().map(HistoryTable::column).toList(),
        null,
        List.of(),
        List.of(),
        List.of(),
        versioning.ages().isEmpty() ? null : new TieringDefinition(end, versioning.ages(), null),
        null);
  }

  /** The table whose old versions another table holds; null if that is no history table. */
  public static @Nullable TableDefinition ownerOf(TableDefinition history, Catalog catalog) {
    QualifiedName name = history.name();
    return name.name().startsWith(PREFIX)
            && catalog.table(
                    new QualifiedName(name.schema(), name.name().substring(PREFIX.length())))
                instanceof TableDefinition owner
            && owner.versioning() instanceof SystemVersioning versioning
            && versioning.historyTableId() == history.id()
        ? owner
        : null;
  }

  /** The columns of a version as INSERT HISTORY takes them: the visible ones, then hidden times. */
  public static List<ColumnDefinition> versionColumns(TableDefinition table) {
    Stream<ColumnDefinition> times =
        Stream.of(SystemVersioning.START, SystemVersioning.END)
            .map(table::columnOrdinal)
            .filter(ordinal -> ordinal >= 0)
            .map(table.columns()::get);
    return Stream.concat(table.columns().stream().filter(column -> !column.isHidden()), times)
        .toList();
  }

  /** Old versions may hold what the table no longer allows. */
  private static ColumnDefinition column(ColumnDefinition column) {
    return new ColumnDefinition(column.id(), column.name(), column.type(), true)
        .withCollation(column.collation())
        .withDomain(column.domainId())
        .withInitial(column.initial());
  }
}
