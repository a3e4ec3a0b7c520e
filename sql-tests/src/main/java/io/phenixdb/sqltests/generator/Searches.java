package io.phenixdb.sqltests.generator;

import java.util.ArrayList;
import java.util.List;

/** Draws the distances, scores and text matches by which a table can be searched. */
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
      ranks.add(rank(score(alias).inPostgres(null), Column.Role.SCORE));
    }
    if (table.has(Table.Trait.DOCUMENTS) && draw.chance(45)) {
      ranks.add(new Column(matches(alias), Type.BOOLEAN, "", Column.Role.MATCH));
    }
    return ranks;
  }

  /** The score of one field, or a weighted sum. */
  private Sql score(String alias) {
    Sql body = match(alias, "body");
    if (draw.chance(50)) {
      return body;
    }
    Sql weight = Sql.of(draw.of("3", "0.3", "2", "0", "-1"));
    return Sql.of("({} * {} + {})", weight, match(alias, "title"), body).or(body);
  }

  private Sql match(String alias, String field) {
    return Sql.of("(MATCH ({}.{}) AGAINST ({}))", alias, field, text(words(draw, 2)));
  }

  /** Conditions with {@code @@} under AND and OR. */
  private Sql matches(String alias) {
    Sql first = lexemes(alias);
    Sql second = lexemes(alias);
    Sql key = Sql.of("{}.id {} {}", alias, draw.of("=", "<"), Integer.toString(draw.number(1, 9)));
    return switch (draw.number(0, 5)) {
      case 0 -> first;
      case 1 -> Sql.of("({} AND {})", first, second).or(first, second);
      case 2 -> Sql.of("({} OR {})", first, key).or(first);
      case 3 -> Sql.of("({} OR ({} AND {}))", first, second, key).or(first, second);
      default -> Sql.of("({} OR {})", first, second).or(first, second);
    };
  }

  private Sql lexemes(String alias) {
    String document =
        draw.of(
            "#.title",
            "#.body",
            "#.body",
            "#.title || ' ' || #.body",
            "coalesce(#.title, '') || ' ' || coalesce(#.body, '')");
    String query = words(draw, 2).replace(" ", draw.of(" & ", " | ", " <-> ", " & !"));
    return Sql.of(
        "(to_tsvector('english', {}) @@ to_tsquery('english', {}))",
        document.replace("#", alias),
        text(draw.of("", "", "", "!") + query + draw.of("", "", ":*")));
  }

  private static Sql text(String value) {
    return new Sql.Literal("'" + value + "'", "?", value);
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
    if (draw.chance(15)) {
      String sparse = "'{%s:%s}/2'".formatted(draw.number(1, 2), draw.of(List.of(-1, 1, 3)));
      return rank(
          Sql.of("(CAST({}.e AS SPARSEVEC(2)) {} {})", alias, draw.of("<->", "<#>", "<+>"), sparse),
          Column.Role.DISTANCE);
    }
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
    if (draw.chance(scope.outer().isEmpty() ? 75 : 50)) {
      return constant;
    }
    if (draw.chance(35)) {
      // Its dimension is known only from the other operand.
      return Sql.of("(SELECT CAST('[' || count(*) % 5 || ',1]' AS VECTOR) FROM {})", table.name())
          .or(constant);
    }
    Sql key = grammar.values().leaf(Type.INT, scope);
    // A view may have a row twice.
    String limit = table.has(Table.Trait.STORED) ? "" : " LIMIT 1";
    return (draw.chance(50)
            ? Sql.of(
                "(SELECT {} FROM {} AS q WHERE q.id = {}{})",
                withAnyType("q.e"),
                table.name(),
                key,
                limit)
            : Sql.of("CAST(ARRAY[COALESCE({}, 0), 1] AS VECTOR(2))", key))
        .or(constant);
  }

  private static Column rank(Sql sql, Column.Role role) {
    return new Column(sql, Type.DOUBLE, "", role);
  }
}
