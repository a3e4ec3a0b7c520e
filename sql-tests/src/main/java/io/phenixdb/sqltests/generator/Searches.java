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

      ranks.add(rank(score.inPostgres(null), Column.Role.SCORE));
    }
    return ranks;
  }

  /** The distance between the vectors of two joined tables, if they have any. */
  List<Column> between(List<Column> left, List<Column> right) {
    return vectors(left).isEmpty() || vectors(right).isEmpty()
        ? List.of()
        : List.of(
            rank(
                Sql.of("({} <-> {})", draw.of(vectors(left)), withAnyType(draw.of(vectors(right)))),
                Column.Role.DISTANCE));
  }

  /** A vector, whose type sometimes has no dimension. */
  private Sql withAnyType(String vector) {
    return Sql.of(draw.chance(25) ? "CAST({} AS VECTOR)" : "{}", vector);
  }

  /** The vector columns of the tables whose primary keys are among some columns. */
  List<String> vectors(List<Column> columns) {
    List<String> vectors = new ArrayList<>();
    for (Table table : grammar.schema().tables) {
      for (Column column : columns) {
        if (table.has(Table.Trait.VECTORS)
            && column.role() == Column.Role.KEY
            && column.link().equals(table.name() + ".id")
            && column.sql() instanceof Sql.Text name
            && name.template().matches("x\\d+\\.id")) {
          vectors.add(name.template().replace(".id", ".e"));
        }
      }
    }
    return vectors;
  }

  private Column distance(Table table, String alias, Scope scope) {
    String value = vector(draw);
    String operator = draw.of("<->", "<->", "<->", "<#>");
    Sql distance =
        draw.chance(12)
            ? Sql.of("(CAST({}.e AS HALFVEC(2)) <-> '{}')", alias, value)
            : Sql.of("({}.e {} {})", alias, operator, query(value, table, scope));
    return switch (draw.number(0, 6)) {
      case 0 -> rank(Sql.of("(1 - {})", distance), Column.Role.SCORE);
      case 1 -> rank(Sql.of("LEAST({}, 3)", distance), Column.Role.DISTANCE);
      default -> rank(distance, Column.Role.DISTANCE);
    };
  }

  private Sql query(String value, Table table, Scope scope) {
    Sql constant =
        new Sql.Literal(
            "'" + value + "'",
            draw.of("?", "CAST(? AS VECTOR(2))", "CAST(? AS VECTOR)", "CAST(? AS VECTOR)"),
            value);
    List<String> outer = vectors(scope.outer());
    if (!outer.isEmpty() && draw.chance(80)) {
      return Sql.of(draw.of(outer)).or(constant);
    }
    if (draw.chance(scope.outer().isEmpty() ? 85 : 50)) {
      return constant;
    }
    Sql key = grammar.values().leaf(Type.INT, scope);
    return (draw.chance(50)
            ? Sql.of(
                "(SELECT {} FROM {} AS q WHERE q.id = {})", withAnyType("q.e"), table.name(), key)
            : Sql.of("CAST(ARRAY[COALESCE({}, 0), 1] AS VECTOR(2))", key))
        .or(constant);
  }

  private static Column rank(Sql sql, Column.Role role) {
    return new Column(sql, Type.DOUBLE, "", role);
  }
}
