package io.phenixdb.executor.connection.avatica;

import io.phenixdb.jdbc.value.ResultColumns;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result columns that a connection has described last. A program that prepares a text for each
 * execution gets the same plan, and with it the same list of columns. Confined to the session.
 */
final class DescribedColumns {
  private static final int SLOTS = 64;

  private final ColumnTypes types;
  private final String database;

  /** By the identity of the columns. A new entry replaces the one in its slot. */
  private final @Nullable Entry[] entries = new Entry[SLOTS];

  private record Entry(List<ResultColumn> columns, ZoneId zone, ResultColumns described) {}

  DescribedColumns(ColumnTypes types, String database) {
    this.types = types;
    this.database = database;
  }

  /** The columns of a result whose session has a time zone. */
  @SuppressWarnings("ReferenceEquality")
  ResultColumns of(List<ResultColumn> columns, ZoneId zone) {
    int slot = System.identityHashCode(columns) & (SLOTS - 1);
    Entry entry = entries[slot];
    if (entry == null || entry.columns != columns || !entry.zone.equals(zone)) {
      entry = new Entry(columns, zone, types.columns(database, columns, zone));
      // The name of an enum comes from the catalog, and may change while the plan stays.
      if (columns.stream().allMatch(column -> column.enumerationId() == 0)) {
        entries[slot] = entry;
      }
    }
    return entry.described;
  }
}
