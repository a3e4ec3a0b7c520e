package io.phenixdb.sqltests.released;

import static io.phenixdb.sqltests.released.ReleasedDataTest.answer;
import static io.phenixdb.sqltests.released.ReleasedDataTest.unzipped;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What release fa9bea57 stored by the statements of {@code released/text-analysis-fa9bea57.sql}.
 * Its index gives the answers of that release until the database is opened for writing.
 */
@Tag("long")
@Tag("required")
class ReleasedTextIndexTest {
  private static final List<String> QUERIES =
      List.of("'table'", "'office'", "'runnign' WITH TYPOS", "'max_ret*' IN BOOLEAN MODE");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"database", "lost", "restored"})
  void anIndexIsRebuiltOnce(String kind) throws Exception {
    String url = "jdbc:phenix:" + directory(kind);
    try (Connection connection = DriverManager.getConnection(url + ";readOnly=true");
        Statement statement = connection.createStatement()) {
      check(statement, List.of("1 2", "", "", ""));
      assertEquals(
          "0.7222843035124242",
          answer(statement, "SELECT MATCH (body) AGAINST ('chair') FROM page WHERE id = 1"));
    }
    for (int opening = 0; opening < 2; opening++) {
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        check(statement, List.of("1 2", "2", "3", "3"));
      }
    }
  }

  private Path directory(String kind) throws IOException {
    Path database = unzipped("text-analysis-fa9bea57.zip", folder).resolve("database");
    if (kind.equals("lost")) {
      try (Stream<Path> files = Files.walk(database.resolve("indexes"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          Files.delete(file);
        }
      }
    } else if (kind.equals("restored")) {
      database = folder.resolve(kind);
      BackupRestore.restore(
          Encryption.none(new LocalDisk()),
          new BackupRestore.Request(folder.resolve("backup"), database, List.of(), null),
          (_, _) -> {});
    }
    return database;
  }

  private static void check(Statement statement, List<String> expected) throws SQLException {
    for (int i = 0; i < QUERIES.size(); i++) {
      String sql = "SELECT id FROM page WHERE MATCH (body) AGAINST (%s) ORDER BY id";
      assertEquals(
          expected.get(i), answer(statement, sql.formatted(QUERIES.get(i))), QUERIES.get(i));
    }
    // The old index has the tags, which to_tsvector skips.
    String lexemes = "SELECT id FROM page WHERE to_tsvector(body) @@ websearch_to_tsquery('%s')";
    assertEquals("2", answer(statement, lexemes.formatted("table")));
    assertEquals("1", answer(statement, lexemes.formatted("\"old chair\" -table")));
    assertTrue(answer(statement, "EXPLAIN " + lexemes.formatted("table")).contains("TextSearch"));
    statement.execute("CHECK DATABASE");
  }
}
