package io.phenixdb.executor.command;

import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Small results that commands make by hand. */
final class ResultRows {
  private ResultRows() {}

  /** A result column that comes from no table. */
  static ResultColumn column(String label, DataType type) {
    return new ResultColumn(label, type, true, "", "", "", false);
  }

  /** Rows of texts, whole numbers and doubles, as their columns say. */
  static List<Batch> of(List<ResultColumn> columns, List<List<@Nullable Object>> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    List<ColumnVector> vectors = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      ColumnBuilder builder = new ColumnBuilder(columns.get(i).type(), rows.size());
      for (List<@Nullable Object> row : rows) {
        switch (row.get(i)) {
          case null -> builder.appendNull();
          case Long number -> builder.appendLong(number);
          case Double number -> builder.appendDouble(number);
          case Object text -> builder.appendString(text.toString());
        }
      }
      vectors.add(builder.build());
    }
    return List.of(Batch.of(rows.size(), vectors));
  }

  /** Rows of text, all of the same width. */
  static List<Batch> ofText(int width, List<? extends List<? extends @Nullable String>> rows) {
    if (rows.isEmpty()) {
      return List.of();
    }
    ColumnBuilder[] builders = new ColumnBuilder[width];
    for (int i = 0; i < width; i++) {
      builders[i] = new ColumnBuilder(DataType.VARCHAR);
      for (List<? extends @Nullable String> row : rows) {
        builders[i].appendStringOrNull(row.get(i));
      }
    }
    return List.of(
        Batch.of(
            rows.size(), java.util.Arrays.stream(builders).map(ColumnBuilder::build).toList()));
  }
}
