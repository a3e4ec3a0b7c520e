package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Searches over several full-text indexes. The oracle combines, filters and sorts in Java what a
 * scan computes from the texts of each field.
 */
@Tag("long")
class TextFieldsTest {
  private static final List<String> FIELDS = List.of("title", "body", "tags");
  private static final double[] WEIGHTS = {3, 1, 0.1, 1 / 3.0, 2.7, 1e-7, 1, 2, 0, -1};

  private static final List<Condition> CONDITIONS =
      List.of(
          new Condition("TRUE", _ -> true),
          new Condition("{0} OR {1} OR {2}", row -> row.has(0) || row.has(1) || row.has(2)),
          new Condition("{0} AND {1}", row -> row.has(0) && row.has(1)),
          new Condition("{2}", row -> row.has(2)),
          new Condition(
              "({0} OR {2}) AND d.kind = 3", row -> (row.has(0) || row.has(2)) && row.kind == 3),
          new Condition("{0} OR d.kind = 5", row -> row.has(0) || row.kind == 5),
          new Condition(
              "{2} OR ({0} AND d.kind < 9)", row -> row.has(2) || (row.has(0) && row.kind < 9)),
          new Condition("{0} AND NOT {1}", row -> row.has(0) && !row.has(1)),
          new Condition("{2} OR {0} > 3", row -> row.has(2) || row.scores.getFirst() > 3),
          new Condition(
              "({0} OR {1}) AND d.kind IN (SELECT id FROM kind WHERE wanted)",
              row -> (row.has(0) || row.has(1)) && row.kind % 4 == 0));

  @TempDir private Path folder;
  private final Random random = new Random(Long.getLong("phenix.test.seed", 1));

  private record Row(int id, int kind, List<Double> scores) {
    boolean has(int field) {
      return scores.get(field) > 0;
    }
  }

  private record Condition(String sql, Predicate<Row> test) {}

  private record Hit(int id, double score) {}

  @Test
  void searchesEqualScansInSegmentsBuffersAndOwnRows() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      create(connection, "");
      // The indexes are frozen at different rows, and merges leave gaps in their row ids.
      insert(connection, 1, 5_000);
      Sql.execute(connection, "CREATE FULLTEXT INDEX ON doc (tags);\nCHECKPOINT");
      for (int first = 5_001; first < 6_000; first += 100) {
        insert(connection, first, first + 99);
        Sql.execute(connection, "CHECKPOINT");
      }
      check(connection, 2);
      Sql.execute(
          connection,
          """
          DELETE FROM doc WHERE id % 3 = 0 OR id BETWEEN 2000 AND 2500;
          UPDATE doc SET kind = kind + 1 WHERE id % 7 = 0;
          VACUUM doc;
          CHECKPOINT;
          ANALYZE\
          """);
      insert(connection, 6_001, 6_200);
      connection.setAutoCommit(false);
      Sql.execute(connection, "UPDATE doc SET kind = kind + 1 WHERE id % 101 = 0");
      check(connection, 3);
      connection.rollback();
    }
  }

  @Test
  void searchesEqualScansOnShards() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      Sql.execute(connection, "ALTER DATABASE ADD SHARDS 2");
      create(connection, " DISTRIBUTED BY (id)");
      Sql.execute(connection, "CREATE FULLTEXT INDEX ON doc (tags)");
      insert(connection, 1, 900);
      check(connection, 1);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " DISTRIBUTED BY (id)"})
  void pagesNeitherRepeatNorSkipRowsAmongTies(String distribution) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      if (!distribution.isEmpty()) {
        Sql.execute(connection, "ALTER DATABASE ADD SHARDS 3");
      }
      create(connection, distribution);
      Sql.execute(
          connection,
          """
          INSERT INTO doc SELECT g, g % 40, 'w' || g % 3, repeat('w1 ', g % 2 + 1), NULL FROM generate_series(1, 600) g;
          CHECKPOINT;
          UPDATE doc SET kind = kind + 1 WHERE id % 5 < 1\
          """);
      String title = "MATCH (d.title) AGAINST ('w1')";
      for (String score : List.of(title, "2 * " + title + " + MATCH (d.body) AGAINST ('w1')")) {
        for (String from : List.of("doc d", "doc d JOIN kind k ON k.id = d.kind")) {
          String search = "SELECT d.id, %s AS score FROM %s WHERE d.id > 0".formatted(score, from);
          checkOffsets(connection, search + " ORDER BY score DESC");
          checkOffsets(connection, search + " ORDER BY score DESC, d.id");
          checkKeys(connection, search, score);
        }
      }
    }
  }

  private static void checkOffsets(Connection connection, String search) throws SQLException {
    List<Hit> pages = new ArrayList<>();
    for (int offset = 0; offset < 240; offset += 20) {
      pages.addAll(hits(connection, search + " LIMIT 20 OFFSET ?", List.of(offset)));
    }
    assertEquals(hits(connection, search + " LIMIT 240", List.of()), pages, search);
  }

  private static void checkKeys(Connection connection, String search, String score)
      throws SQLException {
    String order = " ORDER BY score DESC, d.id LIMIT ";
    String after = " AND (%1$s < ? OR (%1$s = ? AND d.id > ?))".formatted(score);
    List<Hit> pages = hits(connection, search + order + 20, List.of());
    while (pages.size() < 240) {
      Hit last = pages.getLast();
      List<Hit> page =
          hits(connection, search + after + order + 20, List.of(last.score, last.score, last.id));
      assertEquals(20, page.size(), search);
      pages.addAll(page);
    }
    assertEquals(hits(connection, search + order + 240, List.of()), pages, search);
  }

  private static void create(Connection connection, String distribution) throws SQLException {
    Sql.execute(
        connection,
        """
        CREATE TABLE kind (id INT PRIMARY KEY, wanted BOOLEAN);
        INSERT INTO kind SELECT g, g % 4 = 0 FROM generate_series(0, 50) g;
        CREATE TABLE doc (id INT PRIMARY KEY, kind INT, title TEXT, body TEXT, tags TEXT){};
        CREATE INDEX ON doc (kind);
        CREATE FULLTEXT INDEX ON doc (title);
        CREATE FULLTEXT INDEX ON doc (body)\
        """
            .replace("{}", distribution));
  }

  private void insert(Connection connection, int first, int last) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO doc VALUES (?, ?, ?, ?, ?)")) {
      for (int id = first; id <= last; id++) {
        insert.setInt(1, id);
        insert.setInt(2, random.nextInt(40));
        insert.setString(3, words(3));
        insert.setString(4, words(9));
        insert.setString(5, random.nextBoolean() ? null : words(2));
        insert.addBatch();
      }
      insert.executeBatch();
    }
  }

  private String words(int most) {
    return IntStream.rangeClosed(0, random.nextInt(most))
        .mapToObj(_ -> "w" + (int) Math.pow(300, random.nextDouble()))
        .collect(Collectors.joining(" "));
  }

  private void check(Connection connection, int queries) throws SQLException {
    for (int i = 0; i < queries; i++) {
      String query = words(4) + (i == 2 ? " -w2" : " w7");
      String mode = i == 2 ? " IN BOOLEAN MODE" : "";
      List<String> matches =
          FIELDS.stream().map(name -> "MATCH (d.%s) AGAINST (?%s)".formatted(name, mode)).toList();
      List<Row> rows = scan(connection, matches, query);
      for (int next = 0; next < CONDITIONS.size(); ) {
        try {
          check(connection, rows, CONDITIONS.get(next), matches, query);
          next++;
        } catch (AssertionError e) {
          // A merge in the background changes the statistics, and with them all scores.
          List<Row> again = scan(connection, matches, query);
          if (again.equals(rows)) {
            throw e;
          }
          rows = again;
        }
      }
    }
  }

  private void check(
      Connection connection,
      List<Row> rows,
      Condition condition,
      List<String> matches,
      String query)
      throws SQLException {
    double first = WEIGHTS[random.nextInt(WEIGHTS.length)];
    double second = WEIGHTS[random.nextInt(WEIGHTS.length - 2)];
    List<Hit> expected =
        rows.stream()
            .filter(condition.test)
            .map(row ->
                new Hit(
                    row.id,
                    first * row.scores.get(0)
                        + (row.scores.get(1) / 3 + row.scores.get(2) * second)))
            .sorted(Comparator.comparingDouble((Hit hit) -> -hit.score).thenComparing(Hit::id))
            .toList();
    String sql =
        "SELECT d.id, ? * {0} + ({1} / 3 + {2} * ?) AS score FROM doc d WHERE " + condition.sql;
    List<Object> values = new ArrayList<>(List.of(first, query, query, query, second));
    condition.sql.chars().filter(sign -> sign == '{').forEach(_ -> values.add(query));
    for (int field = 0; field < matches.size(); field++) {
      sql = sql.replace("{" + field + "}", matches.get(field));
    }
    String message = sql + " with " + values;
    int limit = 1 + random.nextInt(random.nextBoolean() ? 10 : 300);
    List<Hit> best = expected.subList(0, Math.min(limit, expected.size()));
    assertEquals(
        best, hits(connection, sql + " ORDER BY score DESC, d.id LIMIT " + limit, values), message);
    List<Hit> anyTies = hits(connection, sql + " ORDER BY score DESC LIMIT " + limit, values);
    assertEquals(
        best.stream().map(Hit::score).toList(), anyTies.stream().map(Hit::score).toList(), message);
    assertTrue(Set.copyOf(expected).containsAll(anyTies), message);
    if (condition.sql.contains("{")) {
      assertEquals(expected, hits(connection, sql + " ORDER BY score DESC, d.id", values), message);
    }
  }

  private static List<Row> scan(Connection connection, List<String> matches, String query)
      throws SQLException {
    List<Row> rows = new ArrayList<>();
    try (PreparedStatement scan =
        connection.prepareStatement(
            "SELECT id, kind, " + String.join(", ", matches) + " FROM doc d ORDER BY id")) {
      for (int i = 1; i <= matches.size(); i++) {
        scan.setString(i, query);
      }
      try (ResultSet row = scan.executeQuery()) {
        while (row.next()) {
          rows.add(
              new Row(
                  row.getInt(1),
                  row.getInt(2),
                  List.of(row.getDouble(3), row.getDouble(4), row.getDouble(5))));
        }
      }
    }
    return rows;
  }

  private static List<Hit> hits(Connection connection, String sql, List<Object> values)
      throws SQLException {
    List<Hit> hits = new ArrayList<>();
    try (PreparedStatement search = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.size(); i++) {
        search.setObject(i + 1, values.get(i));
      }
      try (ResultSet row = search.executeQuery()) {
        while (row.next()) {
          hits.add(new Hit(row.getInt(1), row.getDouble(2)));
        }
      }
    }
    return hits;
  }
}
