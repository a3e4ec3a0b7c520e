package io.phenixdb.graphql;

import io.phenixdb.graphql.Table.Column;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A statement under construction. Every value of a request becomes a parameter. Confined to one
 * thread.
 */
final class Sql {
  private static final int MAX_PARAMETERS = 30_000;
  private static final Map<String, String> OPERATORS =
      Map.of(
          "eq", "=", "ne", "<>", "lt", "<", "lte", "<=", "gt", ">", "gte", ">=", "like", "LIKE",
          "ilike", "ILIKE");

  private final StringBuilder text = new StringBuilder();
  private final List<@Nullable Object> parameters = new ArrayList<>();
  private int aliases;

  Sql add(String part) {
    text.append(part);
    return this;
  }

  Sql add(Sql part) {
    text.append(part.text);
    parameters.addAll(part.parameters);
    return this;
  }

  Sql value(@Nullable Object value, DataType type) {
    if (parameters.size() >= MAX_PARAMETERS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "the arguments of a field hold more than " + MAX_PARAMETERS + " values");
    }
    parameters.add(ColumnTypes.parameter(value, type));
    return add("?");
  }

  <T> Sql join(Collection<T> items, String separator, Consumer<T> writer) {
    String before = "";
    for (T item : items) {
      add(before);
      writer.accept(item);
      before = separator;
    }
    return this;
  }

  /** Adds a filter on the rows of an alias as a condition; null is true. */
  Sql filter(Table table, String alias, @Nullable Object filter) {
    return filter(table, alias, filter, 0);
  }

  private Sql filter(Table table, String alias, @Nullable Object filter, int depth) {
    if (depth > GraphQlEngine.MAX_DEPTH) {
      throw new DatabaseException(
          SqlState.STATEMENT_TOO_COMPLEX,
          "a filter is nested more than " + GraphQlEngine.MAX_DEPTH + " levels deep");
    }
    if (!(filter instanceof Map<?, ?> tests) || tests.isEmpty()) {
      return add("TRUE");
    }
    return add("(")
        .join(
            tests.entrySet(),
            " AND ",
            test -> test(table, alias, test.getKey().toString(), given(test), depth + 1))
        .add(")");
  }

  /** Ignoring a null would widen an update or a deletion. */
  private static Object given(Map.Entry<?, ?> test) {
    if (test.getValue() == null) {
      throw Selection.invalid(
          "\"" + test.getKey() + "\" is null in a filter; use isNull to find NULLs");
    }
    return test.getValue();
  }

  private void test(Table table, String alias, String name, Object operand, int depth) {
    if (name.equals("_not")) {
      add("NOT ").filter(table, alias, operand, depth);
    } else if (name.equals("_and") || name.equals("_or")) {
      boolean all = name.equals("_and");
      add(all ? "(TRUE" : "(FALSE");
      Selection.items(operand)
          .forEach(each -> add(all ? " AND " : " OR ").filter(table, alias, each, depth));
      add(")");
    } else if (table.relations().get(name) instanceof Table.Relation relation) {
      String inner = "r" + aliases++;
      add("EXISTS (SELECT 1 FROM ")
          .source(relation, inner)
          .add(" WHERE ")
          .matches(
              relation,
              inner,
              relation.own().stream().map(column -> alias + "." + column.sql()).toList())
          .add(" AND ")
          .filter(relation.target(), inner, operand, depth)
          .add(")");
    } else if (((Map<?, ?>) operand).isEmpty()) {
      throw Selection.invalid(
          "the filter on \"" + name + "\" has no condition; a variable may be missing");
    } else {
      join(
          ((Map<?, ?>) operand).entrySet(),
          " AND ",
          test -> compare(alias, table.column(name), test.getKey().toString(), given(test)));
    }
  }

  private void compare(String alias, Column column, String operator, Object operand) {
    String value = alias + "." + column.sql();
    if (operator.equals("isNull")) {
      add(value + ((Boolean) operand ? " IS NULL" : " IS NOT NULL"));
    } else if (!operator.equals("in")) {
      add(value + " " + OPERATORS.get(operator) + " ").value(operand, column.type());
    } else if (Selection.items(operand).isEmpty()) {
      add("FALSE");
    } else {
      add(value + " IN (")
          .join(Selection.items(operand), ", ", item -> value(item, column.type()))
          .add(")");
    }
  }

  /** Adds the target of a relation under an alias, joined with its edge table. */
  Sql source(Table.Relation relation, String alias) {
    add(relation.target().sql() + " AS " + alias);
    if (relation.edges() instanceof Table.Edges edges) {
      add(" JOIN " + edges.table().sql() + " AS " + alias + "e ON ")
          .equal(
              alias + "e",
              edges.far(),
              edges.targetKey().stream().map(column -> alias + "." + column.sql()).toList());
    }
    return this;
  }

  /** Adds the condition that a row of {@link #source} belongs to the given key. */
  Sql matches(Table.Relation relation, String alias, List<String> key) {
    return equal(relation.edges() == null ? alias : alias + "e", relation.matching(), key);
  }

  private Sql equal(String alias, List<Column> columns, List<String> values) {
    return add(
        IntStream.range(0, columns.size())
            .mapToObj(i -> alias + "." + columns.get(i).sql() + " = " + values.get(i))
            .collect(Collectors.joining(" AND ")));
  }

  String text() {
    return text.toString();
  }

  List<@Nullable Object> parameters() {
    return parameters;
  }
}
