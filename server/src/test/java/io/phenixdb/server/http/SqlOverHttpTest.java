package io.phenixdb.server.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements without a driver: POST /sql. */
class SqlOverHttpTest {
  private final ObjectMapper mapper = new ObjectMapper();
  private final HttpClient client = HttpClient.newHttpClient();
  private Database database;
  private PhenixServer server;

  @BeforeEach
  void start() {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    run(
        "CREATE TABLE item (id INT PRIMARY KEY, name TEXT, v VECTOR(2), tags TEXT ARRAY, day DATE)");
    run("INSERT INTO item VALUES (1, 'a,b', '[1,2]', ARRAY['x', NULL], DATE '2026-01-31')");
  }

  @AfterEach
  void stop() {
    server.close();
    database.close();
  }

  private void run(String sql) {
    try (Session session = database.connect("")) {
      session.prepare(sql).execute(List.of(), 0, 0).close();
    }
  }

  private HttpResponse<String> post(String type, String body, String... headers)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/sql"))
            .header("Content-Type", type)
            .POST(HttpRequest.BodyPublishers.ofString(body));
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void valuesGoBothWays() throws Exception {
    String insert =
        "{\"sql\": \"INSERT INTO item VALUES (?, ?, ?, ?, ?)\","
            + " \"parameters\": [2, \"it's\", [0.5, -1], [\"p\", \"q,r\"], \"2024-02-29\"]}";
    JsonNode inserted = mapper.readTree(post("application/json", insert).body());
    assertEquals(1, inserted.path("changed").asInt());
    JsonNode found =
        mapper.readTree(
            post(
                    "application/json; charset=utf-8",
                    "{\"sql\": \"SELECT * FROM item WHERE id = ?\", \"parameters\": [2]}")
                .body());
    assertEquals("{\"name\":\"id\",\"type\":\"INTEGER\"}", found.path("columns").get(0).toString());
    assertEquals(
        mapper.readTree(
            "{\"id\": 2, \"name\": \"it's\", \"v\": [0.5, -1.0], \"tags\": [\"p\", \"q,r\"],"
                + " \"day\": \"2024-02-29\"}"),
        found.path("rows").get(0));
  }

  @Test
  void rowsComeAsCsvAndAsLines() throws Exception {
    String sql = "SELECT id, name FROM item";
    assertEquals(
        "id,name\r\n1,\"a,b\"\r\n", post("application/sql", sql, "Accept", "text/csv").body());
    assertEquals(
        "{\"id\":1,\"name\":\"a,b\"}\n",
        post("application/sql", sql, "Accept", "application/x-ndjson").body());
  }

  @ParameterizedTest
  @CsvSource({
    "application/sql, SELECT nosuch FROM item, 400, 42703",
    "application/sql, 'SELECT 1; SELECT 2', 400, 42601",
    "application/sql, 'INSERT INTO item (id) VALUES (1)', 409, 23505",
    "application/json, '{\"sql\": \"SELECT ?\", \"parameters\": []}', 400, 42P02",
    "application/json, '{\"sql\": 5}', 400, 08P01",
    "application/json, '{\"sql\": \"SELECT 1\", \"other\": 1}', 400, 08P01",
    "application/json, nonsense, 400, 08P01",
    "text/plain, SELECT 1, 400, 08P01",
  })
  void errorsHaveTheirStateAndPlace(String type, String body, int status, String state)
      throws Exception {
    HttpResponse<String> answer = post(type, body);
    assertEquals(status, answer.statusCode(), answer.body());
    assertEquals(state, mapper.readTree(answer.body()).path("error").path("state").asText());
  }

  @Test
  @Tag("long")
  @Tag("required")
  void aFormThatThereIsNotIsRefused() throws Exception {
    HttpResponse<String> answer =
        post("application/sql", "SELECT 1", "Accept", "application/vnd.apache.arrow.stream");
    assertEquals("0A000", mapper.readTree(answer.body()).path("error").path("state").asText());
  }

  @Test
  void aResultThatEndsEarlyBreaksTheConnection() {
    assertThrows(
        IOException.class,
        () ->
            post(
                "application/sql",
                "SELECT 1 / (a - 500000) FROM GENERATE_SERIES(1, 1000000) AS t (a)"));
  }

  @Test
  void usersLogInAndHaveTheirRights() throws Exception {
    run("CREATE USER admin PASSWORD 'secret' SUPERUSER");
    run("CREATE USER ann PASSWORD 'hidden'");
    assertEquals(401, post("application/sql", "SELECT 1").statusCode());
    assertEquals(401, post("application/sql", "SELECT 1", login("ann", "wrong")).statusCode());
    assertEquals(
        401, post("application/sql", "SELECT 1", "Authorization", "Bearer x").statusCode());
    var refused =
        post("application/sql", "SELECT 1", "Authorization", "Bearer " + "x".repeat(30_000));
    assertEquals(401, refused.statusCode());
    assertTrue(
        refused.headers().allValues("WWW-Authenticate").contains("Bearer realm=\"PhenixDB\""));
    assertEquals(
        403, post("application/sql", "SELECT * FROM item", login("ann", "hidden")).statusCode());
    HttpResponse<String> answer =
        post("application/sql", "SELECT CURRENT_USER AS u", login("ann", "hidden"));
    assertTrue(answer.body().contains("{\"u\":\"ann\"}"), answer.body());
  }

  private static String[] login(String user, String password) {
    byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
    return new String[] {
      "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials)
    };
  }

  @Test
  void theDescriptionsExamplesRun() throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + "/openapi.json"))
            .build();
    JsonNode page =
        mapper.readTree(client.send(request, HttpResponse.BodyHandlers.ofString()).body());
    JsonNode content = page.at("/paths/~1sql/post/requestBody/content");
    JsonNode example = content.path("application/json").path("example");
    JsonNode result = mapper.readTree(post("application/json", example.toString()).body());
    assertEquals("[{\"next\":42,\"name\":\"x\"}]", result.path("rows").toString());
    String text = content.path("application/sql").path("example").asText();
    assertEquals(
        "[{\"next\":42}]",
        mapper.readTree(post("application/sql", text).body()).path("rows").toString());
  }

  @Test
  void numbersKeepTheirScaleAndTheSignOfZero() throws Exception {
    String request =
        "{\"sql\": \"SELECT concat_ws(' ', ?::float8, ?::real[], ?::int, ?::numeric) AS a\","
            + " \"parameters\": [-0.0, [-0, 0], -0, 1.50]}";
    assertEquals(
        "[{\"a\":\"-0 {-0,0} 0 1.50\"}]",
        mapper.readTree(post("application/json", request).body()).path("rows").toString());
  }

  @Test
  void numbersKeepTheirTypes() throws Exception {
    String request =
        "{\"sql\": \"SELECT least(?, ?) AS a, ? / ? AS b\", \"parameters\": [20, 100, 7, 2]}";
    assertEquals(
        "[{\"a\":20,\"b\":3}]",
        mapper.readTree(post("application/json", request).body()).path("rows").toString());
  }
}
