package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.InternalErrors;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The engine of these tests has a defect: it fails when a sequence is advanced. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InternalErrorLogTest {

  private static final String FAILING = "SELECT nextval('broken')";

  private final RuntimeException defect = new IllegalStateException("a defect");
  private final Logger logger = Logger.getLogger(InternalErrors.class.getName());
  private final List<LogRecord> logged = new CopyOnWriteArrayList<>();
  private RunningServer running;

  @BeforeAll
  void start() {
    DatabaseOptions options = DatabaseOptions.inMemory();
    Database database =
        EmbeddedDatabase.over(
            defective(StorageEngine.class, DatabaseFiles.open(options.storage())), options);
    running =
        new RunningServer(
            database,
            PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0)));
    running.run("CREATE SEQUENCE broken");
    logger.setFilter(record -> !logged.add(record));
  }

  @BeforeEach
  void forget() {
    logged.clear();
  }

  @AfterAll
  void stop() {
    logger.setFilter(null);
    running.close();
  }

  @Test
  void anEmbeddedSessionLogsItOnce() {
    assertEquals("XX000", assertThrows(DatabaseException.class, () -> running.run(FAILING)).code());
    assertLoggedOnce();
  }

  @Test
  void thePostgresPortLogsItOnce() throws SQLException {
    assertEquals("XX000", stateOf(running.connect(), FAILING));
    assertLoggedOnce();
  }

  @Test
  void theJdbcPortLogsItOnce() throws SQLException {
    assertEquals(
        "XX000", stateOf(DriverManager.getConnection(running.server().jdbcUrl()), FAILING));
    assertLoggedOnce();
  }

  @Test
  void theHttpEndpointLogsItOnce() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(running.server().httpUrl()).resolve("/sql"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"sql\": \"" + FAILING + "\"}"))
            .build();
    try (HttpClient client = HttpClient.newHttpClient()) {
      String answer = client.send(request, HttpResponse.BodyHandlers.ofString()).body();
      assertTrue(answer.contains("XX000"), answer);
    }
    assertLoggedOnce();
  }

  @Test
  void oneInARoutineIsLoggedOnce() throws SQLException {
    assertEquals(
        "XX000", stateOf(running.connect(), "DO $$ BEGIN PERFORM nextval('broken'); END $$"));
    assertLoggedOnce();
  }

  @Test
  void errorsOfUsersAreNotLogged() throws SQLException {
    assertEquals("22012", stateOf(running.connect(), "SELECT 1 / 0"));
    assertEquals(
        "XX000",
        stateOf(running.connect(), "DO $$ BEGIN RAISE 'x' USING ERRCODE = 'XX000'; END $$"));
    assertEquals(List.of(), logged);
  }

  private void assertLoggedOnce() {
    assertEquals(1, logged.size());
    Throwable cause = logged.getFirst().getThrown();
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    assertSame(defect, cause);
  }

  private static String stateOf(Connection connection, String sql) throws SQLException {
    try (connection;
        Statement statement = connection.createStatement()) {
      return assertThrows(SQLException.class, () -> statement.executeQuery(sql).next())
          .getSQLState();
    }
  }

  private <T> T defective(Class<T> type, T real) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          if (method.getName().equals("nextSequenceValues")) {
            throw defect;
          }
          try {
            Object result = method.invoke(real, arguments);
            return result instanceof Transaction begun
                ? defective(Transaction.class, begun)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
