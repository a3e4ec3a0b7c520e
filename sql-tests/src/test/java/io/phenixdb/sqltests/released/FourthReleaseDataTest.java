package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What release fa9bea57 stored by the statements of {@code released/fa9bea57.sql}. Its directories
 * were copied after the last one, while they were open.
 */
@Tag("long")
@Tag("required")
class FourthReleaseDataTest {
  private static final String ANSWERS =
      """
      SELECT index_name, state FROM sys.vector_indexes ORDER BY 1 => by_hnsw|ready by_rpi|ready
      SELECT id FROM embedding ORDER BY e <-> '[50,50,50]' LIMIT 1 => 5000
      SELECT id FROM embedding ORDER BY e <-> '[64,47,39]' LIMIT 1 => 100
      SELECT id FROM embedding ORDER BY e <=> '[64,47,39]' LIMIT 1 => 100
      SELECT COUNT(*) FROM (SELECT id FROM embedding ORDER BY e <-> '[37,53,72]' LIMIT 3) WHERE id = 1 => 0
      SELECT free, CAST(doc AS TEXT), spot, area FROM sample => {[1,3),[5,9)}|<a>b</a>|(1,2)|((0,0),(0,4),(4,0))
      SELECT lsn, (label).word FROM sample WHERE path <@ 'top' AND booked && '[4,6)' => 16/B374D848|new
      SELECT id, ticket, banded FROM stock ORDER BY id => 1|100|-1 2|101|2
      SELECT band FROM bands ORDER BY id => -1 2
      SELECT half FROM halves => 3.5
      SELECT rolname FROM pg_type JOIN pg_roles r ON r.oid = typowner WHERE typname = 'amount' => ann
      SELECT tgenabled FROM pg_trigger WHERE tgname = 'unchanged' => A
      SELECT COUNT(*) FROM event_early => 99
      SELECT rtrim(region), airports, rtrim(first_code) FROM regions ORDER BY 1 => alps|2|GRZ europe|2|EDDF
      SELECT rtrim(region) FROM kept_regions ORDER BY 1 => alps europe
      SELECT id FROM gate JOIN airport ON airport = code WHERE region = 'alps' => 1
      SELECT rtrim(c) FROM GRAPH_TABLE (routes MATCH (a WHERE a.code = 'EDDF')-[]->(b) COLUMNS (b.code AS c)) => LOWW
      SELECT rtrim(c) FROM GRAPH_TABLE (routes MATCH (a WHERE a.code = 'EDDF')-[]->{1,3}(b) COLUMNS (b.code AS c)) ORDER BY 1 => GRZ INN LOWW
      SHOW exact_search => off
      """;
  private static final String IN_BACKUP =
      """
      SELECT SUM(n) FROM event => 300000903
      SELECT CAST(price AS NUMERIC) FROM sample => 12.50
      """;
  private static final String AFTER_BACKUP =
      """
      SELECT SUM(n) FROM event => 300001053.0
      SELECT CAST(price AS NUMERIC) FROM sample => 13.00
      SELECT COUNT(DISTINCT id), MIN(length(filler)) FROM bulk => 10000|1000
      """;
  private static final Map<String, String> VIOLATIONS =
      Map.of(
          "INSERT INTO stock (id, n) VALUES (3, 0)", "23514",
          "INSERT INTO stock (id, n) VALUES (3, 1000)", "23514",
          "INSERT INTO airport VALUES ('GRZ ', 'alps')", "23505",
          "INSERT INTO gate VALUES (3, 'SZG')", "23503",
          "DELETE FROM airport WHERE code = 'GRZ'", "23503");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"plain", "sharded"})
  void aDirectoryOpensWithItsLastCommit(String kind) throws Exception {
    use(unzipped(kind + "-fa9bea57.zip", folder).resolve("database"), ANSWERS + AFTER_BACKUP);
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "sharded"})
  void aBackupIsRestored(String kind) throws Exception {
    use(restored(unzipped(kind + "-fa9bea57.zip", folder)), ANSWERS + IN_BACKUP);
  }

  /** Restores the backup in a folder, and returns the new directory. */
  static Path restored(Path all) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix:" + all.resolve("empty"));
        Statement statement = connection.createStatement()) {
      statement.execute(
          "RESTORE DATABASE FROM '%s' TO '%s'"
              .formatted(all.resolve("backup"), all.resolve("restored")));
    }
    return all.resolve("restored");
  }

  /** Checks lines of the form {@code query => answer}. */
  static void assertAnswers(Statement statement, String answers) {
    assertAll(
        answers
            .lines()
            .map(line -> line.split(" => "))
            .map(parts -> () -> assertEquals(parts[1], answer(statement, parts[0]), parts[0])));
  }

  @Test
  void itsShardsMoveIntoOneGroup() throws Exception {
    use(
        ReleasedDataTest.regrouped(unzipped("sharded-fa9bea57.zip", folder).resolve("database")),
        ANSWERS + AFTER_BACKUP);
  }

  /** The answers stay the same once new files have replaced the old ones. */
  private static void use(Path directory, String answers) throws SQLException {
    for (int opening = 0; opening < 2; opening++) {
      try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory);
          Statement statement = connection.createStatement()) {
        assertAnswers(statement, answers);
        VIOLATIONS.forEach((sql, state) ->
            assertEquals(
                state,
                assertThrows(SQLException.class, () -> statement.execute(sql), sql).getSQLState(),
                sql));
        assertEquals("", answer(statement, "CHECK DATABASE"));
        statement.execute("REFRESH MATERIALIZED VIEW kept_regions");
        statement.execute("ALTER TABLE sample SET TIER COLD");
        statement.execute("CHECKPOINT");
      }
    }
  }
}
