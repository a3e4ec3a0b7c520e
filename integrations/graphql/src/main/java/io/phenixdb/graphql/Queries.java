package io.phenixdb.graphql;

import io.phenixdb.graphql.Table.Column;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The statements that read lists. The table has the alias {@code t}. Stateless. */
final class Queries {
  private static final int DEFAULT_NEAREST = 10;
  private static final Map<String, String> DISTANCES =
      Map.of(
          "COSINE",
          "<=>",
          "ANGULAR",
          "<=>",
          "EUCLIDEAN",
          "<->",
          "EUCLIDEAN_SQUARED",
          "<->",
          "DOT",
          "<#>",
          "MANHATTAN",
          "<+>");

  private Queries() {}

  /** The columns that some selections of rows need; at least one. */
  static List<Column> columns(Table table, List<Selection> selections, Ordering order) {
    Set<Column> needed = new LinkedHashSet<>();
    for (Selection field :
        selections.stream().flatMap(selection -> selection.fields().stream()).toList()) {
      if (table.columns().get(field.name()) instanceof Column column) {
        needed.add(column);
      } else if (table.relations().get(field.name()) instanceof Table.Relation relation) {
        needed.addAll(relation.own());
      } else if (field.name().equals("_cursor")) {
        order.keys().forEach(key -> needed.add(key.column()));
      }
    }
    return List.copyOf(
        needed.isEmpty() ? List.of(table.columns().values().iterator().next()) : needed);
  }

  static String selectList(List<Column> columns) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> "t." + columns.get(i).sql() + " AS c" + i)
        .collect(Collectors.joining(", "));
  }

  /** Whether a list is ordered by distance or score, so that it has no cursors. */
  static boolean isRanked(Map<String, ?> arguments) {
    return arguments.get("nearest") != null
        || (arguments.get("search") != null && arguments.get("orderBy") == null);
  }

  /** A list at the root. Its result has the columns, then the distance and the score. */
  static Sql root(Table table, List<Column> columns, Ordering order, Map<String, ?> arguments) {
    Map<?, ?> nearest = (Map<?, ?>) arguments.get("nearest");
    Map<?, ?> search = (Map<?, ?>) arguments.get("search");
    if (isRanked(arguments)
        && (arguments.get("after") != null || arguments.get("orderBy") != null)) {
      throw Selection.invalid(
          "a list that is ranked by distance or score takes neither orderBy nor after");
    }
    boolean hybrid = nearest != null && search != null;
    Sql distance = nearest == null ? new Sql().add("NULL") : distance(table, nearest);
    Sql match = search == null ? new Sql().add("NULL") : match(table, search);
    Sql sql =
        new Sql()
            .add("SELECT " + selectList(columns) + ", ")
            .add(distance)
            .add(" AS distance, ")
            .add(
                hybrid
                    ? new Sql().add("HYBRID_RANK(").add(match).add(", ").add(distance).add(")")
                    : match)
            .add(" AS score FROM " + table.sql() + " AS t WHERE ");
    conditions(sql, table, order, arguments);
    if (search != null && !hybrid) {
      sql.add(" AND ").add(match);
    }
    sql.add(
        !isRanked(arguments)
            ? order.clause()
            : search != null ? " ORDER BY score DESC" : " ORDER BY distance");
    boolean exact = nearest != null && Boolean.TRUE.equals(nearest.get("exact"));
    return sql.add(
        " FETCH "
            + (exact ? "EXACT " : "")
            + "FIRST "
            + first(arguments, nearest == null ? Integer.MAX_VALUE : DEFAULT_NEAREST)
            + " ROWS ONLY");
  }

  private static void conditions(Sql sql, Table table, Ordering order, Map<String, ?> arguments) {
    sql.filter(table, "t", arguments.get("where"));
    if (arguments.get("after") instanceof String cursor) {
      order.after(sql, cursor);
    }
  }

  /** One row more than a response may hold is enough to report that limit. */
  private static int first(Map<String, ?> arguments, int standard) {
    int first = arguments.get("first") instanceof Integer given ? given : standard;
    if (first < 0) {
      throw Selection.invalid("\"first\" cannot be negative");
    }
    return Math.min(first, Execution.MAX_ROWS + 1);
  }

  private static Sql distance(Table table, Map<?, ?> nearest) {
    Column column =
        table.column(chosen(nearest.get("column"), SchemaBuilder.vectors(table), "column"));
    String operator =
        DISTANCES.get(nearest.get("metric") instanceof String metric ? metric : column.metric());
    if (operator == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "GraphQL cannot search by " + column.metric() + "; name a metric");
    }
    return new Sql()
        .add("t." + column.sql() + " " + operator + " CAST(")
        .value(nearest.get("vector"), column.type())
        .add(" AS " + column.type() + ")");
  }

  private static Sql match(Table table, Map<?, ?> search) {
    List<Column> columns =
        Objects.requireNonNull(
            table
                .textIndexes()
                .get(chosen(search.get("index"), table.textIndexes().keySet(), "index")));
    return new Sql()
        .add(
            columns.stream()
                .map(column -> "t." + column.sql())
                .collect(Collectors.joining(", ", "MATCH (", ") AGAINST (")))
        .value(search.get("query"), DataType.VARCHAR)
        .add(")");
  }

  private static String chosen(@Nullable Object given, Collection<String> choices, String what) {
    if (given == null && choices.size() > 1) {
      throw Selection.invalid("name the " + what + " to search: one of " + choices);
    }
    return given == null ? choices.iterator().next() : given.toString();
  }

  /**
   * The related rows of many parents. Its result has the columns, then the number of the key, from
   * 1.
   *
   * @param keys the distinct keys of the parents, as texts
   */
  static Sql related(
      Table.Relation relation,
      List<Column> columns,
      Ordering order,
      Map<String, ?> arguments,
      List<List<String>> keys) {
    List<Integer> parts = IntStream.range(0, relation.own().size()).boxed().toList();
    Sql sql =
        new Sql()
            .add(
                "SELECT * FROM (SELECT "
                    + selectList(columns)
                    + ", p.n, ROW_NUMBER() OVER (PARTITION BY p.n"
                    + order.clause()
                    + ") AS place FROM ")
            .source(relation, "t")
            .add(" JOIN UNNEST(");
    sql.join(
        parts,
        ", ",
        i ->
            sql.add("CAST(")
                .value(keys.stream().map(key -> key.get(i)).toArray(), DataType.VARCHAR)
                .add(" AS VARCHAR ARRAY)"));
    sql.add(") WITH ORDINALITY AS p(")
        .join(parts, "", i -> sql.add("k" + i + ", "))
        .add("n) ON ")
        .matches(
            relation,
            "t",
            parts.stream()
                .map(i -> "CAST(p.k" + i + " AS " + relation.own().get(i).type() + ")")
                .toList())
        .add(" WHERE ");
    conditions(sql, relation.target(), order, arguments);
    return sql.add(
        ") AS related WHERE place <= "
            + first(arguments, Integer.MAX_VALUE)
            + " ORDER BY place LIMIT "
            + (Execution.MAX_ROWS + 1));
  }
}
