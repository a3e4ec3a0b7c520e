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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Approximate searches whose filters and joins pass all, some, few and no rows in turn. */
@Tag("long")
class SearchStrategiesTest {
  private static final List<String> SOURCES =
      List.of(
          "chunk c WHERE c.bucket = ?",
          "chunk c WHERE c.bucket = ? AND c.id % 3 = 0",
          "chunk c WHERE c.bucket = ? AND c.id % 301 = 0",
          "chunk c WHERE c.bucket IN (?, 11)",
          "chunk c WHERE c.bucket > ?",
          "chunk c WHERE (c.meta->>'k')::int = ? AND c.id % 2 = 0",
          "chunk c JOIN doc d ON d.id = c.doc WHERE d.bucket = ?",
          "chunk c JOIN doc d ON d.id = c.doc AND c.id % 5 < d.id % 3 WHERE d.bucket = ? AND c.id % 2 = 0",
          "chunk c JOIN doc d ON d.id = c.doc WHERE d.id % 9 = 0 AND c.bucket = ?",
          "chunk c WHERE c.doc IN (SELECT id FROM doc WHERE bucket = ?) AND c.id % 97 = 0",
          "chunk c WHERE NOT EXISTS (SELECT 1 FROM doc d WHERE d.id = c.doc AND d.bucket <> ?)");

  /** Bucket n has one row in 2^(n + 1). */
  private static final int[] BUCKETS = {3, 0, 9, 4, 40, 1, 6, 3, 2};

  @TempDir private Path folder;

  @Test
  void allRowsPassAndNearlyAllAreTheBest() throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + folder)) {
      Sql.execute(
          connection,
          """
          CREATE TABLE doc (id INT PRIMARY KEY, bucket INT);
          INSERT INTO doc SELECT n, 13 - floor(log(2, 1.5 + n * 77 % 16383)) FROM generate_series(0, 16382) AS g(n);
          CREATE TABLE chunk (id INT PRIMARY KEY, doc INT, bucket INT, meta JSONB, body VARCHAR, e VECTOR(3));
          INSERT INTO chunk SELECT n, d.id, d.bucket, jsonb_build_object('k', d.bucket), 'a' || n % 31 || ' b' || n % 97 || repeat(' pad', n % 7),
            CAST(ARRAY[sin(n), sin(n * 1.7), sin(n * 0.31)] AS VECTOR(3)) FROM generate_series(0, 60000) AS g(n) JOIN doc d ON d.id = n / 4;
          CREATE INDEX ON chunk (doc);
          CREATE INDEX ON chunk (bucket);
          CREATE FULLTEXT INDEX ON chunk (body);
          CREATE VECTOR INDEX chunk_e ON chunk (e) DISTANCE EUCLIDEAN WITH TARGET ACCURACY 99;
          CHECKPOINT;
          ANALYZE;
          UPDATE chunk SET bucket = bucket + 1, doc = doc + 1 WHERE id % 7 = 0;
          DELETE FROM chunk WHERE id % 11 = 0\
          """);
      check(connection);
      connection.setAutoCommit(false);
      Sql.execute(
          connection, "UPDATE chunk SET bucket = bucket + 1, doc = doc + 1 WHERE id % 53 = 0");
      check(connection);
      connection.rollback();
    }
  }

  private static void check(Connection connection) throws SQLException {
    for (String source : SOURCES) {
      check(connection, "SELECT c.e <-> '[0.1,0.2,0.3]' AS r FROM " + source + " ORDER BY r");
      check(
          connection,
          "SELECT %1$s AS r FROM %2$s AND %1$s ORDER BY r DESC"
              .formatted("MATCH (c.body) AGAINST ('a3 b5')", source));
    }
  }

  private static void check(Connection connection, String sql) throws SQLException {
    try (PreparedStatement search = connection.prepareStatement(sql + " LIMIT 10");
        PreparedStatement sort = connection.prepareStatement(sql)) {
      for (int bucket : BUCKETS) {
        List<Float> all = firstRanks(sort, bucket);
        List<Float> found = firstRanks(search, bucket);
        String message = sql + " with " + bucket + ": " + found + " of " + all;
        assertEquals(Math.min(10, all.size()), found.size(), message);
        assertTrue(found.stream().allMatch(all::remove), message);
      }
    }
  }

  /** Twelve, so that a search may miss two. */
  private static List<Float> firstRanks(PreparedStatement select, int bucket) throws SQLException {
    select.setInt(1, bucket);
    List<Float> ranks = new ArrayList<>();
    try (ResultSet rows = select.executeQuery()) {
      while (ranks.size() < 12 && rows.next()) {
        ranks.add(rows.getFloat(1));
      }
    }
    return ranks;
  }
}
