package io.phenixdb.tests.program;

import io.phenixdb.sqltests.generator.Draw;
import io.phenixdb.tests.program.Scope.Calls;
import io.phenixdb.tests.program.World.Feature;
import io.phenixdb.tests.program.World.Relation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Draws modifications. */
record Writes(Draw draw, World world, Terms terms) {

  /** A modification that returns so many integers; none for 0. */
  String statement(Scope scope, int width) {
    return statement(scope, width, terms::item);
  }

  private String statement(Scope scope, int width, Function<Scope, String> item) {
    Relation table =
        draw.of(draw.chance(50) ? world.relations(World.Kind.TABLE) : world.relations(scope));
    Terms.Source target = terms.named(table, scope);
    int kind = draw.number(0, 99);
    String text =
        kind < 35
            ? insert(table, target, scope)
            : kind < 70
                ? update(table, target)
                : kind < 85 ? delete(table, target) : merge(table, target, scope);
    return width == 0
        ? text
        : text
            + " RETURNING "
            + String.join(", ", draw.times(width, width, () -> item.apply(returned(target))));
  }

  /** A modification in WITH, whose rows a query or an insertion reads. */
  String nested(Scope scope) {
    Scope outer = scope.with(List.of("m.x", "m.y", "m.x", "m.y"));
    String with = with(scope);
    Scope stable = outer.atMost(Calls.STABLE);
    String call = terms.call(outer, World.Shape.SCALAR, Calls.WRITING);
    return with
        + draw.of(
            "SELECT %s, %s FROM m".formatted(terms.value(stable, 2), terms.value(stable, 1)),
            "SELECT " + call + ", m.y FROM m",
            "INSERT INTO note (x, y) SELECT m.x, " + call + " FROM m");
  }

  /**
   * Beside a subquery, here or in the reader, it is open how many rows are written before one is
   * read.
   */
  String with(Scope scope) {
    return "WITH m (x, y) AS (" + statement(scope.atMost(Calls.STABLE), 2, terms::atom) + ") ";
  }

  /** A modification whose result goes to a variable. A second row would be an error. */
  String into(Scope scope, String variable) {
    Relation table = draw.of(world.relations(World.Kind.TABLE));
    Terms.Source target = terms.named(table, scope);
    String where = " WHERE %s = %s".formatted(target.key(), draw.number(1, 5));
    return draw.chance(40)
        ? with(scope) + "SELECT max(m.x) FROM m INTO " + variable
        : terms.either(
                List.of(
                    () ->
                        "INSERT INTO %s (id, a) VALUES (%s, %s)"
                            .formatted(target.text(), key(scope), terms.item(scope)),
                    () ->
                        "UPDATE %s SET %s%s"
                            .formatted(target.text(), assignments(table, target.scope()), where),
                    () -> "DELETE FROM " + target.text() + where))
            + " RETURNING %s INTO %s".formatted(terms.item(returned(target)), variable);
  }

  /** In PostgreSQL 18 alone, OLD and NEW of a trigger are ambiguous in RETURNING. */
  private static Scope returned(Terms.Source target) {
    return target.scope().without("(?s).*\\b(OLD|NEW)\\..*");
  }

  private String key(Scope scope) {
    return scope.names().isEmpty() || draw.chance(50)
        ? Integer.toString(draw.number(1, 9))
        : "coalesce(%s, 0) + %s".formatted(terms.atom(scope), draw.number(0, 5));
  }

  private String insert(Relation table, Terms.Source target, Scope scope) {
    String column = draw.of(table.values());
    String rows =
        draw.chance(65)
            ? "VALUES "
                + String.join(
                    ", ",
                    draw.times(1, 3, () -> "(%s, %s)".formatted(key(scope), terms.item(scope))))
            : selected(scope);
    String conflict =
        table.kind() == World.Kind.VIEW
            ? ""
            : terms.either(
                List.of(
                    () -> "",
                    () -> " ON CONFLICT DO NOTHING",
                    () -> {
                      Scope both =
                          scope.with(
                              List.of(
                                  "excluded.id",
                                  "excluded." + column,
                                  target.key(),
                                  target.alias() + "." + column));
                      return " ON CONFLICT %s DO UPDATE SET %s%s"
                          .formatted(
                              // PostgreSQL may take the column of the key for a variable.
                              scope.names().contains("id")
                                  ? "ON CONSTRAINT " + table.name() + "_pkey"
                                  : "(id)",
                              assignments(table, both),
                              terms.sometimes(30, () -> " WHERE " + terms.condition(both, 1)));
                    }));
    return "INSERT INTO %s (id, %s) %s%s".formatted(target.text(), column, rows, conflict);
  }

  private String selected(Scope outer) {
    Terms.Source from = terms.named(draw.of(world.relations(outer)), outer);
    return "SELECT %s + %s, %s FROM %s WHERE %s ORDER BY %1$s LIMIT 3"
        .formatted(
            from.key(),
            draw.number(0, 6),
            terms.item(from.scope()),
            from.text(),
            terms.condition(from.scope().atMost(Calls.STABLE), 1));
  }

  private String assignments(Relation table, Scope scope) {
    List<String> columns = new ArrayList<>(draw.some(table.values(), 1, 2));
    if (scope.calls() == Calls.WRITING && world.has(Feature.FUNCTIONS_THAT_WRITE)) {
      // It is open whether the values are computed in the order of the text or of the table.
      columns.sort(Comparator.comparing(table.columns()::indexOf));
    }
    if (columns.size() == 2 && draw.chance(30)) {
      return "(%s) = (SELECT %s, %s)"
          .formatted(String.join(", ", columns), terms.itemOfSubquery(scope), terms.atom(scope));
    }
    return columns.stream()
        .map(column -> column + " = " + (draw.chance(5) ? "DEFAULT" : terms.item(scope)))
        .collect(Collectors.joining(", "));
  }

  private String update(Relation table, Terms.Source target) {
    String start = "UPDATE " + only() + target.text() + " SET ";
    if (draw.chance(15)) {
      Terms.Source other = beside(target);
      return start
          + assignments(table, other.scope().with(target.scope().names()))
          + " FROM "
          + joined(target, other)
          + inOnePartition(table, target, " AND ");
    }
    return draw.chance(12)
        ? start
            + "id = %s WHERE %s = %s"
                .formatted(key(target.scope()), target.key(), draw.number(1, 5))
        : start + assignments(table, target.scope()) + where(table, target);
  }

  /**
   * An item of FROM. That it may read the target is an extension, which PostgreSQL cannot judge.
   */
  private Terms.Source beside(Terms.Source target) {
    Scope scope = target.scope().atMost(Calls.STABLE);
    return terms.source(new Scope(List.of(), scope.calls(), scope.routines()));
  }

  private String only() {
    return terms.sometimes(5, () -> "ONLY ");
  }

  private String where(Relation table, Terms.Source target) {
    String where =
        draw.chance(35)
            ? " WHERE %s = %s".formatted(target.key(), terms.atom(target.scope()))
            : terms.where(target.scope(), 2);
    return where + inOnePartition(table, target, where.isEmpty() ? " WHERE " : " AND ");
  }

  private String inOnePartition(Relation table, Terms.Source target, String keyword) {
    return recordsOrderOfPartitions(table)
        ? keyword + target.key() + draw.of(" <= 2", " >= 3")
        : "";
  }

  /**
   * Whether a change must stay in one partition. PostgreSQL visits one partition after the other,
   * so the judge cannot try mixed orders, which triggers and functions would record.
   */
  private boolean recordsOrderOfPartitions(Relation table) {
    return world.partitioned.contains(table.name())
        && (world.has(Feature.TRIGGERS) || world.has(Feature.FUNCTIONS_THAT_WRITE));
  }

  private String joined(Terms.Source target, Terms.Source other) {
    return "%s WHERE %s = %s.%s"
        .formatted(other.text(), other.key(), target.alias(), draw.of(target.columns()));
  }

  private String delete(Relation table, Terms.Source target) {
    return "DELETE FROM "
        + only()
        + target.text()
        + (draw.chance(15)
            ? " USING " + joined(target, beside(target))
            : " WHERE " + terms.condition(target.scope(), 1))
        + inOnePartition(table, target, " AND ");
  }

  private String merge(Relation table, Terms.Source target, Scope scope) {
    List<String> given = List.of("v.k", "v.x");
    Scope both = target.scope().with(given);
    List<Integer> keys =
        !recordsOrderOfPartitions(table)
            ? List.of(1, 2, 3, 4, 5, 6, 7)
            : draw.of(List.of(List.of(0, 1, 2), List.of(3, 4, 5, 6, 7)));
    // The judge tries the rows in other orders, which it cannot do inside a routine.
    String rows =
        draw.some(keys, 1, scope.names().isEmpty() ? 3 : 1).stream()
            .map(key -> "(%s, %s)".formatted(key, terms.atom(scope)))
            .collect(Collectors.joining(", "));
    return "MERGE INTO %s USING (VALUES %s) AS v (k, x) ON %s = v.k%s WHEN MATCHED THEN %s%s"
        .formatted(
            target.text(),
            rows,
            target.key(),
            terms.sometimes(
                30, () -> " WHEN MATCHED AND %s THEN DELETE".formatted(terms.condition(both, 1))),
            draw.chance(90) ? "UPDATE SET " + assignments(table, both) : "DO NOTHING",
            terms.sometimes(
                80,
                () ->
                    " WHEN NOT MATCHED THEN INSERT (id, %s) VALUES (v.k, %s)"
                        .formatted(draw.of(table.values()), terms.item(scope.with(given)))));
  }
}
