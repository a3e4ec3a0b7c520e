package io.phenixdb.sqltests.index;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** Random conditions and queries that fit the indexes of the model. The table is {@code $t}. */
final class ModelQueries {
  /** The columns of the ordered indexes. */
  static final List<List<String>> INDEXES =
      List.of(
          List.of("a", "b", "id"),
          List.of("s", "a"),
          List.of("flag", "d"),
          List.of("e", "n", "born"),
          List.of("list", "c"),
          List.of("big"),
          List.of("d"),
          List.of("n"),
          List.of("w"),
          List.of("c"),
          List.of("ts"),
          List.of("born"),
          List.of("u", "bin"),
          List.of("bin"),
          List.of("id"));

  private static final List<String> COMPARISONS = List.of("=", "<", "<=", ">", ">=");
  private static final List<String> PATTERNS =
      List.of("a%", "ab%", "a\\_%", "a_c", "abcdefghi%", "a %", "%b", "é%", "a", "a\\%");

  private final RandomGenerator random;
  private final int maxId;

  ModelQueries(RandomGenerator random, int maxId) {
    this.random = random;
    this.maxId = maxId;
  }

  private <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  private String literal(String column) {
    return column.equals("id")
        ? Integer.toString(random.nextInt(maxId))
        : ModelColumn.named(column).literal(random);
  }

  /** A query whose rows have no order, or whose rows that tie in its order are equal. */
  String query() {
    List<String> index = any(INDEXES);
    int fixed = random.nextInt(index.size());
    String column = index.get(fixed);
    return switch (random.nextInt(11)) {
      case 0, 1, 2 -> "SELECT id FROM $t WHERE " + condition(index, fixed);
      case 3 -> "SELECT id FROM $t WHERE (" + condition() + ") OR (" + condition() + ")";
      case 4 -> "SELECT count(*) FROM $t WHERE (" + condition() + ") AND (" + condition() + ")";
      case 5 ->
          List.of("u", "bin", "flag", "list").contains(column)
              ? query()
              : "SELECT min(%s), max(%s) FROM $t WHERE %s"
                  .formatted(column, column, prefix(index, fixed) + maybe(condition()));
      case 7 ->
          "SELECT id FROM $t WHERE "
              + terms()
              + any(List.of("", " AND " + terms(), " OR " + terms(), " OR (" + condition() + ")"));
      case 6 -> join(index.subList(0, fixed + 1));
      default -> ordered(index, fixed);
    };
  }

  /** A condition for the inverted indexes. */
  private String terms() {
    String names = any(List.of("ARRAY['a']", "ARRAY['b', 'c']", "ARRAY['a', 'b']", "'{}'::text[]"));
    return any(
        List.of(
            "doc @> " + literal("doc"),
            literal("doc") + " <@ doc",
            "jsonb_exists(doc, '" + any(List.of("a", "b", "d")) + "')",
            "jsonb_exists_any(doc, " + names + ")",
            "jsonb_exists_all(doc, " + names + ")",
            "list @> " + literal("list"),
            "list && " + literal("list"),
            random.nextInt(4) + " = ANY (list)"));
  }

  private String join(List<String> columns) {
    int first = random.nextInt(maxId);
    return "SELECT l.id, count(r.id), sum(r.id) FROM $t l %s JOIN $t r ON %s WHERE l.id IN (%d, %d) GROUP BY l.id"
        .formatted(
            any(List.of("INNER", "LEFT")),
            columns.stream().map(c -> "l." + c + " = r." + c).collect(Collectors.joining(" AND ")),
            first,
            first + 1);
  }

  private String ordered(List<String> index, int fixed) {
    List<String> keys =
        new ArrayList<>(index.subList(fixed, random.nextInt(fixed, index.size()) + 1));
    if (random.nextBoolean() && !keys.contains("id")) {
      keys.add("id");
    }
    String direction = any(List.of("", " DESC"));
    String order =
        keys.stream()
            .map(key ->
                key
                    + (random.nextInt(6) == 0 ? any(List.of("", " DESC")) : direction)
                    + any(List.of("", "", " NULLS FIRST", " NULLS LAST")))
            .collect(Collectors.joining(", "));
    String where = random.nextBoolean() ? condition(index, fixed) : prefix(index, fixed);
    String limit =
        any(List.of(" LIMIT 1", " LIMIT 7", " LIMIT 20 OFFSET 30", " LIMIT 700", " OFFSET 3", ""));
    return "SELECT %s FROM $t WHERE %s ORDER BY %s%s"
        .formatted(String.join(", ", keys), where + maybe(condition()), order, limit);
  }

  private String maybe(String condition) {
    return switch (random.nextInt(5)) {
      case 0 -> " AND (" + condition + ")";
      case 1 -> " AND id % " + any(List.of(2, 97)) + " = 0";
      default -> "";
    };
  }

  String condition() {
    List<String> index = any(INDEXES);
    return condition(index, random.nextInt(index.size()));
  }

  private String prefix(List<String> index, int fixed) {
    StringBuilder sql = new StringBuilder("TRUE");
    for (String column : index.subList(0, fixed)) {
      sql.append(" AND ").append(column);
      sql.append(random.nextInt(8) == 0 ? " IS NULL" : " = " + literal(column));
    }
    return sql.toString();
  }

  private String condition(List<String> index, int fixed) {
    String column = index.get(fixed);
    String comparison = any(COMPARISONS);
    String last =
        switch (random.nextInt(9)) {
          case 0 -> column + " BETWEEN " + literal(column) + " AND " + literal(column);
          case 1 -> column + " IN (" + literal(column) + ", " + literal(column) + ")";
          case 2 -> column + any(List.of(" IS NULL", " IS NOT NULL"));
          case 3 -> literal(column) + " " + comparison + " " + column;
          case 4 -> rowComparison(index.subList(fixed, index.size()), comparison);
          case 5, 6 ->
              column.equals("s") || column.equals("c")
                  ? column + " LIKE '" + any(PATTERNS) + "'"
                  : column + " = " + literal(column);
          default -> column + " " + comparison + " " + literal(column);
        };
    return prefix(index, fixed) + " AND " + last;
  }

  private String rowComparison(List<String> columns, String comparison) {
    return "(%s) %s (%s)"
        .formatted(
            String.join(", ", columns),
            comparison,
            columns.stream().map(this::literal).collect(Collectors.joining(", ")));
  }
}
