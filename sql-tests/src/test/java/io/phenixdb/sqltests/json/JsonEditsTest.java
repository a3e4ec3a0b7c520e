package io.phenixdb.sqltests.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.tests.script.Databases;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL judges the texts, the edits and the order of random JSONB values. */
@Tag("long")
class JsonEditsTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final int SCALE = Integer.getInteger("phenix.test.scale", 1);
  private static final List<String> STRINGS =
      List.of("a", "a", "a", "b", "b", "aa", "", "0", "é", "\\u0061", "\\\"]", "}, ");
  private static final List<String> WORDS =
      List.of("null", "true", "false", "0", "-0", "-0.5", "1", "1.0", "1e1", "10", "9");
  private static final List<String> STEPS =
      List.of("a", "a", "b", "aa", "é", "\"]", "0", "1", "-1", "5", "-5");

  private final SplittableRandom random = new SplittableRandom(SEED);

  private String any(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }

  private String value(int depth) {
    int kind = random.nextInt(depth == 0 ? 2 : 7);
    if (kind < 2) {
      return kind == 0 ? any(WORDS) : '"' + any(STRINGS) + '"';
    }
    String comma = any(List.of(", ", ",", "\n,  "));
    StringJoiner items =
        kind < 4 ? new StringJoiner(comma, "[", " ]") : new StringJoiner(comma, "{ ", "}");
    for (int size = random.nextInt(4); size > 0; size--) {
      String name = '"' + any(STRINGS) + any(List.of("\": ", "\":", "\" : "));
      items.add((kind < 4 ? "" : name) + value(depth - 1));
    }
    return items.toString();
  }

  private String path() {
    return Stream.generate(() -> "'" + any(STEPS) + "'")
        .limit(random.nextInt(1, 4))
        .collect(Collectors.joining(",", "ARRAY[", "]"));
  }

  private String edit() {
    String json = "'" + value(3) + "'::jsonb";
    String other = "'" + value(2) + "'::jsonb";
    return switch (random.nextInt(10)) {
      case 0, 1 -> "jsonb_set(%s, %s, %s, %s)".formatted(json, path(), other, random.nextBoolean());
      case 2 -> "jsonb_insert(%s, %s, %s, %s)".formatted(json, path(), other, random.nextBoolean());
      case 3 -> json + " || " + other;
      case 4 -> json + " #- " + path();
      case 5 -> json + " - " + any(List.of("'a'", "'\"]'", "0", "-1", path()));
      case 6 -> "jsonb_strip_nulls(%s, %s)".formatted(json, random.nextBoolean());
      case 7 -> "(%s)['%s']".formatted(json, any(STEPS));
      case 8 -> "jsonb_set_lax(%s, %s, NULL, true, 'delete_key')".formatted(json, path());
      default -> "jsonb_path_query_array(%s, '$.a.b')".formatted(json);
    };
  }

  @Test
  void editsAndTheOrderAreThoseOfPostgres() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    try (TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow());
        Connection postgres = DriverManager.getConnection(server.createDatabase("edits"));
        Databases database = Databases.open(Databases.Way.EMBEDDED, "edits");
        Connection engine = database.connect()) {
      List<String> queries = new ArrayList<>();
      queries.add(
          IntStream.range(0, 600)
              .mapToObj(id -> "(%d, '%s'::jsonb)".formatted(id, value(id % 4)))
              .collect(
                  Collectors.joining(
                      ",",
                      "SELECT id, dense_rank() OVER (ORDER BY v), v FROM (VALUES ",
                      ") AS t (id, v)")));
      Stream.generate(() -> "SELECT " + edit()).limit(800L * SCALE).forEach(queries::add);
      List<String> differences = new ArrayList<>();
      for (String query : queries) {
        List<String> expected = outcome(postgres, query);
        List<String> actual = outcome(engine, query);
        if (!expected.equals(actual)) {
          differences.add(query + " gives " + actual + " instead of " + expected);
        }
      }
      assertEquals(List.of(), differences, "seed " + SEED);
    }
  }

  private static List<String> outcome(Connection connection, String query) {
    try {
      return PathColumnsTest.rows(connection, query);
    } catch (SQLException e) {
      return List.of("SQLSTATE " + e.getSQLState());
    }
  }
}
