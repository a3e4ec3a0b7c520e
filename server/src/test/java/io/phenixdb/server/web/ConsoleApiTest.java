package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The calls behind the console's page. */
class ConsoleApiTest {
  private static final String ENDLESS =
      "SELECT COUNT(*) FROM generate_series(1, 3000000) AS a (x),"
          + " generate_series(1, 3000000) AS b (y) WHERE a.x + b.y = -1";

  private Database database;
  private PhenixServer server;
  private ConsoleClient client;

  @BeforeEach
  void start() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    client = new ConsoleClient(server.port());
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
    database.close();
  }

  /** Enters a database that has no users. */
  private void enter() throws Exception {
    assertTrue(client.call("state", Map.of()).path("loggedIn").asBoolean());
    client.connect();
  }

  private void jdbc(String... statements) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
  }

  @Test
  void rowsComeWithTheirTypesInPages() throws Exception {
    enter();
    JsonNode first =
        client.run(
            "SELECT x, x * 9007199254740993 AS big, CAST('[1, 2.5]' AS VECTOR(2)) AS v,"
                + " NULLIF(x, 1) AS n FROM generate_series(1, 25) AS s (x)",
            10);
    assertEquals(10, first.path("rows").size(), first.toString());
    assertTrue(first.path("more").asBoolean());
    assertEquals("9007199254740993", first.at("/rows/0/1").textValue());
    assertEquals("vector(2)", first.at("/columns/2/type").textValue());
    assertEquals("vector", first.at("/columns/2/kind").textValue());
    assertTrue(first.at("/rows/0/3").isNull());
    assertEquals("11", client.fetch(10, 10).at("/rows/0/0").textValue());
    JsonNode last = client.fetch(20, 10);
    assertEquals(5, last.path("rows").size());
    assertFalse(last.path("more").asBoolean());
    assertEquals(25, last.path("total").asInt());
    assertEquals("4", client.fetch(3, 1).at("/rows/0/0").textValue());
    client.onConnection("close", Map.of("close", List.of(1)));
    assertEquals("24000", ConsoleClient.state(client.fetch(0, 10)));
    assertEquals("22023", ConsoleClient.state(client.run("SELECT 1", 1_000_000)));
  }

  @Test
  void aPageOfWideRowsEndsBeforeItIsTooLong() throws Exception {
    enter();
    JsonNode page =
        client.run("SELECT REPEAT('x', 1000000) AS t FROM generate_series(1, 50) AS s (x)", 50);
    assertTrue(page.path("rows").size() < 10, "rows: " + page.path("rows").size());
    assertTrue(page.path("more").asBoolean());
  }

  @Test
  void errorsTellTheirPlaceAndLeaveTheConnectionUsable() throws Exception {
    enter();
    JsonNode error = client.run("SELECT 1\n  FROM nowhere").path("error");
    assertEquals("42P01", error.path("state").asText(), error.toString());
    assertEquals("SELECT 1\n  FROM ".length(), error.path("offset").asInt());
    String late = "SELECT 1 / (x - 50) FROM generate_series(1, 100) AS s (x)";
    assertEquals("22012", ConsoleClient.state(client.run(late)), "no rows before the error");
    assertEquals("1", client.run("SELECT 1").at("/rows/0/0").textValue());
  }

  @Test
  void aTransactionLastsOverSeveralCalls() throws Exception {
    enter();
    client.run("CREATE TABLE t (id INT PRIMARY KEY)");
    client.run("BEGIN");
    assertEquals(2, client.run("INSERT INTO t VALUES (1), (2)").path("updateCount").asInt());
    client.run("ROLLBACK");
    assertEquals("0", client.run("SELECT COUNT(*) FROM t").at("/rows/0/0").textValue());
  }

  @Test
  void aRequestThatArrivesAfterALaterOneDoesNotRun() throws Exception {
    enter();
    client.run("CREATE TABLE t (id INT)");
    assertEquals(
        "08006", ConsoleClient.state(client.onConnection("outcome", Map.of("statement", 9))));
    for (int late : List.of(9, 8)) {
      Map<String, ?> insert =
          Map.of("statement", late, "sql", "INSERT INTO t VALUES (1)", "maxRows", 1);
      assertTrue(client.onConnection("run", insert).has("error"));
    }
    Map<String, ?> count = Map.of("statement", 10, "sql", "SELECT count(*) FROM t", "maxRows", 1);
    assertEquals("0", client.onConnection("run", count).at("/rows/0/0").asText());
  }

  @Test
  void aStatementIsCancelledWhileItRuns() throws Exception {
    enter();
    try (var thread = Executors.newSingleThreadExecutor()) {
      Future<JsonNode> running = thread.submit(() -> client.run(ENDLESS));
      while (!running.isDone()) { // a cancel that comes before the statement does nothing
        client.call("cancel", Map.of("connection", client.connection(), "statement", 1));
      }
      assertEquals("57014", ConsoleClient.state(running.get()));
    }
  }

  @Test
  void aPageThatGoesAwayLeavesNothingRunning() throws Exception {
    enter();
    try (var thread = Executors.newSingleThreadExecutor()) {
      Future<JsonNode> running = thread.submit(() -> client.run(ENDLESS));
      jdbcWaitsForTwoStatements();
      client.call("disconnect", Map.of("connection", client.connection()));
      assertEquals("57014", ConsoleClient.state(running.get()));
    }
    assertEquals(0, server.connectionCount());
  }

  /** The endless one and the one that looks for it. */
  private void jdbcWaitsForTwoStatements() throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      int running = 0;
      while (running < 2) {
        try (ResultSet count = statement.executeQuery("SELECT COUNT(*) FROM sys.statements")) {
          count.next();
          running = count.getInt(1);
        }
      }
    }
  }

  @Test
  void withUsersOnlyTheirPasswordsLetIn() throws Exception {
    jdbc(
        "CREATE TABLE invoice (id INT PRIMARY KEY, tenant VARCHAR)",
        "INSERT INTO invoice VALUES (1, 'alice'), (2, 'bob')",
        "CREATE POLICY own ON invoice USING (tenant = CURRENT_USER)",
        "ALTER TABLE invoice ENABLE ROW LEVEL SECURITY",
        "CREATE USER alice PASSWORD 'wonderland'");
    HttpResponse<String> closed = client.send(client.request("connect", Map.of()));
    assertEquals(401, closed.statusCode());
    assertFalse(client.call("state", Map.of()).path("loggedIn").asBoolean());
    JsonNode wrong = client.call("login", Map.of("user", "alice", "password", "x"));
    assertEquals("28P01", ConsoleClient.state(wrong));
    client.call("login", Map.of("user", "alice", "password", "wonderland"));
    client.connect();
    assertEquals("42501", ConsoleClient.state(client.run("SELECT * FROM invoice")));
    client.call("logout", Map.of());
    assertEquals("28000", ConsoleClient.state(client.run("SELECT 1")));
  }

  @Test
  void statementsRunAsTheUserWithHisPolicies() throws Exception {
    jdbc(
        "CREATE TABLE invoice (id INT PRIMARY KEY, tenant VARCHAR)",
        "INSERT INTO invoice VALUES (1, 'alice'), (2, 'bob')",
        "CREATE POLICY own ON invoice USING (tenant = CURRENT_USER)",
        "ALTER TABLE invoice ENABLE ROW LEVEL SECURITY",
        "GRANT SELECT ON invoice TO public",
        "CREATE USER alice PASSWORD 'wonderland'");
    client.call("login", Map.of("user", "alice", "password", "wonderland"));
    client.connect();
    JsonNode rows = client.run("SELECT id FROM invoice").path("rows");
    assertEquals("[[\"1\"]]", rows.toString());
    assertEquals("42501", ConsoleClient.state(client.run("SELECT * FROM sys.statements")));
  }

  @Test
  void aChangedPasswordEndsLoginsMadeWithTheOldOne() throws Exception {
    jdbc("CREATE USER alice PASSWORD 'wonderland' SUPERUSER");
    client.call("login", Map.of("user", "alice", "password", "wonderland"));
    client.connect();
    client.run("ALTER USER alice PASSWORD 'looking glass'");
    assertEquals("28000", ConsoleClient.state(client.call("connect", Map.of())));
  }

  @Test
  void theCookieIsOutOfReachOfScriptsAndOtherSites() throws Exception {
    HttpResponse<String> state = client.send(client.request("state", Map.of()));
    String cookie = state.headers().firstValue("Set-Cookie").orElse("");
    assertTrue(cookie.contains("; HttpOnly; SameSite=Strict"), cookie);
    assertTrue(cookie.contains("; Path=/console/"), cookie);
  }

  @ParameterizedTest
  @CsvSource({
    "http://evil.example, 403",
    "null, 403",
    "'http://127.0.0.1:1', 403",
    "'not a url', 403",
    "OWN, 200"
  })
  void otherSitesAreRefused(String origin, int status) throws Exception {
    String sent = origin.equals("OWN") ? "http://127.0.0.1:" + server.port() : origin;
    HttpRequest.Builder request = client.request("state", Map.of()).header("Origin", sent);
    assertEquals(status, client.send(request).statusCode());
  }

  @Test
  void whatIsNoJsonIsRefused() throws Exception {
    HttpRequest.Builder form =
        client.request("state", Map.of()).setHeader("Content-Type", "text/plain");
    assertEquals(415, client.send(form).statusCode());
    HttpRequest.Builder garbage =
        client.request("state", Map.of()).POST(HttpRequest.BodyPublishers.ofString("{\"a\":"));
    assertEquals(400, client.send(garbage).statusCode());
    assertEquals(
        400,
        client
            .send(client.request("state", "x").POST(HttpRequest.BodyPublishers.noBody()))
            .statusCode());
    client.call("state", Map.of());
    assertEquals("08003", ConsoleClient.state(client.run("SELECT 1")));
    client.connect();
    Map<String, String> message = Map.of("connection", client.connection());
    assertEquals(404, client.send(client.request("nothing", message)).statusCode());
  }

  @Test
  void connectionsEndWithTheLogin() throws Exception {
    enter();
    client.connect();
    assertEquals(2, server.connectionCount());
    client.call("disconnect", Map.of("connection", client.connection()));
    assertEquals(1, server.connectionCount());
    client.call("logout", Map.of());
    assertEquals(0, server.connectionCount());
  }
}
