package io.phenixdb.tests.program;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.tests.program.Scope.Calls;
import io.phenixdb.tests.program.World.Feature;
import io.phenixdb.tests.program.World.Relation;
import io.phenixdb.tests.program.World.Routine;
import io.phenixdb.tests.program.World.Shape;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Draws expressions and queries. A function that writes stands only where PostgreSQL defines how
 * often and in which order it runs, and one that is volatile only in statements without joins.
 */
record Terms(Draw draw, World world) {

  /** An item of FROM, and the scope in which its columns are visible. */
  record Source(String text, String alias, List<String> columns, Scope scope) {
    String key() {
      return alias + ".id";
    }
  }

  String either(List<Supplier<String>> forms) {
    return draw.of(forms).get();
  }

  String sometimes(int percent, Supplier<String> text) {
    return draw.chance(percent) ? text.get() : "";
  }

  String literal() {
    return Integer.toString(draw.number(0, 5));
  }

  /** A constant whose spelling decides whether a quotient is truncated. */
  private String number() {
    return world.has(Feature.SPELLINGS)
        ? draw.of(
                "%s.",
                "%s.0", "0%s", ".%s", "%se0", "0x%s", "0_%s", "+%s", "'%s'::int", "numeric '%s'")
            .formatted(draw.number(1, 3))
        : literal();
  }

  String atom(Scope scope) {
    return scope.names().isEmpty() || draw.chance(25) ? literal() : draw.of(scope.names());
  }

  /** A whole item of a select list, of SET or of an assignment. */
  String item(Scope scope) {
    // A subquery without outer references runs once.
    return scope.calls() == Calls.WRITING
            && world.has(Feature.SUBQUERIES_THAT_WRITE)
            && draw.chance(10)
        ? "(SELECT "
            + call(
                new Scope(List.of(), scope.calls(), scope.routines()), Shape.SCALAR, Calls.WRITING)
            + ")"
        : itemOfSubquery(scope);
  }

  /** An item in a subquery that may run for each outer row. */
  String itemOfSubquery(Scope scope) {
    return scope.calls() == Calls.WRITING && draw.chance(40)
        ? call(scope, Shape.SCALAR, Calls.WRITING) + sometimes(20, () -> " + 1")
        : value(scope, 2);
  }

  String value(Scope given, int depth) {
    Scope scope = given.atMost(Calls.READING);
    if (depth == 0 || draw.chance(35)) {
      return atom(scope);
    }
    Supplier<String> inner = () -> value(scope, depth - 1);
    return either(
        List.of(
            () -> "(%s %s %s)".formatted(inner.get(), draw.of("+", "-"), inner.get()),
            () -> "((%s * %s) %% 7)".formatted(inner.get(), literal()),
            () -> "(%s * %s / 2)::int".formatted(inner.get(), number()),
            () -> "coalesce(%s, %s)".formatted(inner.get(), inner.get()),
            () -> "nullif(%s, %s)".formatted(inner.get(), literal()),
            () ->
                "CASE WHEN %s THEN %s ELSE %s END"
                    .formatted(condition(scope, depth - 1), inner.get(), inner.get()),
            () -> call(scope, Shape.SCALAR, scope.calls()),
            () -> call(scope, Shape.SCALAR, scope.calls()),
            () -> subquery(scope, depth - 1),
            () -> subquery(scope, depth - 1)));
  }

  /** A call, preferably of the most volatile kind that is allowed; an atom if there is none. */
  String call(Scope scope, Shape shape, Calls most) {
    List<Routine> allowed = routines(scope, shape, most);
    List<Routine> preferred = allowed.stream().filter(each -> each.calls() == most).toList();
    return allowed.isEmpty()
        ? atom(scope)
        : call(draw.of(preferred.isEmpty() || draw.chance(30) ? allowed : preferred), scope);
  }

  String call(Routine routine, Scope scope) {
    return draw.chance(10)
        ? "%s(%s, %s => %s)"
            .formatted(routine.name(), atom(scope), routine.parameters().getLast(), atom(scope))
        : "%s(%s, %s)".formatted(routine.name(), atom(scope), atom(scope));
  }

  List<Routine> routines(Scope scope, Shape shape, Calls most) {
    return world.routines.stream()
        .limit(scope.routines())
        .filter(each -> each.shape() == shape && most.includes(each.calls()))
        .toList();
  }

  private String subquery(Scope outer, int depth) {
    if (outer.calls() == Calls.IMMUTABLE) {
      return atom(outer);
    }
    Source from = source(outer.atMost(Calls.STABLE));
    String column = from.alias() + "." + draw.of(from.columns());
    return draw.chance(75)
        ? "(SELECT %s::int FROM %s%s)"
            .formatted(
                draw.of("count(*)", "max(" + column + ")", "sum(" + column + ")"),
                from.text(),
                where(from.scope(), depth))
        : "(SELECT %s FROM %s%s ORDER BY 1 DESC LIMIT 1)"
            .formatted(column, from.text(), where(from.scope(), depth));
  }

  String where(Scope scope, int depth) {
    return sometimes(65, () -> " WHERE " + condition(scope, depth));
  }

  String condition(Scope given, int depth) {
    Scope scope = given.atMost(Calls.READING);
    if (depth > 0 && scope.calls() != Calls.IMMUTABLE && draw.chance(12)) {
      Source from = source(scope.atMost(Calls.STABLE));
      String rows = from.text() + where(from.scope(), depth - 1);
      return draw.chance(50)
          ? "%sEXISTS (SELECT FROM %s)".formatted(draw.of("", "NOT "), rows)
          : "%s IN (SELECT %s FROM %s)".formatted(atom(scope), from.key(), rows);
    }
    if (depth > 0 && draw.chance(15)) {
      return "(%s %s %s)"
          .formatted(condition(scope, depth - 1), draw.of("AND", "OR"), condition(scope, 0));
    }
    return "%s %s %s"
        .formatted(
            value(scope, depth),
            draw.of("=", "<>", "<>", "<", "<=", ">", ">=", "IS DISTINCT FROM"),
            atom(scope));
  }

  /** A relation under its own name or an alias. One of its columns may be written bare. */
  Source named(Relation relation, Scope outer) {
    boolean aliased = draw.chance(60);
    String alias = aliased ? draw.alias("r") : relation.name();
    List<String> kept =
        world.kept.stream()
            .filter(each ->
                each.table().equals(relation.name())
                    && routines(outer, Shape.SCALAR, Calls.IMMUTABLE).stream()
                        .anyMatch(known -> known.name().equals(each.function())))
            .map(each -> "%s(%s.a, %2$s.b)".formatted(each.function(), alias))
            .toList();
    return source(
        relation.name() + (aliased ? " AS " + alias : ""),
        alias,
        relation.columns(),
        outer.with(kept));
  }

  private Source source(String text, String alias, List<String> columns, Scope outer) {
    List<String> names = new ArrayList<>(Scope.qualified(alias, columns));
    names.addAll(draw.some(columns, 0, 1));
    return new Source(text, alias, List.copyOf(columns), outer.with(names));
  }

  Source source(Scope outer) {
    Relation relation = draw.of(world.relations(outer));
    List<Routine> functions = routines(outer, Shape.ROWS, Calls.STABLE);
    if (draw.chance(78)) {
      return named(relation, outer);
    }
    String alias = draw.alias("q");
    if (!functions.isEmpty() && draw.chance(40)) {
      String call = call(draw.of(functions), outer);
      return source(call + " AS " + alias, alias, List.of("id", "a"), outer);
    }
    Source inner = named(relation, outer.atMost(Calls.STABLE));
    String name = draw.of(World.NAMES.subList(1, World.NAMES.size()));
    String query =
        "SELECT %s, %s AS %s FROM %s"
            .formatted(inner.key(), value(inner.scope(), 1), name, inner.text());
    return source(
        (draw.chance(50) ? "(%s) AS %s" : "(WITH w AS (%s) TABLE w) AS %s").formatted(query, alias),
        alias,
        List.of("id", name),
        outer);
  }

  /** A query of integers whose rows come in one order. */
  String query(Scope outer, int width) {
    if (outer.calls() == Calls.IMMUTABLE || draw.chance(15)) {
      return "SELECT " + String.join(", ", draw.times(width, width, () -> item(outer)));
    }
    if (draw.chance(25)) {
      return labelled(outer.atMost(Calls.STABLE), width);
    }
    if (draw.chance(25)) {
      String alias = draw.alias("s");
      Scope scope = outer.with(List.of(alias + ".i", alias + ".i"));
      return "SELECT %s FROM generate_series(1, %s) AS %s (i)%s"
          .formatted(
              String.join(", ", draw.times(width, width, () -> item(scope))),
              draw.number(2, 4),
              alias,
              sometimes(50, () -> " WHERE " + value(scope, 1) + " < " + alias + ".i + 3"));
    }
    Source from = draw.chance(70) ? named(draw.of(world.relations(outer)), outer) : source(outer);
    List<String> items = draw.times(width, width, () -> item(from.scope()));
    // A subquery runs before a sort and a call after it. PostgreSQL omits a sort by a fixed column.
    boolean needsSort = width > 1 && items.stream().anyMatch(item -> item.startsWith("(SELECT f"));
    return "SELECT %s FROM %s%s ORDER BY %s%s"
        .formatted(
            String.join(", ", items),
            from.text(),
            where(from.scope().atMost(Calls.STABLE), 1),
            from.key() + (needsSort ? " + 0" : "") + draw.of("", " DESC"),
            sometimes(25, () -> " LIMIT " + draw.number(1, 3)));
  }

  /** A query that sorts or groups by the name of a result column. */
  private String labelled(Scope outer, int width) {
    Source from = source(outer);
    String name = draw.of(from.columns());
    String first = from.alias() + "." + name + draw.of("", "::int", " + 0 AS " + name);
    boolean grouped = draw.chance(40);
    String others = (", " + (grouped ? "count(*)::int" : from.key() + " + 1")).repeat(width - 1);
    String rows = from.text() + where(from.scope(), 1);
    String rest = width == 1 ? "" : ", 2";
    return grouped
        ? "SELECT %s%s FROM %s GROUP BY %s ORDER BY 1".formatted(first, others, rows, name)
        : "SELECT %s%s%s FROM %s ORDER BY %s DESC%s LIMIT %s"
            .formatted(
                sometimes(40, () -> "DISTINCT ON (" + name + ") "),
                first,
                others,
                rows,
                name,
                rest,
                draw.number(1, 3));
  }
}
