package io.phenixdb.graphql;

import io.phenixdb.graphql.Table.Column;
import java.util.List;
import java.util.Map;

/** The statements of mutations. Stateless. */
final class Mutations {
  private Mutations() {}

  static Sql insert(Table table, Selection field) {
    List<?> rows = Selection.items(field.arguments().get("rows"));
    if (rows.isEmpty()) {
      throw Selection.invalid("an insert needs at least one row");
    }
    List<Column> columns = table.columns().values().stream().filter(Column::writable).toList();
    Sql sql = new Sql().add("INSERT INTO " + table.sql() + " AS t (");
    sql.join(columns, ", ", column -> sql.add(column.sql())).add(") VALUES ");
    return sql.join(
        rows,
        ", ",
        row ->
            sql.add("(")
                .join(
                    columns,
                    ", ",
                    column -> {
                      if (((Map<?, ?>) row).containsKey(column.name())) {
                        sql.value(((Map<?, ?>) row).get(column.name()), column.type());
                      } else {
                        sql.add("DEFAULT");
                      }
                    })
                .add(")"));
  }

  static Sql update(Table table, Selection field) {
    if (!(field.arguments().get("set") instanceof Map<?, ?> values) || values.isEmpty()) {
      throw Selection.invalid("\"set\" needs at least one column");
    }
    Sql sql = new Sql().add("UPDATE " + table.sql() + " AS t SET ");
    sql.join(
        values.entrySet(),
        ", ",
        value -> {
          Column column = table.column(value.getKey());
          sql.add(column.sql() + " = ").value(value.getValue(), column.type());
        });
    return sql.add(" WHERE ").filter(table, "t", field.arguments().get("where"));
  }

  static Sql delete(Table table, Selection field) {
    return new Sql()
        .add("DELETE FROM " + table.sql() + " AS t WHERE ")
        .filter(table, "t", field.arguments().get("where"));
  }
}
