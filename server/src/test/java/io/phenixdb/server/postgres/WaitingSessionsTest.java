package io.phenixdb.server.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.http.ServerLimits;
import io.phenixdb.storage.column.batch.Batch;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** More sessions wait than there may be requests, and the server still serves the others. */
@Tag("long")
@Timeout(120)
class WaitingSessionsTest {
  private static final int REQUESTS = 4;

  /** More than the slots, the reserve and the spare threads of the HTTP port together. */
  private static final int WAITERS = 90;

  /** It is too long for the slots that are reserved for short requests. */
  private static final String LONG_QUERY = "SELECT 7" + " ".repeat(500);

  private final RunningServer running =
      RunningServer.start(options -> options.withLimits(new ServerLimits(500, 10, REQUESTS, 0, 0)));
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private final HttpClient http = HttpClient.newHttpClient();

  enum Port {
    POSTGRES,
    JDBC,
    REST
  }

  @AfterEach
  void close() {
    running.close();
    threads.shutdownNow();
    http.shutdownNow();
  }

  static Stream<Arguments> waits() {
    return Stream.of(Port.values())
        .flatMap(port ->
            Stream.of(
                Arguments.of(port, "UPDATE t SET n = 0", "UPDATE t SET n = n + 1 WHERE id = 1"),
                Arguments.of(port, "LOCK t", "INSERT INTO t VALUES (2, 0) ON CONFLICT DO NOTHING"),
                Arguments.of(
                    port, "SELECT pg_advisory_xact_lock(1)", "SELECT pg_advisory_xact_lock(1)")));
  }

  @ParameterizedTest
  @MethodSource("waits")
  void othersAreServedAndTheHolderReleasesTheLock(Port port, String holding, String waiting)
      throws Exception {
    running.run("CREATE TABLE t (id int PRIMARY KEY, n int)", "INSERT INTO t VALUES (1, 0)");
    try (Connection holder = connect(port);
        Statement statement = holder.createStatement()) {
      holder.setAutoCommit(false);
      statement.execute(holding);
      List<Future<?>> waiters = start(port, waiting, "SELECT 1 FROM pg_locks WHERE NOT granted");
      run(port, LONG_QUERY);
      holder.commit();
      for (Future<?> waiter : waiters) {
        waiter.get();
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Port.class)
  void sleepersLeaveTheirSlotsAndCanBeCancelled(Port port) throws Exception {
    String sleeping = " FROM sys.statements WHERE statement_text = 'SELECT pg_sleep(600)'";
    List<Future<?>> sleepers = start(port, "SELECT pg_sleep(600)", "SELECT 1" + sleeping);
    run(port, LONG_QUERY);
    assertEquals(WAITERS, count("SELECT pg_cancel_backend(session_id)" + sleeping));
    for (Future<?> sleeper : sleepers) {
      Throwable failure = assertThrows(ExecutionException.class, sleeper::get).getCause();
      assertEquals("57014", ((SQLException) failure).getSQLState());
    }
  }

  /** Starts all waiters at once, and returns when they wait. */
  private List<Future<?>> start(Port port, String sql, String counting) throws Exception {
    List<Future<?>> waiters = new ArrayList<>();
    while (waiters.size() < WAITERS) {
      waiters.add(
          threads.submit(() -> {
            run(port, sql);
            return null;
          }));
    }
    while (count(counting) < WAITERS) {
      for (Future<?> waiter : waiters) {
        if (waiter.isDone()) {
          fail("the statement has not waited: " + waiter.get());
        }
      }
    }
    return waiters;
  }

  private long count(String query) {
    try (Session session = running.database().connect("");
        PreparedStatement statement = session.prepare(query);
        Result rows = statement.execute(List.of(), 0, 0)) {
      long count = 0;
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        count += batch.size();
      }
      return count;
    }
  }

  private Connection connect(Port port) throws SQLException {
    return port == Port.POSTGRES
        ? running.connect()
        : DriverManager.getConnection(running.server().jdbcUrl());
  }

  private void run(Port port, String sql) throws Exception {
    if (port == Port.REST) {
      post(sql);
      return;
    }
    // The connection ends with the server, because closing it is a request that may be refused.
    connect(port).createStatement().execute(sql);
  }

  private void post(String sql) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(running.server().httpUrl() + "/sql"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"sql\": \"" + sql + "\"}"))
            .build();
    String body = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    if (!body.contains("\"rows\"") || body.contains("\"error\"")) {
      throw new SQLException(body, body.contains("57014") ? "57014" : "");
    }
  }
}
