package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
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
 * What release 7e9813f1 stored by the statements of {@code released/7e9813f1.sql}, which include
 * those of {@link SecondReleaseDataTest}. It was killed after the last one.
 */
@Tag("long")
@Tag("required")
class ThirdReleaseDataTest {
  private static final String ANSWERS =
      """
      SELECT COUNT(*) FROM account WHERE balance < 100 => 23
      SELECT COUNT(*) FROM account WHERE balance > -10 => 41
      SELECT id FROM account WHERE balance = -50 => 18
      SELECT COUNT(*) FROM account WHERE total < 100 => 20
      SELECT COUNT(*) FROM account WHERE total > -10 => 41
      SELECT MIN(balance), MAX(balance) FROM account => -475.0000|1000.0000
      SELECT login FROM person WHERE login = 'ANN' => Ann
      SELECT login FROM person WHERE mail = 'BOB@example.org' => bob
      SELECT login FROM person WHERE surname < 'c' ORDER BY login => bob Cy
      SELECT surname FROM surnames ORDER BY surname => Ärger bauer Zander
      SELECT surname FROM post JOIN person ON author = login ORDER BY id => Zander Ärger
      SELECT id, (r.at).town, booked, net, twice FROM room r => 1|Graz|[1,5)|192.0.2.1/24|-3.0
      SELECT id FROM note => 1
      SHOW exact_search => nested
      SELECT code FROM country ORDER BY code => AT NZ
      """;
  private static final Map<String, String> VIOLATIONS =
      Map.of(
          "INSERT INTO person (login) VALUES ('ANN')", "23505",
          "INSERT INTO person (login, mail) VALUES ('di', 'CY@example.org')", "23505",
          "INSERT INTO person (login, surname) VALUES ('di', 'Ärger')", "23505",
          "INSERT INTO post VALUES (3, 'nobody')", "23503",
          "DELETE FROM person WHERE login = 'ann'", "23503",
          "INSERT INTO room (booked) VALUES ('[4,6)')", "23P01");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"plain", "sharded"})
  void aDirectoryOpensWithItsLastCommit(String kind) throws Exception {
    use(unzipped(kind + "-7e9813f1.zip", folder).resolve("database"), 1, "11 12");
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "sharded"})
  void aBackupIsRestored(String kind) throws Exception {
    Path all = unzipped(kind + "-7e9813f1.zip", folder);
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix:" + all.resolve("empty"));
        Statement statement = connection.createStatement()) {
      statement.execute(
          "RESTORE DATABASE FROM '%s' TO '%s'"
              .formatted(all.resolve("backup"), all.resolve("restored")));
    }
    use(all.resolve("restored"), 0, "1 2");
  }

  @Test
  void itsShardsMoveIntoOneGroup() throws Exception {
    use(
        ReleasedDataTest.regrouped(unzipped("sharded-7e9813f1.zip", folder).resolve("database")),
        1,
        "11 12");
  }

  private static void use(Path directory, int laterSales, String posts) throws Exception {
    String url = "jdbc:phenix:" + directory;
    check(url, posts);
    SecondReleaseDataTest.use(url, SecondReleaseDataTest.SALES_IN_BACKUP + laterSales);
    check(url, posts);
  }

  private static void check(String url, String posts) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      for (String line : ANSWERS.lines().toList()) {
        String[] parts = line.split(" => ");
        assertEquals(parts[1], answer(statement, parts[0]), parts[0]);
      }
      assertEquals(posts, answer(statement, "SELECT id FROM post ORDER BY id"));
      VIOLATIONS.forEach((sql, state) ->
          assertEquals(
              state,
              assertThrows(SQLException.class, () -> statement.execute(sql), sql).getSQLState(),
              sql));
      statement.execute("UPDATE person SET mail = mail");
      statement.execute("ALTER TABLE account SET TIER WARM");
    }
  }
}
