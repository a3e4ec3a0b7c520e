package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * What release 0cf23f79 stored by the statements of {@code released/0cf23f79.sql}. It was killed
 * after the last one. {@code 0cf23f79-answers.tsv} has queries and the answers that it gave.
 */
class SecondReleaseDataTest {
  static final int SALES_IN_BACKUP = 999;

  @TempDir Path folder;

  @Test
  void aDirectoryOpensWithItsLastCommit() throws Exception {
    use(
        "jdbc:phenix:" + unzipped("plain-0cf23f79.zip", folder).resolve("database"),
        SALES_IN_BACKUP + 1);
  }

  @Test
  void anEncryptedDirectoryOpensWithItsLastCommit() throws Exception {
    Path all = unzipped("encrypted-0cf23f79.zip", folder);
    use("jdbc:phenix:" + all.resolve("database") + key(all), SALES_IN_BACKUP + 1);
  }

  @Test
  @Tag("long")
  void aDirectoryGetsAGroupOfShards() throws Exception {
    Path directory = unzipped("plain-0cf23f79.zip", folder).resolve("database");
    use("jdbc:phenix:" + ReleasedDataTest.regrouped(directory, "shop.sale"), SALES_IN_BACKUP + 1);
  }

  @Test
  void aBackupIsRestored() throws Exception {
    restore(unzipped("plain-0cf23f79.zip", folder), "");
  }

  @Test
  void anEncryptedBackupIsRestored() throws Exception {
    Path all = unzipped("encrypted-0cf23f79.zip", folder);
    restore(all, key(all));
  }

  private static String key(Path all) {
    return ";encryptionKey=" + all.resolve("master.key");
  }

  private static void restore(Path all, String key) throws Exception {
    try (Connection connection =
            DriverManager.getConnection("jdbc:phenix:" + all.resolve("database") + key);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "RESTORE DATABASE FROM '%s' TO '%s'"
              .formatted(all.resolve("backup"), all.resolve("restored")));
    }
    use("jdbc:phenix:" + all.resolve("restored") + key, SALES_IN_BACKUP);
  }

  /** The answers stay the same once new files have replaced the old ones. */
  static void use(String url, int sales) throws Exception {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      checkAnswers(statement, sales);
      assertEquals("true", answer(statement, "SELECT nextval('shop.ticket') > 100"));
      statement.execute("UPDATE shop.item SET price = 2 WHERE id = 2");
      assertEquals("2.00", answer(statement, "SELECT price FROM shop.price_log WHERE item = 2"));
      checkPolicy(statement);
      statement.execute("ALTER TABLE shop.item SET TIER COLD");
      statement.execute("CHECKPOINT");
    }
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      checkAnswers(statement, sales);
    }
  }

  private static void checkAnswers(Statement statement, int sales)
      throws IOException, SQLException {
    InputStream answers =
        SecondReleaseDataTest.class.getResourceAsStream("/released/0cf23f79-answers.tsv");
    try (BufferedReader lines =
        new BufferedReader(new InputStreamReader(answers, StandardCharsets.UTF_8))) {
      for (String line : lines.lines().toList()) {
        String[] parts = line.split("\t");
        assertEquals(parts[1], answer(statement, parts[0]), parts[0]);
      }
    }
    assertEquals(String.valueOf(sales), answer(statement, "SELECT COUNT(*) FROM shop.sale"));
    assertEquals("", answer(statement, "CHECK DATABASE"));
  }

  /** That release stored the policy's function without its schema, which is not the table's. */
  private static void checkPolicy(Statement statement) throws SQLException {
    statement.execute("SET ROLE ann");
    statement.execute("CREATE TEMPORARY TABLE member AS SELECT 'ann' AS who, 'south' AS tenant");
    assertEquals(
        "north|150", answer(statement, "SELECT tenant, COUNT(*) FROM shop.item GROUP BY tenant"));
    statement.execute("RESET ROLE");
  }
}
