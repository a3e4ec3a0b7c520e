package io.phenixdb.executor.system;

import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the rows of a system table column by column. Confined to one thread. */
final class RowSink {
  private final SystemTable table;
  private final List<ColumnBuilder> builders;
  private final Set<Integer> needed;
  private int rows;

  /** A sink for a query that reads the columns with some ordinals. */
  RowSink(SystemTable table, Set<Integer> needed) {
    this.needed = needed;
    this.table = table;
    this.builders =
        table.columns().stream().map(column -> new ColumnBuilder(column.type())).toList();
  }

  /** Whether the query reads a column. If it does not, a costly value can be left NULL. */
  boolean needs(String column) {
    return needed.contains(table.columnOrdinal(column));
  }

  /**
   * Adds a row.
   *
   * @param values one a column: null, String, Integer, Long, Double or Boolean; timestamps are
   *     given as microseconds (Long)
   */
  void add(@Nullable Object... values) {
    if (values.length != builders.size()) {
      throw new IllegalArgumentException(
          table.name() + " has " + builders.size() + " columns, got " + values.length);
    }
    for (int i = 0; i < values.length; i++) {
      append(builders.get(i), values[i]);
    }
    rows++;
  }

  /** Begins a row with its first values. Columns that are not set are NULL. */
  Row row(@Nullable Object... first) {
    return new Row(Arrays.copyOf(first, builders.size()));
  }

  /** A row of a wide table. */
  final class Row {
    private final @Nullable Object[] values;

    private Row(@Nullable Object[] values) {
      this.values = values;
    }

    Row set(String column, @Nullable Object value) {
      values[table.columnOrdinal(column)] = value;
      return this;
    }

    void add() {
      RowSink.this.add(values);
    }
  }

  private static void append(ColumnBuilder builder, @Nullable Object value) {
    switch (value) {
      case null -> builder.appendNull();
      case String text -> builder.appendString(text);
      case Boolean bool -> builder.appendLong(bool ? 1 : 0);
      case Integer number -> builder.appendLong(number);
      case Long number -> builder.appendLong(number);
      case Double number -> builder.appendDouble(number);
      default -> throw new IllegalArgumentException("no value of a system table: " + value);
    }
  }

  /** The rows so far, as batches of the wanted columns. */
  List<Batch> batches(int[] columns) {
    if (rows == 0) {
      return List.of();
    }
    List<ColumnVector> built = new ArrayList<>();
    builders.forEach(builder -> built.add(builder.build()));
    Batch whole = Batch.of(rows, built).project(columns);
    List<Batch> out = new ArrayList<>();
    for (int start = 0; start < rows; start += Batch.TARGET_ROWS) {
      int count = Math.min(Batch.TARGET_ROWS, rows - start);
      int[] positions = new int[count];
      for (int i = 0; i < count; i++) {
        positions[i] = start + i;
      }
      out.add(count == rows ? whole : whole.select(positions, count));
    }
    return out;
  }
}
