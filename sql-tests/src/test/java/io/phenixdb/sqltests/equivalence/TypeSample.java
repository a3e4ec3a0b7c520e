package io.phenixdb.sqltests.equivalence;

import java.time.DateTimeException;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A column type with values that are likely to be mishandled.
 *
 * @param sql the type's name
 * @param edges the texts of negative, extreme, empty, very wide and equal values
 * @param ordinary makes the text of a random value
 * @param java the object that a program binds for a text; null if it binds the text
 */
record TypeSample(
    String sql,
    String collation,
    List<String> edges,
    Function<Random, String> ordinary,
    Function<String, @Nullable Object> java) {
  /** A sample whose edge values are separated by semicolons. */
  static TypeSample of(String sql, String edges, Function<Random, String> ordinary) {
    return new TypeSample(sql, "", List.of(edges.split(";", -1)), ordinary, _ -> null);
  }

  /** The same, bound as objects where a parser accepts the text. */
  TypeSample bound(Function<String, @Nullable Object> parser) {
    return new TypeSample(
        sql,
        collation,
        edges,
        ordinary,
        text -> {
          try {
            return parser.apply(text);
          } catch (DateTimeException | IllegalArgumentException e) {
            return null;
          }
        });
  }

  TypeSample collated(String name) {
    return new TypeSample(sql, " COLLATE " + name, edges, ordinary, java);
  }

  /** An array of this type. */
  TypeSample array() {
    return of(
        sql + "[]",
        "{};{NULL}",
        random ->
            Stream.generate(() -> value(random))
                .limit(1 + random.nextInt(3))
                .map(text -> '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"')
                .collect(Collectors.joining(",", "{", "}")));
  }

  /** An edge value or an ordinary one. */
  String value(Random random) {
    return random.nextBoolean() ? edges.get(random.nextInt(edges.size())) : ordinary.apply(random);
  }

  boolean isApproximate() {
    return sql.equals("REAL") || sql.equals("DOUBLE PRECISION");
  }

  boolean isNumber() {
    return java.apply("1") instanceof Number;
  }

  @Override
  public String toString() {
    return sql + collation;
  }
}
