package io.phenixdb.sqltests.equivalence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What the web console saves of every type, it loads back as equal values. */
@Tag("long")
class ConsoleExportTest {
  private static final List<String> FORMULAS = List.of("=1+1", "'=1", "''-1", " @a", "'a");

  private static final ObjectMapper JSON = new ObjectMapper();
  private static Database database;
  private static PhenixServer server;
  private static Connection jdbc;
  private static HttpClient browser;
  private static String connection = "";
  private static int request;

  @BeforeAll
  static void start() throws Exception {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    jdbc = DriverManager.getConnection(server.jdbcUrl());
    browser = HttpClient.newBuilder().cookieHandler(new CookieManager()).build();
    call("state", Map.of());
    connection = call("connect", Map.of()).path("connection").asText();
    for (String definition : TypeSamples.DEFINITIONS) {
      run(definition);
    }
  }

  @AfterAll
  static void stop() throws SQLException {
    browser.close();
    jdbc.close();
    server.close();
    database.close();
  }

  static Stream<Arguments> samples() {
    return TypeSamples.all().stream()
        .flatMap(sample -> Stream.of(Arguments.of(sample, "csv"), Arguments.of(sample, "json")));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void aSavedResultLoadsBackEqual(TypeSample sample, String format) throws Exception {
    run("DROP TABLE IF EXISTS saved, loaded");
    for (String table : List.of("saved", "loaded")) {
      run("CREATE TABLE %s (id INT, v %s)".formatted(table, sample));
    }
    fill(sample, format);
    run("SELECT * FROM saved");
    byte[] file = post("export", JSON.writeValueAsBytes(message(Map.of("format", format))));
    int partBytes =
        call("begin-upload", Map.of("name", "f", "size", file.length)).path("partBytes").asInt();
    for (int from = 0; from < file.length; from += partBytes) {
      String head = JSON.writeValueAsString(message(Map.of("offset", from)));
      post(
          "upload?message=" + URLEncoder.encode(head, StandardCharsets.UTF_8),
          Arrays.copyOfRange(file, from, Math.min(file.length, from + partBytes)));
    }
    request++;
    call(
        "load",
        Map.of(
            "format",
            format,
            "options",
            format.equals("csv") ? Map.of("escape_formulas", true) : Map.of(),
            "table",
            "loaded",
            "columns",
            List.of(Map.of("field", 0, "name", "id"), Map.of("field", 1, "name", "v"))));
    if (format.equals("csv")) {
      assertEquals(values("v FROM saved"), values("v FROM loaded"));
    } else {
      // JSON's readers keep neither the sign of a zero nor white space.
      String cast = sample.sql().equals("JSON") ? "::JSONB" : "";
      assertEquals(
          List.of(),
          values(
              "l.v FROM saved s FULL JOIN loaded l USING (id) WHERE l.id IS NULL OR s.v%1$s IS DISTINCT FROM l.v%1$s"
                  .formatted(cast)));
    }
  }

  /** A JSON file has one null, so the JSON value null comes back from it as NULL. */
  private static void fill(TypeSample sample, String format) throws SQLException {
    List<@Nullable String> values = new ArrayList<>(sample.edges());
    Random random = new Random(Long.getLong("phenix.test.seed", 1));
    Stream.generate(() -> sample.ordinary().apply(random)).limit(20).forEach(values::add);
    values.addAll(sample.sql().equals("TEXT") ? FORMULAS : List.of());
    values.removeIf(
        value -> format.equals("json") && sample.sql().startsWith("JSON") && "null".equals(value));
    values.add(null);
    try (PreparedStatement insert =
        jdbc.prepareStatement(
            "INSERT INTO saved VALUES (?, CAST(CAST(? AS TEXT) AS " + sample.sql() + "))")) {
      for (int i = 0; i < values.size(); i++) {
        insert.setInt(1, i);
        insert.setString(2, values.get(i));
        insert.executeUpdate();
      }
    }
  }

  private static List<@Nullable String> values(String query) throws SQLException {
    List<@Nullable String> values = new ArrayList<>();
    try (Statement statement = jdbc.createStatement();
        ResultSet rows = statement.executeQuery("SELECT " + query + " ORDER BY id")) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  private static void run(String sql) throws Exception {
    request++;
    call("run", Map.of("sql", sql, "maxRows", 1));
  }

  private static Map<String, Object> message(Map<String, ?> fields) {
    Map<String, Object> all = new HashMap<>(fields);
    all.putAll(Map.of("connection", connection, "statement", request));
    return all;
  }

  private static JsonNode call(String name, Map<String, ?> fields) throws Exception {
    JsonNode answer = JSON.readTree(post(name, JSON.writeValueAsBytes(message(fields))));
    assertFalse(answer.has("error"), answer::toString);
    return answer;
  }

  private static byte[] post(String call, byte[] body) throws Exception {
    HttpRequest post =
        HttpRequest.newBuilder(URI.create(server.httpUrl() + "/console/api/" + call))
            .header(
                "Content-Type",
                call.startsWith("upload") ? "application/octet-stream" : "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body))
            .build();
    return browser.send(post, HttpResponse.BodyHandlers.ofByteArray()).body();
  }
}
