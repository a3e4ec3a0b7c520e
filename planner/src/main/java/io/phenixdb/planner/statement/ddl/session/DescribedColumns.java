package io.phenixdb.planner.statement.ddl.session;

import static io.phenixdb.planner.syntax.Trees.number;
import static io.phenixdb.planner.syntax.Trees.values;

import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The rows of DESCRIBE as a VALUES clause. */
final class DescribedColumns {

  private DescribedColumns() {}

  /** One row a column of a base table. */
  static SqlNode rows(TableDefinition table) {
    List<SqlNode> rows = new ArrayList<>();
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDefinition column = table.columns().get(i);
      if (column.isHidden()) {
        continue;
      }
      rows.add(
          row(
              rows.size() + 1,
              column.name(),
              column.type().toString(),
              column.nullable(),
              value(table, column),
              key(table, i),
              column.comment()));
    }
    return values(rows);
  }

  /** One row a column of a query. */
  static SqlNode rows(List<ResultColumn> columns) {
    List<SqlNode> rows = new ArrayList<>();
    for (int i = 0; i < columns.size(); i++) {
      ResultColumn column = columns.get(i);
      rows.add(
          row(
              i + 1,
              column.label(),
              column.type().toString(),
              column.nullable(),
              null,
              null,
              null));
    }
    return values(rows);
  }

  private static @Nullable String value(TableDefinition table, ColumnDefinition column) {
    String time = SystemVersioning.words(table, column);
    if (time != null) {
      return "GENERATED ALWAYS AS " + time;
    }
    if (column.isGenerated()) {
      return "GENERATED ALWAYS AS (" + column.generationSql() + ") STORED";
    }
    return column.identity() == IdentityKind.NONE
        ? column.defaultSql()
        : "GENERATED " + column.identity().words() + " AS IDENTITY";
  }

  private static @Nullable String key(TableDefinition table, int ordinal) {
    if (table.primaryKey() != null && table.primaryKey().columns().contains(ordinal)) {
      return "PRIMARY KEY";
    }
    if (table.uniqueKeys().stream().anyMatch(key -> key.columns().contains(ordinal))) {
      return "UNIQUE";
    }
    return table.foreignKeys().stream().anyMatch(key -> key.columns().contains(ordinal))
        ? "FOREIGN KEY"
        : null;
  }

  private static SqlNode row(
      int ordinal,
      String name,
      String type,
      boolean nullable,
      @Nullable String value,
      @Nullable String key,
      @Nullable String comment) {
    return Trees.row(
        List.of(
            number(ordinal),
            Trees.text(name),
            Trees.text(type),
            Trees.text(nullable ? "YES" : "NO"),
            Trees.text(value),
            Trees.text(key),
            Trees.text(comment)));
  }
}
