package io.phenixdb.executor.connection.avatica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an embedded database holds while it is open, and what it leaves when it closes. */
class EmbeddedLifecycleTest {
  @TempDir Path folder;

  private Connection connect(String properties) throws SQLException {
    return DriverManager.getConnection("jdbc:phenix:" + folder + properties);
  }

  /** The first value of the last statement, or an empty text. */
  private static String run(Connection connection, String... statements) throws SQLException {
    String value = "";
    for (String sql : statements) {
      try (Statement statement = connection.createStatement()) {
        value =
            statement.execute(sql) && statement.getResultSet().next()
                ? statement.getResultSet().getString(1)
                : "";
      }
    }
    return value;
  }

  private List<String> mappings() throws IOException {
    String path = folder.toRealPath().toString();
    return Files.readAllLines(Path.of("/proc/self/maps")).stream()
        .filter(line -> line.contains(path))
        .toList();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aFileIsMappedUntilItsLastReaderEnds() throws Exception {
    try (Connection connection = connect("")) {
      run(
          connection,
          "CREATE TABLE kept AS SELECT 1 AS n",
          "CREATE TABLE t AS SELECT n, md5(n::text) AS s FROM generate_series(1, 30000) AS g (n)");
    }
    try (Connection reader = connect(";fetchSize=10");
        Connection writer = connect("")) {
      reader.setAutoCommit(false);
      int rows = 1;
      try (Statement statement = reader.createStatement();
          ResultSet result = statement.executeQuery("SELECT s FROM t")) {
        assertTrue(result.next());
        run(writer, "DELETE FROM t WHERE n > 0", "CHECKPOINT");
        while (result.next()) {
          rows++;
        }
      }
      reader.commit();
      assertEquals(30_000, rows);
      run(writer, "DROP TABLE t", "CHECKPOINT");
      while (mappings().stream().anyMatch(line -> line.contains("main.t-"))) {
        run(writer, "CHECKPOINT"); // A background task may have held a snapshot.
      }
      assertEquals("1", run(writer, "SELECT n FROM kept"));
      assertFalse(mappings().isEmpty());
      reader.createStatement().executeQuery("SELECT n FROM kept"); // Stays open.
    }
    assertEquals(List.of(), mappings());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void aParquetFileIsNotMappedAfterItsStatement() throws Exception {
    Path file = folder.resolve("t.parquet");
    try (Connection connection = connect("/db")) {
      run(
          connection,
          "COPY (SELECT n, md5(n::text) AS s FROM generate_series(1, 30000) AS g (n)) TO '"
              + file
              + "'");
      assertEquals(
          "30000", run(connection, "SELECT count(DISTINCT s) FROM read_parquet('" + file + "')"));
      assertEquals(
          List.of(), mappings().stream().filter(line -> line.contains(".parquet")).toList());
    }
  }

  @Test
  void aConnectionForEachInsertLeavesFewSegments() throws Exception {
    try (Connection connection = connect("")) {
      run(connection, "CREATE TABLE t (id INT PRIMARY KEY)");
    }
    for (int i = 0; i < 9; i++) {
      try (Connection connection = connect("")) {
        run(connection, "INSERT INTO t VALUES (" + i + ")");
      }
    }
    try (Stream<Path> files = Files.walk(folder)) {
      assertTrue(files.filter(file -> file.toString().endsWith(".seg")).count() <= 3);
    }
    try (Connection connection = connect("")) {
      assertEquals("36", run(connection, "SELECT sum(id) FROM t"));
    }
  }

  @Test
  void aFewRowsWithScatteredIdsKeepTheirKeysInMemory() {
    DatabaseOptions usual = DatabaseOptions.at(folder);
    DatabaseOptions small =
        new DatabaseOptions(
            usual.storage().with(new HotMemory(2 << 20, HotMemory.Overflow.FREEZE)),
            usual.memoryBytes());
    for (int first : List.of(0, 20)) {
      try (Database database = EmbeddedDatabase.open(small);
          Session session = database.connect("me")) {
        session
            .prepare("CREATE TABLE IF NOT EXISTS t (id INT PRIMARY KEY)")
            .execute(List.of(), 0, 0)
            .close();
        for (int id = first; id < first + 20; id++) {
          session.prepare("INSERT INTO t VALUES (" + id + ")").execute(List.of(), 0, 0).close();
          session.prepare("CHECKPOINT").execute(List.of(), 0, 0).close();
        }
      }
    }
    assertFalse(Files.exists(folder.resolve("keys")));
  }

  @Test
  void aCloseDelayKeepsADatabaseInMemory() throws SQLException {
    String url = "jdbc:phenix:mem:" + folder.getFileName();
    try (Connection connection = DriverManager.getConnection(url + ";closeDelay=-1")) {
      run(connection, "CREATE TABLE t AS SELECT 7 AS n");
    }
    for (String properties : List.of("", ";closeDelay=3600", ";closeDelay=0")) {
      try (Connection connection = DriverManager.getConnection(url + properties)) {
        assertEquals("7", run(connection, "SELECT n FROM t"));
      }
    }
    try (Connection connection = DriverManager.getConnection(url)) {
      assertEquals(
          "42P01",
          assertThrows(SQLException.class, () -> run(connection, "SELECT n FROM t")).getSQLState());
    }
  }

  private boolean isLocked() {
    try {
      EmbeddedDatabase.open(DatabaseOptions.at(folder)).close();
      return false;
    } catch (DatabaseException e) {
      assertEquals("55006", e.state().code());
      return true;
    }
  }

  @Test
  void aDirectoryIsUnlockedAfterTheCloseDelay() throws SQLException {
    connect(";closeDelay=3600").close();
    assertTrue(isLocked());
    connect(";closeDelay=1").close();
    while (isLocked()) {
      Thread.yield();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "closeDelay=-2, 08001",
    "closeDelay=soon, 08001",
    "memoryLimit=much, 22023",
    "memoryLimit=1MB, 22023"
  })
  void aWrongPropertyIsRefused(String property, String state) {
    assertEquals(
        state, assertThrows(SQLException.class, () -> connect(";" + property)).getSQLState());
  }

  @Test
  void theMemoryLimitCannotChangeOnceADatabaseHasBeenOpen() throws SQLException {
    connect("").close();
    assertEquals(
        "55000",
        assertThrows(SQLException.class, () -> connect(";memoryLimit=65MB")).getSQLState());
    connect(";memoryLimit=1000TB").close();
  }

  @Test
  void anInterruptCancelsTheRunningStatementAlone() throws Exception {
    try (Connection connection = connect("");
        Connection observer = connect("")) {
      FutureTask<String> task =
          new FutureTask<>(() -> {
            String endless =
                "SELECT sum(a.n # b.n) FROM generate_series(1, 1000000) AS a (n), generate_series(1, 1000000) AS b (n)";
            String state =
                assertThrows(SQLException.class, () -> run(connection, endless)).getSQLState();
            return state
                + " "
                + run(connection, "SELECT count(*) FROM generate_series(1, 50000)")
                + " "
                + Thread.interrupted();
          });
      Thread thread = Thread.ofPlatform().daemon().start(task);
      while (!task.isDone()
          && run(
                  observer,
                  "SELECT count(*) FROM pg_stat_activity WHERE state = 'active' AND query LIKE 'SELECT sum%'")
              .equals("0")) {
        Thread.yield();
      }
      thread.interrupt();
      assertEquals("57014 50000 true", task.get());
    }
  }
}
