package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read of the change feed has every commit of its range, or it fails. */
class ChangeFeedGapTest {
  private static final String ON = "ALTER SYSTEM SET change_feed = on";
  private static final String OFF = "ALTER SYSTEM SET change_feed = off";
  private static final String LONG_AGO = ", SINCE => TIMESTAMP '2001-01-01 00:00:00'";

  @TempDir private Path folder;
  private String directory = "db";

  private Connection open() throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder.resolve(directory));
  }

  /** Runs statements in an opening of their own. */
  private void run(String... statements) throws SQLException {
    try (Connection connection = open()) {
      Answers.run(connection, statements);
    }
  }

  private String value(String query) throws SQLException {
    try (Connection connection = open()) {
      return Answers.rows(connection, query).getFirst().replace(" | ", "");
    }
  }

  private String ids(String arguments) throws SQLException {
    return value(
        "SELECT string_agg(id::text, ' ' ORDER BY id) FROM TABLE(CHANGES('t'" + arguments + "))");
  }

  private String afterLast() throws SQLException {
    return ", AFTER => " + value("SELECT max(commit_id) FROM TABLE(CHANGES('t'))");
  }

  private String refusal(String arguments) {
    SQLException refused = assertThrows(SQLException.class, () -> ids(arguments));
    assertEquals("55000", refused.getSQLState());
    return String.valueOf(refused.getMessage());
  }

  private void createTable(boolean sharded) throws SQLException {
    if (sharded) {
      run("ALTER DATABASE ADD SHARDS 1", "CREATE TABLE t (id INT PRIMARY KEY) DISTRIBUTED BY (id)");
    } else {
      run("CREATE TABLE t (id INT PRIMARY KEY)");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReadAcrossTheTimeWithoutAFeedFailsAndNamesWhereToResume(boolean sharded)
      throws SQLException {
    run(ON);
    createTable(sharded);
    run("INSERT INTO t VALUES (1)", OFF);
    run("SELECT * FROM t", ON);
    assertEquals("1", ids(LONG_AGO), "nothing was written while it was off");
    String position = afterLast();

    run(OFF);
    run("INSERT INTO t VALUES (2)", ON);
    run("INSERT INTO t VALUES (3)");
    List.of(position, LONG_AGO, ", CONSUMER => 'new'").forEach(this::refusal);
    assertEquals("3", ids(refusal("").replaceAll("(?s).*(AFTER => [0-9]+).*", ", $1")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMomentBeforeTheFeedBeganIsRefused(boolean sharded) throws SQLException {
    createTable(sharded);
    run("INSERT INTO t VALUES (1)", ON);
    refusal(LONG_AGO);
    run("INSERT INTO t VALUES (2)");
    refusal(LONG_AGO);
    assertEquals("2", ids(""));
  }

  @Test
  void aPositionOfCommitsThatARestoreLeftOutNeverBecomesValid() throws SQLException {
    run(ON);
    createTable(false);
    run("BACKUP DATABASE TO '%s'".formatted(folder.resolve("backup")), "INSERT INTO t VALUES (1)");
    String position = afterLast();
    run(
        "RESTORE DATABASE FROM '%s' TO '%s'"
            .formatted(folder.resolve("backup"), folder.resolve("again")));
    directory = "again";
    run("INSERT INTO t VALUES (2)", "INSERT INTO t VALUES (3)");
    refusal(position);
    refusal(LONG_AGO);
    assertEquals("2 3", ids(""));
  }

  /** Runs the console in a JVM without flags, and returns what it prints. */
  private String withoutFlags(String target, String sql) throws Exception {
    Process program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                "io.phenixdb.server.launch.Main",
                "sql",
                target,
                "-e",
                sql)
            .redirectErrorStream(true)
            .start();
    String printed = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    program.waitFor();
    return printed;
  }

  @Test
  @Tag("long")
  void aJvmThatCannotKeepTheFeedOnlyReads() throws Exception {
    run(ON);
    createTable(false);
    run("INSERT INTO t VALUES (1)");
    String url = "jdbc:phenix:" + folder.resolve(directory);
    String refused = withoutFlags(url, "INSERT INTO t VALUES (2)");
    assertTrue(refused.contains("jvmflags"), refused);
    String read = withoutFlags(url + ";readOnly=true", "SELECT 4710 + count(*) FROM t");
    assertTrue(read.contains("4711"), read);
    run("INSERT INTO t VALUES (3)");
    assertEquals("1 3", ids(""));
  }
}
