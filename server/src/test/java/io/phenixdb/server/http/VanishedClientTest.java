package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import java.io.BufferedReader;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that are gone without a word: what they held is free soon after. */
@Tag("long")
class VanishedClientTest {
  private static final String TAKE_JOB =
      "SELECT id FROM job WHERE state = 'new' ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED";

  private Database database;
  private PhenixServer server;

  @BeforeEach
  void start() throws SQLException {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE job (id INT PRIMARY KEY, state VARCHAR)");
      statement.execute("INSERT INTO job VALUES (1, 'new')");
    }
  }

  @AfterEach
  void stop() {
    server.close();
    database.close();
  }

  @Test
  void theJobOfAWorkerThatDiesIsTakenByAnother() throws Exception {
    Process worker = DyingWorker.start(server.jdbcUrl(), TAKE_JOB);
    try (BufferedReader output = worker.inputReader()) {
      assertEquals("begins", output.readLine());
      assertEquals("row 1", output.readLine());
      assertEquals(0, takenJob());
    } finally {
      worker.destroyForcibly();
    }
    while (takenJob() == 0) {
      Thread.onSpinWait();
    }
  }

  /** The job that another worker gets now, or 0. */
  private int takenJob() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(TAKE_JOB)) {
      return rows.next() ? rows.getInt(1) : 0;
    }
  }

  @Test
  void theStatementOfAClientThatDiesIsCancelled() throws Exception {
    Process worker = DyingWorker.start(server.jdbcUrl(), DyingWorker.ENDLESS);
    try (BufferedReader output = worker.inputReader()) {
      assertEquals("begins", output.readLine());
      awaitStatement();
    } finally {
      worker.destroyForcibly();
    }
    while (server.connectionCount() > 0) {
      Thread.onSpinWait();
    }
  }

  @Test
  void theStatementOfABrowserThatIsGoneIsCancelled() throws Exception {
    try (HttpClient browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build()) {
      call(browser, "state", "{}").join();
      String connection = call(browser, "connect", "{}").join().split("\"")[3];
      String endless =
          "SELECT COUNT(*) FROM generate_series(1, 3000000) AS a (x), generate_series(1, 3000000)"
              + " AS b (y) WHERE a.x + b.y = -1";
      var waiting =
          call(
              browser,
              "run",
              "{\"connection\": \"%s\", \"statement\": 1, \"maxRows\": 10, \"sql\": \"%s\"}"
                  .formatted(connection, endless));
      awaitStatement();
      assertTrue(waiting.cancel(true));
    }
    while (server.connectionCount() > 0) {
      Thread.onSpinWait();
    }
  }

  private CompletableFuture<String> call(HttpClient browser, String name, String message) {
    HttpRequest request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.port() + "/console/api/" + name))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(message))
            .build();
    // The exchange itself: only cancelling that closes the network connection.
    CompletableFuture<HttpResponse<String>> exchange =
        browser.sendAsync(request, HttpResponse.BodyHandlers.ofString());
    CompletableFuture<String> body = exchange.thenApply(HttpResponse::body);
    var unused = body.whenComplete((text, error) -> exchange.cancel(true));
    return body;
  }

  private void awaitStatement() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      int others = 0;
      while (others == 0) {
        try (ResultSet rows =
            statement.executeQuery(
                "SELECT COUNT(*) FROM sys.statements WHERE statement_text LIKE '%a.x + b.y = -1'")) {
          assertTrue(rows.next());
          others = rows.getInt(1);
        }
      }
    }
  }

  @Test
  void onlyAClientThatHasHungUpForGoodIsGone() {
    AtomicLong clock = new AtomicLong();
    List<String> ended = new ArrayList<>();
    ClientPresence clients = new ClientPresence(ended::add, clock::get);
    clients.arrived("c");
    clients.arrived("c");
    clients.left("c", true);
    clock.addAndGet(TimeUnit.HOURS.toNanos(8));
    clients.check();
    assertEquals(List.of(), ended, "a client that is paused keeps its connection");
    clients.left("c", false);
    clock.addAndGet(TimeUnit.HOURS.toNanos(8));
    clients.check();
    assertEquals(List.of(), ended, "the server itself had hung up");
    clients.arrived("c");
    clients.left("c", true);
    clients.check();
    assertEquals(List.of(), ended, "it may come back at once");
    clock.addAndGet(TimeUnit.SECONDS.toNanos(2));
    clients.check();
    assertEquals(List.of("c"), ended);
  }
}
