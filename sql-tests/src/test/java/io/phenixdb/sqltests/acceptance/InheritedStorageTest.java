package io.phenixdb.sqltests.acceptance;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention, tiers and the change feed of a parent include its descendants. */
class InheritedStorageTest {
  private static final String EXPIRE = " SET TIERING ON (at) (HOT, DELETE AFTER INTERVAL '1' DAY)";
  private static final String FREEZE = " ADD TIER POLICY p MOVE TO COLD AFTER INTERVAL '0' SECOND";
  private static final String ALL = "SELECT id FROM event ORDER BY id";
  private static final String COLD = "SELECT id FROM event FOR TIER (COLD) ORDER BY id";

  @TempDir private Path folder;
  private Connection connection;

  @BeforeEach
  void create() throws Exception {
    Files.writeString(folder.resolve("settings.properties"), "change_feed = on");
    connection = DriverManager.getConnection("jdbc:phenix:" + folder);
    run(
        "CREATE TABLE event (id INT, at DATE DEFAULT '2002-02-02')",
        "CREATE TABLE click (at DATE DEFAULT '2002-02-02', k SERIAL PRIMARY KEY, id INT)",
        "ALTER TABLE click INHERIT event",
        "CREATE TABLE tap () INHERITS (click, event)",
        "INSERT INTO click (id) VALUES (1)",
        "INSERT INTO event (id) VALUES (2)",
        "INSERT INTO tap (id) VALUES (3)");
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  private void run(String... statements) throws SQLException {
    Answers.run(connection, statements);
  }

  private String rows(String query) throws SQLException {
    return String.join("", Answers.rows(connection, query)).replace(" | ", " ").strip();
  }

  private void addChildren() throws SQLException {
    run(
        "CREATE TABLE created () INHERITS (event)",
        "INSERT INTO created (id) VALUES (4)",
        "CREATE TABLE joined AS SELECT DATE '2002-02-02' AS at, 5 AS id",
        "ALTER TABLE joined INHERIT event");
  }

  @Test
  void retention() throws SQLException {
    run("ALTER TABLE ONLY event" + EXPIRE, "CHECKPOINT");
    assertEquals("1 3", rows(ALL));
    run("ALTER TABLE event" + EXPIRE);
    addChildren();
    run("INSERT INTO click (id, at) VALUES (6, '9000-01-01')", "CHECKPOINT");
    assertEquals("6", rows(ALL));
    run("ALTER TABLE event SET TIERING NONE", "INSERT INTO tap (id) VALUES (7)", "CHECKPOINT");
    assertEquals("6 7", rows(ALL));
  }

  @Test
  void setTier() throws SQLException {
    run("ALTER TABLE ONLY event SET TIER COLD");
    assertEquals("2", rows(COLD));
    run("ALTER TABLE event SET TIER COLD WHERE event.id > (SELECT MIN(id) FROM event)");
    assertEquals("2 3", rows(COLD));
  }

  @Test
  void policies() throws SQLException {
    run("ALTER TABLE event" + FREEZE + " WHERE event.id > 1");
    addChildren();
    run("CHECKPOINT", "CHECKPOINT");
    assertEquals("2 3 4 5", rows(COLD));
    run("ALTER TABLE click" + FREEZE, "CHECKPOINT");
    assertEquals("1 2 3 4 5", rows(COLD));
    run("ALTER TABLE tap DROP TIER POLICY p", "ALTER TABLE event DROP TIER POLICY p");
    assertEquals(
        "42704",
        assertThrows(SQLException.class, () -> run("EXPLAIN TIER POLICY p")).getSQLState());
  }

  @Test
  void changes() throws SQLException {
    String query = "SELECT change, id FROM TABLE(CHANGES('event'%s))";
    assertEquals("INSERT 2", rows(query.formatted(", CHILDREN => FALSE")));
    assertEquals("INSERT 1 INSERT 2", rows(query.formatted(", MAX_ROWS => 2")));
    run("UPDATE event SET id = 9 WHERE id = 1");
    assertEquals("INSERT 1 INSERT 2 INSERT 3 UPDATE 9", rows(query.formatted("")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aReaderBesideAWriterGetsEachChangeOnce(boolean sharded) throws Exception {
    if (sharded) {
      run("ALTER DATABASE ADD SHARDS 2", "ALTER TABLE tap SET DISTRIBUTED BY (id)");
    }
    FutureTask<Void> writer =
        new FutureTask<>(() -> {
          try (Connection other = DriverManager.getConnection("jdbc:phenix:" + folder)) {
            for (int id = 4; id <= 301; id++) {
              Answers.run(
                  other,
                  "INSERT INTO %s (id) VALUES (%d)".formatted(id % 2 == 0 ? "event" : "tap", id));
            }
          }
          return null;
        });
    Thread.ofPlatform().start(writer);
    String position = "0";
    for (int next = 1; next <= 301; ) {
      String[] values =
          rows("SELECT id, commit_id FROM TABLE(CHANGES('event', WAIT => '1 minute', AFTER => "
                  + position
                  + "))")
              .split(" ");
      for (int i = 0; i < values.length; i += 2) {
        assertEquals(String.valueOf(next++), values[i]);
        position = values[i + 1];
      }
    }
    writer.get();
  }
}
