package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.FourthReleaseDataTest.assertAnswers;
import static io.phenixdb.sqltests.released.FourthReleaseDataTest.restored;
import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What release a6149935 stored by the statements of {@code released/a6149935.sql}. Its directories
 * were copied after the last one, while they were open.
 */
@Tag("long")
@Tag("required")
class FifthReleaseDataTest {
  private static final String ANSWERS =
      """
      SELECT n FROM GRAPH_TABLE (roads MATCH (a WHERE a.id = 2)-[]->{1,3}(b) COLUMNS (b.name AS n)) => Cim
      SELECT id FROM passage WHERE tenant = 1 AND MATCH (body) AGAINST ('cafe') => 1
      SELECT COUNT(*) FROM passage WHERE tenant = 1 AND MATCH (body) AGAINST ('und') => 0
      SELECT id FROM passage WHERE MATCH (code) AGAINST ('header') => 7
      SELECT id FROM passage WHERE tenant = 0 ORDER BY e <-> '[20.9,1]' LIMIT 2 => 20 22
      SELECT id FROM passage ORDER BY s <#> '{5:1}/5' LIMIT 2 => 59 54
      SELECT indexname FROM pg_indexes WHERE indexdef LIKE '%WHERE%' ORDER BY 1 => by_dense by_words
      SELECT rolbypassrls, rolconnlimit FROM pg_roles WHERE rolname = 'ann' => true|5
      SELECT pg_has_role('ann', 'payroll', 'MEMBER'), pg_has_role('ann', 'payroll', 'SET') => true|false
      SELECT has_table_privilege('ann', 'town', 'SELECT'), has_table_privilege('auditor', 'sale', 'SELECT') => false|true
      SELECT CAST(defaclacl AS TEXT) LIKE '%payroll=r/keeper%' FROM pg_default_acl => true
      SELECT COUNT(*) FROM pg_namespace WHERE nspname = 'brief' => 0
      """;
  private static final String TOTALS =
      "SELECT SUM(amount), (SELECT COUNT(*) FROM passage) FROM sale";

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"plain, 0|0", "sharded, 4|2"})
  void aDirectoryOpensWithItsLastCommit(String kind, String shards) throws Exception {
    use(unzipped(kind + "-a6149935.zip", folder).resolve("database"), shards, "5150|59");
  }

  @ParameterizedTest
  @CsvSource({"plain, 0|0", "sharded, 4|2"})
  void aBackupIsRestored(String kind, String shards) throws Exception {
    use(restored(unzipped(kind + "-a6149935.zip", folder)), shards, "5050|60");
  }

  /** The answers stay the same once new files have replaced the old ones. */
  private static void use(Path directory, String shards, String totals) throws SQLException {
    for (int opening = 0; opening < 2; opening++) {
      try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory);
          Statement statement = connection.createStatement()) {
        assertAnswers(statement, ANSWERS);
        assertEquals(totals, answer(statement, TOTALS));
        assertEquals(
            shards,
            answer(
                statement,
                "SELECT COUNT(*), COUNT(DISTINCT shard_group) FROM sys.shards WHERE shard_group > 0"));
        assertEquals("", answer(statement, "CHECK DATABASE"));
        statement.execute("ALTER TABLE passage SET TIER COLD");
        statement.execute("CHECKPOINT");
      }
    }
  }
}
