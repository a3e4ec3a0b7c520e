package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;

/** Draws the distances and scores by which a table can be searched. */
record Searches(Grammar grammar, Draw draw) {

  /** A vector. Its small integers make distances exact, and give many ties. */
  static String vector(Draw draw) {
    return "[" + draw.number(0, 4) + "," + draw.number(0, 3) + "]";
  }

  static String words(Draw draw, int most) {
    return String.join(" ", draw.times(1, most, () -> draw.of("oak", "elm", "fir", "yew", "ash")));
  }

  List<Column> ranks(Table table, String alias, Scope scope) {
    List<Column> ranks = new ArrayList<>();
    if (table.has(Table.Trait.VECTORS) && draw.chance(60)) {
      ranks.add(distance(table, alias, scope));
    }
    if (table.has(Table.Trait.DOCUMENTS) && draw.chance(35)) {
      String words = words(draw, 2);
      Sql score =
          Sql.of(
              "(MATCH ({}.body) AGAINST ({}))",
              alias,
              new Sql.Literal("'" + words + "'", "?", words));
      ranks.add(rank(Type.DOUBLE.cast(score).or(score).inPostgres(null), Column.Role.SCORE));
      ranks.add(rank(score.inPostgres(null), Column.Role.SCORE));
    }
    return ranks;
  }

  private Column distance(Table table, String alias, Scope scope) {
    String value = vector(draw);
    Sql query = new Sql.Literal("'" + value + "'", "CAST(? AS VECTOR(2))", value);
    if (draw.chance(scope.outer().isEmpty() ? 15 : 60)) {
      Sql key = grammar.values().leaf(Type.INT, scope);
      query =
          (draw.chance(50)
                  ? Sql.of("(SELECT q.e FROM {} AS q WHERE q.id = {})", table.name(), key)
                  : Sql.of("CAST(ARRAY[COALESCE({}, 0), 1] AS VECTOR(2))", key))
              .or(query);
    }
    Sql distance = Sql.of("({}.e {} {})", alias, draw.of("<->", "<->", "<->", "<#>"), query);
    return switch (draw.number(0, 6)) {
      case 0 -> rank(Sql.of("(1 - {})", distance), Column.Role.SCORE);
      case 1 -> rank(Sql.of("LEAST({}, 3)", distance), Column.Role.DISTANCE);
      default -> rank(distance, Column.Role.DISTANCE);
    };
  }

  private static Column rank(Sql sql, Column.Role role) {
    return new Column(sql, Type.DOUBLE, "", role);
  }
}
