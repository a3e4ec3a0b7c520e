package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Draws queries of several blocks: set operations, WITH and recursion. */
record Queries(Grammar grammar, Draw draw) {

  /** A query with columns of the wanted types, or of any types if none are given. */
  Relation of(Scope scope, List<Type> wanted) {
    if (!draw.grows(22)) {
      return grammar.selects().of(scope, wanted);
    }
    Scope safe = scope.failing(false);
    return switch (draw.number(0, 9)) {
      case 0, 1, 2, 3 -> sortedByOutputs(combined(safe, wanted));
      case 4, 5 -> with(scope, wanted);
      case 6, 7, 8 -> recursive(scope, wanted);
      default ->
          rows(
              safe,
              wanted.isEmpty() ? draw.times(1, 3, () -> grammar.values().type(scope)) : wanted);
    };
  }

  /** Sometimes adds ORDER BY over the result columns, and a limit. */
  Relation sortedByOutputs(Relation query) {
    if (draw.chance(55)) {
      return query;
    }
    List<Column> outputs =
        IntStream.range(0, query.types().size())
            .mapToObj(i -> Column.computed(Sql.of("c" + i), query.types().get(i)))
            .toList();
    Summaries summaries = new Summaries(grammar, draw);
    Sql keys = Sql.list(draw.some(outputs, 1, 4).stream().map(summaries::sortKey).toList());
    Sql sorted = Sql.of("{} ORDER BY {}{}", query.sql(), keys, grammar.selects().limit(60));
    return new Relation(sorted.or(query.sql()), query.types(), true);
  }

  private Relation combined(Scope scope, List<Type> wanted) {
    Relation left = of(scope, wanted);
    Sql right = (draw.grows(25) ? combined(scope, left.types()) : of(scope, left.types())).sql();
    if (draw.chance(10)) {
      right = Sql.of("SELECT * FROM ({}) AS nothing WHERE FALSE", right).or(right);
    }
    String operator =
        draw.of(
            "UNION ALL",
            "UNION ALL",
            "UNION ALL",
            "UNION",
            "UNION",
            "INTERSECT",
            "EXCEPT",
            "INTERSECT ALL",
            "EXCEPT ALL");
    return new Relation(
        Sql.of("({}) {} ({})", left.sql(), operator, right).or(left.sql(), right), left.types());
  }

  private Relation rows(Scope scope, List<Type> types) {
    Supplier<Sql> row =
        () ->
            Sql.of(
                "({})",
                Sql.joined(
                    ", ", types.stream().map(type -> grammar.values().leaf(type, scope)).toList()));
    Sql sql =
        Sql.of(
            "SELECT * FROM (VALUES {}) AS v ({})",
            Sql.list(draw.times(1, 4, row)),
            Relation.names(types.size()));
    return new Relation(sql, types);
  }

  private Relation with(Scope scope, List<Type> wanted) {
    String name = draw.alias("w");
    Relation named = of(scope.failing(false), List.of());
    Relation body = grammar.selects().of(scope.naming(Table.of(name, named.types())), wanted);
    Sql sql =
        Sql.of(
            "WITH {} AS {}({}) {}",
            name,
            draw.sometimes(30, "MATERIALIZED "),
            named.sql(),
            body.sql());
    return new Relation(sql.or(body.sql()), body.types(), body.sorted());
  }

  /**
   * A recursion of a few steps, which its first column counts. The step may name the working table
   * by a WITH of its own, which lets its subqueries read it.
   */
  private Relation recursive(Scope outer, List<Type> wanted) {
    Scope scope = outer.failing(false);
    String name = draw.alias("r");
    Table table = Table.of(name, List.of(Type.INT, Type.INT));
    Sql seed =
        Sql.of(
            "SELECT 0, c0 FROM ({}) AS seed", grammar.selects().of(scope, List.of(Type.INT)).sql());
    Sql header = Sql.NOTHING;
    Table previous =
        draw.chance(50) ? Table.of(draw.alias("w"), List.of(Type.INT, Type.INT)) : table;
    if (!previous.equals(table)) {
      header = Sql.of("WITH {} AS (SELECT * FROM {}) ", previous.name(), name);
      scope = scope.naming(previous);
      draw.allow(2);
    }
    List<Column> columns = previous.columns("p");
    Sql join = Sql.NOTHING;
    if (draw.chance(50)) {
      Sources.From other = grammar.sources().named(draw.of(grammar.schema().tables), scope);
      join =
          Sql.of(
              " JOIN {} ON {}",
              other.sql(),
              grammar.conditions().link(columns.subList(1, 2), other.columns(), true));
      columns = Scope.concat(columns, other.columns());
    }
    Scope rows = scope.with(columns);
    Sql step =
        Sql.of(
            "{}SELECT p.c0 + 1, {} FROM {} AS p{} WHERE p.c0 < {}{}",
            header,
            grammar.values().of(Type.INT, rows),
            previous.name(),
            join,
            draw.number(2, 3),
            draw.sometimes(
                70,
                () ->
                    Sql.of(
                        " AND {}",
                        previous.equals(table)
                            ? grammar.conditions().of(rows, 0)
                            : grammar.conditions().subquery(rows))));
    Relation body = grammar.selects().of(outer.naming(table), wanted);
    Sql sql =
        Sql.of(
            "WITH RECURSIVE {} (c0, c1) AS ({} UNION {}({})) {}",
            name,
            seed,
            draw.of("", "ALL "),
            step,
            body.sql());
    return new Relation(sql.or(body.sql()), body.types(), body.sorted());
  }
}
