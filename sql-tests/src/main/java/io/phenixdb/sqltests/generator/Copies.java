package io.phenixdb.sqltests.generator;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A table that never changes, with copies in a file, in another database and in its change feed.
 * The oracles read the table in the place of each copy.
 */
record Copies(Draw draw, Generator.Surroundings surroundings) {
  private static final List<Type> TYPES = List.of(Type.INT, Type.INT, Type.VARCHAR);
  private static final String COLUMNS = "(c0 INT, c1 INT, c2 VARCHAR(6))";

  /** What the other database must have. */
  static final String SOURCE_TABLE = "CREATE TABLE far " + COLUMNS;

  private String file() {
    return "'" + surroundings.folder().resolve("fixed.csv").toString().replace("'", "''") + "'";
  }

  List<Sql> definitions() {
    Supplier<Sql> row =
        () ->
            Sql.of(
                "({}, {}, {})",
                Type.INT.literal(draw),
                draw.chance(20) ? "NULL" : Type.INT.literal(draw),
                Type.VARCHAR.literal(draw));
    Stream<String> own =
        Stream.of(
            "COPY fixed TO " + file() + " (FORMAT csv, HEADER)",
            "CREATE SERVER source FOREIGN DATA WRAPPER jdbc OPTIONS (url '"
                + surroundings.sourceUrl()
                + "')",
            "CREATE FOREIGN TABLE far " + COLUMNS + " SERVER source",
            "INSERT INTO far SELECT * FROM fixed WHERE NOT EXISTS (SELECT 1 FROM far)");
    Sql table = Sql.of("CREATE TABLE fixed {}", COLUMNS);
    return Scope.concat(
        List.of(
            table,
            Sql.of("INSERT INTO fixed VALUES (1, 1, 'a'), {}", Sql.list(draw.times(3, 9, row)))),
        own.map(sql -> Sql.of(sql).inPostgres(null)).toList());
  }

  Relation any() {
    String copy =
        draw.of(
            "SELECT * FROM far",
            "SELECT * FROM far",
            "SELECT CAST(c0 AS INT), CAST(c1 AS INT), CAST(c2 AS VARCHAR(6)) FROM read_csv("
                + file()
                + ")",
            surroundings.hasChangeFeed()
                ? "SELECT c0, c1, c2 FROM TABLE(CHANGES('fixed'))"
                : "SELECT * FROM fixed");
    return new Relation(Sql.of(copy).meaning(Sql.of("SELECT * FROM fixed")), TYPES);
  }
}
