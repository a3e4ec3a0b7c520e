package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws FROM clauses. */
record Sources(Grammar grammar, Draw draw) {
  /**
   * A table reference.
   *
   * @param sorted whether it is a single subquery with ORDER BY
   */
  record From(Sql sql, List<Column> columns, boolean sorted) {}

  From of(Scope outer) {
    Scope scope = outer.failing(false);
    From from = scope.named().isEmpty() && draw.grows(12) ? related(scope) : single(scope);
    for (int tables = 1;
        tables < 4 && !(from.sorted() && draw.chance(60)) && draw.grows(40);
        tables++) {
      from = joined(from, scope);
    }
    return from;
  }

  /** A table and one that refers to it, in either order. */
  From related(Scope scope) {
    List<Table> tables = grammar.schema().tables;
    Table child = draw.of(tables.subList(1, tables.size()));
    Table.Field reference = draw.of(child.references());
    Table parent = tables.stream().filter(reference::refersTo).findFirst().orElseThrow();
    List<From> sides = List.of(named(parent, scope), named(child, scope));
    List<Sql> keys =
        sides.stream()
            .map(side ->
                draw.of(
                        side.columns().stream()
                            .filter(each -> each.link().equals(reference.link()))
                            .toList())
                    .sql())
            .toList();
    List<From> written = draw.chance(70) ? sides : sides.reversed();
    return join(
        written.getFirst(),
        draw.of("JOIN", "JOIN", "LEFT JOIN"),
        written.getLast(),
        Sql.of("{} = {}", keys.getFirst(), keys.getLast()));
  }

  /** A table with a distance or a score, which is sometimes joined. Null if there is none. */
  @Nullable From searchable(Scope scope) {
    for (Table table :
        draw.shuffled(Scope.concat(grammar.schema().tables, grammar.schema().views))) {
      From from = named(table, scope);
      if (from.columns().stream().anyMatch(Column::isRank)) {
        return draw.grows(25)
            ? joined(from, scope)
            : draw.grows(12) ? withQueryRow(table, scope) : from;
      }
    }
    return null;
  }

  /** A table, joined to the row of it that gives the vector to search by, if it has vectors. */
  private From withQueryRow(Table table, Scope scope) {
    From rows = named(table, scope);
    From query = named(table, scope);
    Column key = query.columns().getFirst();
    Sql link =
        draw.sometimes(
            60,
            () ->
                Sql.of(
                    " AND {}", grammar.conditions().link(rows.columns(), query.columns(), false)));
    From both =
        join(rows, "JOIN", query, Sql.of("{} = {}{}", key.sql(), key.type().literal(draw), link));
    List<Column> ranks = new Searches(grammar, draw).between(rows.columns(), query.columns());
    List<Column> others = both.columns().stream().filter(column -> !column.isRank()).toList();
    return ranks.isEmpty() ? both : new From(both.sql(), Scope.concat(others, ranks), false);
  }

  private From joined(From left, Scope scope) {
    if (draw.chance(left.columns().stream().anyMatch(Column::isRank) ? 40 : 25)) {
      From right = dependent(scope.with(left.columns()).nested());
      return join(left, draw.of("JOIN", "LEFT JOIN") + " LATERAL", right, Sql.TRUE);
    }
    From table = single(scope);
    if (draw.chance(4) && asof(left, table) instanceof From asof) {
      return asof;
    }
    From right = draw.grows(15) ? parenthesized(joined(table, scope)) : table;
    String kind =
        draw.of(
            "JOIN", "JOIN", "JOIN", "JOIN", "LEFT JOIN", "LEFT JOIN", "RIGHT JOIN", "FULL JOIN");
    Conditions conditions = grammar.conditions();
    // PostgreSQL needs an equality for a FULL JOIN.
    boolean full = kind.startsWith("FULL");
    Sql link = conditions.link(left.columns(), right.columns(), full);
    Scope both = scope.with(Scope.concat(left.columns(), right.columns()));
    Sql more =
        draw.sometimes(
            25,
            () ->
                Sql.of(
                    " AND {}",
                    full || draw.chance(30)
                        ? conditions.link(left.columns(), right.columns(), full)
                        : conditions.of(both, 1)));
    List<Column> ranks = new Searches(grammar, draw).between(left.columns(), right.columns());
    From ranked = new From(right.sql(), Scope.concat(right.columns(), ranks), false);
    return join(left, kind, ranked, Sql.of("{}{}", link, more));
  }

  private static From parenthesized(From join) {
    return new From(Sql.of("({})", join.sql()), join.columns(), false);
  }

  private static From join(From left, String kind, From right, Sql condition) {
    return new From(
        Sql.of("{} {} {} ON {}", left.sql(), kind, right.sql(), condition)
            .or(left.sql(), right.sql()),
        Scope.concat(left.columns(), right.columns()),
        false);
  }

  private @Nullable From asof(From left, From right) {
    List<List<Column>> times =
        Stream.of(left, right)
            .map(side ->
                side.columns().stream()
                    .filter(each -> each.type() == Type.INT && each.isName())
                    .toList())
            .toList();
    if (times.stream().anyMatch(List::isEmpty)) {
      return null;
    }
    Sql sql =
        Sql.of(
            "{} {}ASOF JOIN {} MATCH_CONDITION {} {} {} ON {}",
            left.sql(),
            draw.of("", "LEFT "),
            right.sql(),
            draw.of(times.getFirst()).sql(),
            draw.of("<", "<=", ">", ">="),
            draw.of(times.getLast()).sql(),
            grammar.conditions().link(left.columns(), right.columns(), false));
    return new From(sql.inPostgres(null), Scope.concat(left.columns(), right.columns()), false);
  }

  private From single(Scope scope) {
    if (!scope.named().isEmpty() && draw.chance(70)) {
      return named(draw.chance(80) ? scope.named().getLast() : draw.of(scope.named()), scope);
    }
    if (grammar.schema().copies instanceof Copies copies && draw.chance(25)) {
      Relation copy = copies.any();
      return aliased(new Relation(Sql.of("({})", copy.sql()), copy.types()));
    }
    if (!scope.outer().isEmpty() && draw.chance(25)) {
      return aliased(grammar.selects().sortedTable(scope));
    }
    if (grammar.schema().hasGraph && draw.grows(8)) {
      Relation pattern = new Patterns(grammar, draw).of(scope);
      return aliased(new Relation(Sql.of("({})", pattern.sql()), pattern.types()));
    }
    if (draw.grows(25)) {
      return dependent(scope);
    }
    List<Table> views = grammar.schema().views;
    return named(
        draw.of(!views.isEmpty() && draw.chance(15) ? views : grammar.schema().tables), scope);
  }

  /** A subquery, a table function or a graph pattern. */
  private From dependent(Scope scope) {
    List<Schema.Routine> functions =
        grammar.schema().routines.stream()
            .filter(each -> each.kind() != Schema.Kind.VALUE)
            .toList();
    int kind = draw.number(0, 19);
    if (kind < 3 && !functions.isEmpty()) {
      Schema.Routine function = draw.of(functions);
      Sql call =
          Sql.of("{}({})", function.name(), grammar.values().leaf(function.argument(), scope));
      return aliased(
          new Relation(call, function.results(), function.kind() == Schema.Kind.SORTED_ROWS));
    }
    if (kind == 3 || (kind == 19 && !scope.outer().isEmpty())) {
      return elements(scope);
    }
    if (kind == 18 && !scope.outer().isEmpty()) {
      Scope none = scope.with(List.of());
      List<Sql> values =
          List.of(grammar.values().of(Type.INT, none), grammar.values().leaf(Type.INT, none));
      return aliased(
          new Relation(Sql.of("(SELECT {})", Relation.items(values)), List.of(Type.INT, Type.INT)));
    }
    if ((kind == 16 || kind == 17) && !scope.outer().isEmpty()) {
      return aliased(grammar.selects().totalsOfRelated(scope));
    }
    if (kind == 4) {
      Sql builtIn = Sql.of("generate_series");
      Sql series =
          Sql.of(
              "{}(1, LEAST({}, 4))",
              draw.chance(50) ? builtIn : Sql.of("java_series").meaning(builtIn),
              grammar.values().leaf(Type.INT, scope));
      return aliased(new Relation(series, List.of(Type.INT)));
    }
    Relation query =
        kind < 9 && grammar.schema().hasGraph
            ? new Patterns(grammar, draw).of(scope)
            : grammar.queries().of(scope, List.of());
    return aliased(new Relation(Sql.of("({})", query.sql()), query.types(), query.sorted()));
  }

  /** The elements of an array, sometimes under a filter and a projection. */
  private From elements(Scope scope) {
    Values values = grammar.values();
    Sql array =
        draw.chance(50)
            ? values.leaf(Type.INTS, scope)
            : Sql.of(
                "array_remove(ARRAY[{}, {}], NULL)",
                values.leaf(Type.INT, scope),
                values.leaf(Type.INT, scope));
    From elements =
        aliased(
            draw.chance(50)
                ? new Relation(
                    Sql.of("unnest({}) WITH ORDINALITY", array), List.of(Type.INT, Type.BIGINT))
                : new Relation(Sql.of("unnest({})", array), List.of(Type.INT)));
    if (draw.chance(40)) {
      return elements;
    }
    Scope rows = scope.with(elements.columns());
    Sql query =
        Sql.of(
            "(SELECT {} FROM {}{})",
            Relation.items(List.of(values.of(Type.INT, rows), values.of(Type.INT, rows))),
            elements.sql(),
            draw.sometimes(50, () -> grammar.conditions().where(rows)));
    return aliased(new Relation(query, List.of(Type.INT, Type.INT)));
  }

  private From aliased(Relation relation) {
    String alias = draw.alias("s");
    return new From(
        Sql.of("{} AS {} ({})", relation.sql(), alias, Relation.names(relation.types().size())),
        Table.of(alias, relation.types()).columns(alias),
        relation.sorted());
  }

  From named(Table table, Scope scope) {
    String alias = draw.alias("x");
    Sql clause = Sql.NOTHING;
    if (table.has(Table.Trait.HISTORY) && draw.chance(20)) {
      clause = Sql.of(" FOR SYSTEM_TIME ALL").inPostgres(null).optional();
    } else if (table.has(Table.Trait.STORED) && draw.chance(3)) {
      clause =
          Sql.of(" FOR TIER ({})", draw.of("HOT", "WARM", "HOT, WARM", "WARM, COLD"))
              .inPostgres(null)
              .optional();
    }
    List<Column> columns = new ArrayList<>(table.columns(alias));
    columns.addAll(new Searches(grammar, draw).ranks(table, alias, scope));
    for (Schema.Indexed each : grammar.schema().indexed) {
      if (each.table().equals(table.name()) && draw.chance(60)) {
        columns.add(
            new Column(
                Sql.of(each.template(), alias + "." + each.column()),
                each.type(),
                "",
                each.role()));
      }
    }
    return new From(Sql.of("{}{} AS {}", table.name(), clause, alias), columns, false);
  }
}
