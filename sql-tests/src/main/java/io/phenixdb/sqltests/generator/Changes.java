package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Draws modifications. They leave {@code id} and {@code secret} alone where a policy reads them.
 */
record Changes(Grammar grammar, Draw draw) {

  Sql any() {
    Table table = draw.of(grammar.schema().tables);
    // Only PostgreSQL judges triggers, and it cannot know the answers that SQL leaves open.
    return reachesTrigger(table) ? draw.withoutSubqueries(() -> of(table)) : of(table);
  }

  /** Whether a table has a trigger, or one that a referential action of it can change. */
  private boolean reachesTrigger(Table table) {
    return table.has(Table.Trait.TRIGGER)
        || grammar.schema().tables.stream()
            .filter(child -> child.fields().stream().anyMatch(field -> field.refersTo(table)))
            .anyMatch(this::reachesTrigger);
  }

  private Sql of(Table table) {
    Scope target = Scope.EMPTY.with(table.columns("t"));
    Sql change =
        switch (draw.number(0, 9)) {
          case 0, 1, 2, 3 -> insert(table, target);
          case 4, 5, 6 -> update(table, target);
          case 7, 8 -> delete(table, target);
          default -> merge(table, target);
        };
    if (draw.chance(55)) {
      return change;
    }
    List<Column> returned = draw.times(1, 3, () -> draw.of(target.own()));
    Sql returning =
        Sql.of(
            "{} RETURNING {}", change, Relation.items(returned.stream().map(Column::sql).toList()));
    if (!draw.grows(25)) {
      return returning.or(change);
    }
    Table named = Table.of("changed", returned.stream().map(Column::type).toList());
    Relation query = grammar.selects().of(Scope.EMPTY.naming(named), List.of());
    return Sql.of("WITH changed AS ({}) {}", returning, query.sql()).or(returning, change);
  }

  /** A row of constants, whose keys often exist already. */
  private Sql row(Table table) {
    return Sql.joined(", ", table.fields().stream().map(this::constant).toList());
  }

  private Sql constant(Table.Field field) {
    if (field.name().equals("id")) {
      return Type.INT.literal(String.valueOf(draw.number(1, draw.chance(50) ? 6 : 40)));
    }
    boolean isNull = draw.chance(field.link().isEmpty() ? 15 : field.unique() ? 0 : 50);
    return isNull ? field.type().nullValue() : field.type().literal(draw);
  }

  private static String names(Table table) {
    return table.fields().stream().map(Table.Field::name).collect(Collectors.joining(", "));
  }

  private Sql insert(Table table, Scope target) {
    Sql rows = Sql.of("VALUES {}", Sql.list(draw.times(1, 5, () -> Sql.of("({})", row(table)))));
    if (draw.grows(35)) {
      List<Type> types = table.fields().stream().map(Table.Field::type).toList();
      String columns = Relation.names(types.size());
      Sql query = grammar.queries().of(Scope.EMPTY, types).sql();
      rows =
          Sql.of(
                  "SELECT {}{} FROM ({}) AS q WHERE c0 IS NOT NULL ORDER BY {} LIMIT 4",
                  draw.of("c0", "c0 + 20"),
                  columns.substring(2),
                  query,
                  columns)
              .or(rows);
    }
    return Sql.of(
        "INSERT INTO {} AS t ({}) {}{}",
        table.name(),
        names(table),
        rows,
        draw.sometimes(75, () -> conflict(table, target)));
  }

  private Sql conflict(Table table, Scope target) {
    String key = draw.of(table.fields().stream().filter(Table.Field::unique).toList()).name();
    if (draw.chance(55)) {
      return Sql.of(" ON CONFLICT {}DO NOTHING", draw.sometimes(25, "(" + key + ") "));
    }
    Scope both = target.with(Scope.concat(target.own(), table.columns("excluded")));
    return draw.withoutSubqueries(() ->
        Sql.of(
            " ON CONFLICT ({}) DO UPDATE SET {}{}",
            key,
            assignments(table, both),
            draw.sometimes(40, () -> Sql.of(" WHERE {}", grammar.conditions().of(both, 0)))));
  }

  private Sql assignments(Table table, Scope scope) {
    boolean keys = !table.has(Table.Trait.POLICY) && draw.chance(20);
    List<Table.Field> fields =
        table.fields().stream().filter(field -> keys || !field.unique()).toList();
    return Sql.list(
        draw.some(fields, 1, 2).stream()
            .map(field -> Sql.of("{} = {}", field.name(), grammar.values().of(field.type(), scope)))
            .toList());
  }

  private Sql update(Table table, Scope target) {
    if (!draw.grows(25)) {
      return Sql.of(
          "UPDATE {} AS t SET {}{}",
          table.name(),
          assignments(table, target),
          draw.chance(30) ? whereKey(table, target) : grammar.conditions().where(target));
    }
    Sources.From from = grammar.sources().of(Scope.EMPTY);
    Scope both = target.with(Scope.concat(target.own(), from.columns()));
    return Sql.of(
        "UPDATE {} AS t SET {} FROM {} WHERE {}",
        table.name(),
        assignments(table, both),
        from.sql(),
        link(target, from));
  }

  /** Selects rows by one value of a key or reference, as most applications do. */
  private Sql whereKey(Table table, Scope target) {
    Table.Field field =
        draw.of(table.fields().stream().filter(each -> !each.link().isEmpty()).toList());
    return Sql.of(
        " WHERE t.{} = {}{}",
        field.name(),
        constant(field),
        draw.sometimes(30, () -> Sql.of(" AND ({})", grammar.conditions().of(target))));
  }

  private Sql link(Scope target, Sources.From from) {
    return grammar.conditions().link(target.own(), from.columns(), true);
  }

  private Sql delete(Table table, Scope target) {
    if (draw.chance(25)) {
      return Sql.of("DELETE FROM {} AS t{}", table.name(), whereKey(table, target));
    }
    if (!draw.grows(25)) {
      return Sql.of("DELETE FROM {} AS t WHERE {}", table.name(), grammar.conditions().of(target));
    }
    Sources.From from = grammar.sources().of(Scope.EMPTY);
    return Sql.of(
        "DELETE FROM {} AS t USING {} WHERE {}", table.name(), from.sql(), link(target, from));
  }

  private Sql merge(Table table, Scope target) {
    Sources.From source = grammar.sources().of(Scope.EMPTY);
    Scope both = target.with(Scope.concat(target.own(), source.columns()));
    return Sql.of(
        "MERGE INTO {} AS t USING {} ON {}{} WHEN MATCHED THEN UPDATE SET {}{}",
        table.name(),
        source.sql(),
        link(target, source),
        draw.sometimes(
            40, () -> Sql.of(" WHEN MATCHED AND {} THEN DELETE", grammar.conditions().of(both, 0))),
        assignments(table, both),
        draw.sometimes(
            40,
            () ->
                Sql.of(
                    " WHEN NOT MATCHED AND {} THEN INSERT ({}) VALUES ({})",
                    grammar.conditions().of(Scope.EMPTY.with(source.columns()), 0),
                    names(table),
                    row(table))));
  }
}
