package io.phenixdb.server.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a running server tells those who watch it. */
class MonitoringTest {
  private static final Path DASHBOARD = Path.of("..", "packaging", "grafana", "phenixdb.json");
  private static final Path ALERTS = Path.of("..", "packaging", "prometheus", "phenixdb.rules.yml");
  private static final Path PAGE = Path.of("..", "docs", "operations", "monitoring.md");
  private static final Pattern SAMPLE =
      Pattern.compile("^([a-z_][a-zA-Z0-9_]*)(?:\\{(.*)\\})? \\S+$", Pattern.MULTILINE);
  private static final Pattern METRIC =
      Pattern.compile("\\b((?:phenix|jvm|process|system)_[a-z0-9_]+)(?:\\{([^}]*)\\})?");
  private static final Pattern LABEL = Pattern.compile("([a-z_]+)=~?\"");

  @TempDir private static Path folder;
  private static Database database;
  private static PhenixServer server;

  @BeforeAll
  static void start() throws SQLException {
    database = EmbeddedDatabase.open(DatabaseOptions.at(folder.resolve("db")));
    server = PhenixServer.start(database, ServerOptions.onLoopback(0).withPostgresPort(0));
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE t (id INT PRIMARY KEY)");
      statement.execute("INSERT INTO t VALUES (1)");
      statement.execute("SELECT * FROM nowhere");
    } catch (SQLException e) {
      assertEquals("42P01", e.getSQLState());
    }
  }

  @AfterAll
  static void stop() {
    server.close();
    database.close();
  }

  private static HttpResponse<String> get(String path, String id) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
              .header("X-Request-Id", id)
              .build();
      return client.send(request, HttpResponse.BodyHandlers.ofString());
    }
  }

  /** The labels of each metric that the server exposes. */
  private static Map<String, Set<String>> exposed() throws Exception {
    Map<String, Set<String>> labels = new HashMap<>();
    Matcher sample = SAMPLE.matcher(get("/metrics", "x").body());
    while (sample.find()) {
      Set<String> known = labels.computeIfAbsent(sample.group(1), name -> new HashSet<>());
      if (sample.group(2) != null) {
        LABEL.matcher(sample.group(2)).results().forEach(label -> known.add(label.group(1)));
      }
    }
    return labels;
  }

  @Test
  void everyQueryOfTheDashboardNamesWhatTheServerExposes() throws Exception {
    Map<String, Set<String>> exposed = exposed();
    JsonNode dashboard = new ObjectMapper().readTree(DASHBOARD.toFile());
    List<JsonNode> queries = dashboard.findValues("expr");
    for (JsonNode query : queries) {
      assertFalse(metricsOf(query.asText(), exposed).isEmpty(), query.asText());
    }
    assertTrue(queries.size() > 20, "queries: " + queries.size());
  }

  @Test
  void everyAlertNamesWhatTheServerExposes() throws Exception {
    Map<String, Set<String>> exposed = exposed();
    int alerts = 0;
    for (String line : Files.readAllLines(ALERTS)) {
      String expression = line.strip();
      if (expression.startsWith("expr: phenix") || expression.contains("(phenix")) {
        assertFalse(metricsOf(expression, exposed).isEmpty(), expression);
        alerts++;
      }
    }
    assertTrue(alerts > 5, "alerts: " + alerts);
  }

  @Test
  void theCounterOfDamagedReadsExistsBeforeTheFirst() throws Exception {
    assertTrue(get("/metrics", "").body().contains("phenix_errors_total{sqlstate=\"XX001\"} 0"));
  }

  @Test
  @Tag("long")
  void theAlertsFireInPrometheus() throws InterruptedException {
    try {
      Process promtool =
          new ProcessBuilder("promtool", "test", "rules", "src/test/resources/alerts.test.yml")
              .redirectErrorStream(true)
              .start();
      String told = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertEquals(0, promtool.waitFor(), told);
    } catch (IOException e) {
      Assumptions.abort("there is no promtool");
    }
  }

  /** The metrics of an expression; each is exposed with the labels that it asks for. */
  private static List<String> metricsOf(String expression, Map<String, Set<String>> exposed) {
    List<String> named = new ArrayList<>();
    Matcher metric = METRIC.matcher(expression);
    while (metric.find()) {
      String name = metric.group(1);
      named.add(name);
      assertTrue(exposed.containsKey(name), name + " in " + expression);
      Set<String> labels = new HashSet<>();
      LABEL.matcher(String.valueOf(metric.group(2))).results().forEach(l -> labels.add(l.group(1)));
      labels.remove("instance"); // Prometheus adds it.
      assertTrue(exposed.get(name).containsAll(labels), labels + " of " + name);
    }
    return named;
  }

  @Test
  void everyMetricOfTheDocumentationExists() throws Exception {
    Map<String, Set<String>> exposed = exposed();
    Matcher metric = METRIC.matcher(Files.readString(PAGE));
    int found = 0;
    while (metric.find()) {
      assertTrue(exposed.containsKey(metric.group(1)), metric.group(1));
      found++;
    }
    assertTrue(found > 20, "metrics: " + found);
  }

  @Test
  void requestsKeepTheirIds() throws Exception {
    assertEquals("job-7", get("/health", "job-7").headers().firstValue("X-Request-Id").orElse(""));
    String bad = get("/health", "a\"b").headers().firstValue("X-Request-Id").orElse("");
    assertTrue(bad.matches("[0-9a-f]{16}"), bad);
  }

  @Test
  void probesAreAnswered() throws Exception {
    for (String path : List.of("/health", "/health/live", "/health/ready")) {
      assertEquals("{\"status\":\"UP\"}\n", get(path, "x").body());
    }
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (String path : List.of("/health", "/console/")) {
        HttpRequest head =
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .HEAD()
                .build();
        assertEquals(200, client.send(head, HttpResponse.BodyHandlers.ofString()).statusCode());
      }
    }
  }
}
