package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws aggregates and window functions. */
record Summaries(Grammar grammar, Draw draw) {
  /** Equal values of these types look the same, so it does not matter which one is returned. */
  private static final Set<Type> ORDERED_SET_TYPES =
      Set.of(Type.SMALLINT, Type.INT, Type.BIGINT, Type.TEXT, Type.DATE);

  /** Sort keys. The unique columns that often follow them leave no ties. */
  Sql orderBy(List<Column> keys, Scope scope) {
    List<Sql> all = new ArrayList<>(keys.stream().map(this::sortKey).toList());
    if (draw.chance(keys.getFirst().isRank() ? 40 : 70)) {
      List<Column> unique =
          scope.own().stream().filter(each -> each.role() == Column.Role.KEY).toList();
      (unique.isEmpty() ? scope.own() : unique)
          .stream().filter(Column::isName).limit(4).forEach(each -> all.add(each.sql()));
    }
    return Sql.of(" ORDER BY {}", Sql.list(all));
  }

  Sql sortKey(Column key) {
    boolean descending =
        key.isRank() && draw.chance(90) ? key.role() == Column.Role.SCORE : draw.chance(35);
    return Sql.of(
        "{}{}{}",
        key.sql(),
        descending ? " DESC" : "",
        draw.sometimes(12, draw.of(" NULLS FIRST", " NULLS LAST")));
  }

  /** An aggregate over the columns of a scope. */
  Column aggregate(Scope rows) {
    Scope scope = rows.local();
    Column argument = draw.chance(80) ? draw.of(scope.own()) : grammar.values().any(scope);
    Sql filter =
        draw.sometimes(
            12,
            () -> Sql.of(" FILTER (WHERE {})", grammar.conditions().of(scope.failing(false), 0)));
    if (draw.chance(12)
        && list(
                argument,
                Sql.of(" ORDER BY {}, {}", sortKey(draw.of(scope.own())), argument.sql()),
                filter)
            instanceof Column list) {
      return list;
    }
    if (draw.chance(8) && !argument.isRank() && ORDERED_SET_TYPES.contains(argument.type())) {
      return Column.computed(
          Sql.of(
              "{} WITHIN GROUP (ORDER BY {}){}",
              draw.of("mode()", "percentile_disc(0.25)", "percentile_disc(1)"),
              sortKey(argument),
              filter),
          argument.type());
    }
    return reduction(argument, draw.sometimes(15, "DISTINCT "), filter);
  }

  /** An aggregate that shows the order of its input; null if no column has a fitting type. */
  @Nullable Column inInputOrder(Scope scope) {
    return draw.shuffled(scope.own()).stream()
        .flatMap(column -> Stream.ofNullable(list(column, Sql.NOTHING, Sql.NOTHING)))
        .findFirst()
        .orElse(null);
  }

  private @Nullable Column list(Column argument, Sql order, Sql suffix) {
    Type type = argument.type();
    if (type == Type.INT) {
      return Column.computed(Sql.of("array_agg({}{}){}", argument.sql(), order, suffix), Type.INTS);
    }
    return type.isText() || type == Type.BIGINT || type == Type.SMALLINT
        ? Column.computed(
            Sql.of("string_agg({}, ','{}){}", Type.TEXT.cast(argument.sql()), order, suffix),
            Type.TEXT)
        : null;
  }

  private Column reduction(Column argument, Sql distinct, Sql suffix) {
    Type type = argument.type();
    Function<String, Sql> call =
        name -> Sql.of("{}({}{}){}", name, distinct, argument.sql(), suffix);
    int kind = draw.number(0, 9);
    if (kind < 3 && type.isNumber() && !argument.isRank()) {
      Type sum =
          switch (type) {
            case SMALLINT, INT -> Type.BIGINT;
            case REAL, DOUBLE -> type;
            default -> Type.NUMERIC;
          };
      if (kind == 1 && sum == Type.BIGINT) {
        return Column.computed(call.apply("java_sum").meaning(sum.cast(call.apply("sum"))), sum);
      }
      boolean average = kind == 0 && sum == Type.NUMERIC;
      return Column.computed(sum.cast(call.apply(average ? "avg" : "sum")), sum);
    }
    if (kind < 3 && type == Type.INTERVAL) {
      return Column.computed(call.apply("sum"), type);
    }
    if (kind < 6 && type == Type.BOOLEAN) {
      return Column.computed(call.apply(draw.of("bool_and", "bool_or")), type);
    }
    if ((kind < 6 || argument.isRank()) && type.hasExtremes()) {
      String name =
          argument.isRank()
              ? argument.role() == Column.Role.SCORE ? "max" : "min"
              : draw.of("min", "max");
      // PostgreSQL returns these without their length.
      Sql extreme =
          type == Type.CHAR || type == Type.VARCHAR
              ? type.cast(call.apply(name))
              : call.apply(name);
      return new Column(
          extreme, type, "", argument.isRank() ? argument.role() : Column.Role.COMPUTED);
    }
    return Column.computed(
        kind < 8 ? Sql.of("count(*){}", suffix) : call.apply("count"), Type.BIGINT);
  }

  /**
   * A window function over the columns of a scope.
   *
   * @param sorted whether the input has an order that the window may use
   */
  Column window(Scope rows, boolean sorted) {
    Scope scope = rows.local();
    Column argument = draw.of(scope.own());
    Sql partition =
        draw.sometimes(
            sorted ? 10 : 45, () -> Sql.of(" PARTITION BY {}", draw.of(scope.own()).sql()));
    List<Column> ranks = scope.own().stream().filter(Column::isRank).toList();
    List<Column> keys =
        ranks.isEmpty() || draw.chance(50) ? draw.some(scope.own(), 1, 2) : List.of(draw.of(ranks));
    if (draw.chance(35)) {
      Sql frame =
          draw.chance(50)
              ? Sql.NOTHING
              : Sql.of("{}{}", orderBy(keys, scope), frame(false, "ROWS", "GROUPS"));
      if (draw.chance(15) && keys.getFirst().type().isNumber() && !keys.getFirst().isRank()) {
        frame = Sql.of(" ORDER BY {}{}", sortKey(keys.getFirst()), frame(false, "RANGE"));
      }
      return reduction(argument, Sql.NOTHING, Sql.of(" OVER ({}{})", partition, frame));
    }
    Sql window =
        sorted && draw.chance(50) ? Sql.NOTHING : Sql.of("{}{}", partition, orderBy(keys, scope));
    return switch (draw.number(0, 9)) {
      case 0, 1, 2 -> over(Sql.of("row_number()"), window, Type.BIGINT);
      case 3, 4 -> over(Sql.of(draw.of("rank()", "dense_rank()")), window, Type.BIGINT);
      case 5 -> over(Sql.of("ntile({})", draw.number(1, 4)), window, Type.INT);
      case 6, 7 ->
          over(
              Sql.of("{}({}, {})", draw.of("lag", "lead"), argument.sql(), draw.number(0, 2)),
              window,
              argument.type());
      default ->
          over(
              Sql.of(
                  draw.of("first_value({})", "last_value({})", "nth_value({}, 2)"), argument.sql()),
              Sql.of("{}{}", window, frame(true, "ROWS")),
              argument.type());
    };
  }

  private static Column over(Sql call, Sql window, Type type) {
    return Column.computed(Sql.of("{} OVER ({})", call, window), type);
  }

  private Sql frame(boolean picksRow, String... units) {
    List<String> bounds =
        List.of(
            "UNBOUNDED PRECEDING",
            "2 PRECEDING",
            "1 PRECEDING",
            "CURRENT ROW",
            "1 FOLLOWING",
            "2 FOLLOWING",
            "UNBOUNDED FOLLOWING");
    int first = draw.number(0, bounds.size() - 2);
    int last = draw.number(Math.max(1, first), bounds.size() - 1);
    String excluded = draw.of("CURRENT ROW", "GROUP", "TIES");
    Sql clause = Sql.of(" EXCLUDE {}", excluded);
    int current = bounds.indexOf("CURRENT ROW");
    // PostgreSQL 18 picks the current row in place of a tie, and finds none if that is outside the
    // frame.
    boolean faulty = picksRow && excluded.equals("TIES") && (first > current || last < current);
    Sql exclusion = draw.sometimes(20, () -> faulty ? clause.inPostgres(null) : clause);
    return draw.sometimes(
        70,
        () ->
            Sql.of(
                " {} BETWEEN {} AND {}{}",
                draw.of(units),
                bounds.get(first),
                bounds.get(last),
                exclusion));
  }
}
