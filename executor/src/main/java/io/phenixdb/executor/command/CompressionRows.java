package io.phenixdb.executor.command;

import io.phenixdb.executor.session.CommandContext;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.report.ColumnCompression;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of ANALYZE COMPRESSION: one row for each column, about its storage in the table's
 * segments.
 */
final class CompressionRows {
  static final List<ResultColumn> COLUMNS =
      List.of(
          ResultRows.column("column_name", DataType.VARCHAR),
          ResultRows.column("codec", DataType.VARCHAR),
          ResultRows.column("value_count", DataType.BIGINT),
          ResultRows.column("bytes", DataType.BIGINT),
          ResultRows.column("bits_per_value", DataType.DOUBLE));

  private CompressionRows() {}

  static Outcome of(TableDefinition table, CommandContext context) {
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (ColumnCompression column : context.engine().compression(table.id())) {
      for (ColumnDefinition definition : table.columns()) {
        if (definition.id() == column.columnId() && !definition.isHidden()) {
          rows.add(row(definition.name(), column));
        }
      }
    }
    return new Outcome(-1, ResultRows.of(COLUMNS, rows), List.of());
  }

  private static List<@Nullable Object> row(String name, ColumnCompression column) {
    List<@Nullable Object> row = new ArrayList<>();
    row.add(name);
    row.add(column.codecs().isEmpty() ? null : String.join(", ", column.codecs()));
    row.add(column.values());
    row.add(column.bytes());
    row.add(
        column.values() == 0 ? null : Math.round(800.0 * column.bytes() / column.values()) / 100.0);
    return row;
  }
}
