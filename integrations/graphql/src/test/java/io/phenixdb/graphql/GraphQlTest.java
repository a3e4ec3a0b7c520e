package io.phenixdb.graphql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.server.http.OptionalInterfaces;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.column.batch.BytesColumn;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class GraphQlTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private Database database;
  private PhenixServer server;

  private static List<String> blocks(String language) throws IOException {
    return Arrays.stream(
            Files.readString(Path.of("../../docs/guides/graphql.md"))
                .split("```" + language + "\n", -1))
        .skip(1)
        .map(rest -> rest.split("```", 2)[0])
        .toList();
  }

  @BeforeEach
  void start() throws IOException {
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server =
        PhenixServer.start(
            database,
            ServerOptions.onLoopback(0)
                .withInterfaces(new OptionalInterfaces(ServerOptions.NO_PORT, true)));
    sql(blocks("sql").getFirst().strip().split(";\\s*", 0));
  }

  @AfterEach
  void stop() {
    server.close();
    database.close();
  }

  private void sql(String... statements) {
    try (Session session = database.connect("")) {
      Arrays.stream(statements)
          .forEach(sql -> session.prepare(sql).execute(List.of(), 0, 0).close());
    }
  }

  private JsonNode post(String query, String... headers) throws Exception {
    return postBody(JSON.writeValueAsString(Map.of("query", query)), headers);
  }

  private JsonNode postBody(String body, String... headers) throws Exception {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(server.httpUrl() + "/graphql"))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body));
    return JSON.readTree(
        HTTP.send(
                (headers.length == 0 ? request : request.headers(headers)).build(),
                HttpResponse.BodyHandlers.ofString())
            .body());
  }

  private void assertState(String state, String query) throws Exception {
    JsonNode answer = post(query);
    assertEquals(state, answer.at("/errors/0/extensions/state").asText(), answer.toString());
  }

  @Test
  void theRequestsOfTheManualGetItsResponses() throws Exception {
    List<String> requests = blocks("graphql");
    assertEquals(5, requests.size());
    for (int i = 0; i < requests.size(); i++) {
      assertEquals(JSON.readTree(blocks("json").get(i)), post(requests.get(i)), requests.get(i));
    }
  }

  private HttpResponse<String> get(String query, String rest, String accept) throws Exception {
    String url = server.httpUrl() + "/graphql?query=" + URLEncoder.encode(query, UTF_8) + rest;
    return HTTP.send(
        HttpRequest.newBuilder(URI.create(url)).header("Accept", accept).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void aGetRequestRunsQueriesAndChangesNothing() throws Exception {
    String both =
        "query one($n: Int) { lamp(where: {id: {eq: $n}}) { name } }"
            + " mutation all { delete_lamp(where: {}) { count } }";
    assertEquals(
        "{\"data\":{\"lamp\":[{\"name\":\"torch\"}]}}",
        get(both, "&operationName=one&variables=%7B%22n%22:3%7D", "*/*").body());
    assertEquals(405, get(both, "&operationName=all", "*/*").statusCode());
    assertEquals(400, get(both, "&operationName=one&variables=1", "*/*").statusCode());
    sql("CREATE VIEW counter AS SELECT pg_try_advisory_lock(1) AS n");
    assertTrue(JSON.readTree(get("{ counter { n } }", "", "*/*").body()).has("errors"));
    assertEquals("true", post("{ counter { n } }").at("/data/counter/0/n").asText());
    assertEquals(3, post("{ lamp { id } }").at("/data/lamp").size());
  }

  @Test
  void theMediaTypeOfGraphQlHasStatusCodes() throws Exception {
    String type = "application/graphql-response+json";
    HttpResponse<String> good = get("{ lamp { id } }", "", type + ", application/json;q=0.9");
    assertEquals(200, good.statusCode());
    assertTrue(good.headers().firstValue("Content-Type").orElseThrow().startsWith(type));
    for (String invalid : List.of("{ lamp { nothing } }", "{")) {
      assertEquals(400, get(invalid, "", type).statusCode());
      assertEquals(200, get(invalid, "", "application/json").statusCode());
    }
  }

  @Test
  void aFloatThatGraphQlLacksIsAnErrorOfItsField() throws Exception {
    sql(
        "CREATE TABLE m (id INT PRIMARY KEY, x FLOAT8)",
        "INSERT INTO m VALUES (1, 'NaN'), (2, 0.5)");
    JsonNode answer = post("{ m { x } }");
    assertEquals("[{\"x\":null},{\"x\":0.5}]", answer.at("/data/m").toString());
    assertEquals("[\"m\",0,\"x\"]", answer.at("/errors/0/path").toString());
    assertTrue(post("mutation { delete_m(where: {}) { rows { x } } }").path("data").isNull());
    assertEquals(2, post("{ m { id } }").at("/data/m").size());
  }

  @Test
  void aNegativeZeroKeepsItsSign() throws Exception {
    sql("CREATE TABLE m (id INT PRIMARY KEY, x FLOAT8, y REAL, z FLOAT8[], v VECTOR(1))");
    String insert =
        "mutation($x: Float, $v: Vector) { insert_m(rows: [{id: 1, x: $x, y: $x, z: [$x], v: $v}]) { count } }";
    String answer =
        postBody(
                "{\"query\": \"%s\", \"variables\": {\"x\": -0.0, \"v\": [-0.0]}}"
                    .formatted(insert))
            .toString();
    assertEquals(
        "[{\"x\":-0.0,\"y\":-0.0,\"z\":[-0.0],\"v\":[-0.0]}]",
        post("{ m { x y z v } }").at("/data/m").toString(),
        answer);
  }

  @Test
  void aMissingOrNullVariableNeverWidensAFilter() throws Exception {
    for (String value : List.of("", " = null")) {
      String test = "($v: IntFilter" + value + ") ";
      for (String request :
          List.of(
              "mutation" + test + "{ delete_lamp(where: {id: $v}) { count } }",
              "mutation"
                  + test
                  + "{ delete_lamp(where: {_or: [{id: {eq: 9}}, {id: $v}]}) { count } }",
              "mutation"
                  + test
                  + "{ update_lamp(set: {watts: 0}, where: {room: {id: $v}}) { count } }",
              "mutation($v: Int"
                  + value
                  + ") { delete_lamp(where: {id: {gt: 0, lt: $v}}) { count } }",
              "mutation($v: lamp_filter" + value + ") { delete_lamp(where: {_not: $v}) { count } }",
              "query"
                  + test
                  + "{ room { ...lit } } fragment lit on room { lamp(where: {_and: [{id: $v}]}) { id } }")) {
        assertState("22023", request);
      }
    }
    assertEquals(
        3, post("query($v: lamp_filter) { lamp_count(where: $v) }").at("/data/lamp_count").asInt());
    assertEquals(
        1,
        post("query($v: Int = 1) { lamp_count(where: {id: {eq: $v}}) }")
            .at("/data/lamp_count")
            .asInt());
  }

  @Test
  void theQueryTextMayHoldALongListOfValues() throws Exception {
    assertEquals(
        1,
        post("{ room(where: {id: {in: [" + "1 ".repeat(15_001) + "]}}) { id } }")
            .findValues("id")
            .size());
  }

  @Test
  void aFieldTakesOneStatementHoweverManyParentsItHas() throws Exception {
    sql(
        "INSERT INTO room SELECT x, 'room' FROM generate_series(10, 59) AS g(x)",
        "INSERT INTO lamp (id, name, room_id) SELECT x, 'lamp', 10 + x % 50 FROM generate_series(10, 209) AS g(x)",
        "SELECT pg_stat_statements_reset()");
    assertEquals(202, post("{ room { lamp { room { id } } } }").findValues("id").size());
    try (Session session = database.connect("");
        Result calls =
            session
                .prepare(
                    "SELECT CAST(SUM(calls) AS BIGINT) FROM pg_stat_statements WHERE query NOT LIKE '%reset%'")
                .execute(List.of(), 0, 0)) {
      assertEquals(3L, database.values().toJava(calls.next().column(0), 0));
    }
  }

  @Test
  void pagesReturnEachRowOnceInEveryOrder() throws Exception {
    sql(
        "INSERT INTO lamp (id, name, watts) SELECT x, 'n' || x % 2, NULLIF(x % 3, 0) FROM generate_series(10, 18) AS g(x)");
    for (String order :
        List.of(
            "[]", "{watts: ASC}", "[{watts: DESC}, {name: ASC}]", "[{name: DESC}, {watts: ASC}]")) {
      List<JsonNode> paged = new ArrayList<>();
      for (String after = "null"; !after.isEmpty(); ) {
        JsonNode page =
            post("{ lamp(orderBy: " + order + ", first: 2, after: " + after + ") { id _cursor } }");
        paged.addAll(page.findValues("id"));
        after = page.at("/data/lamp/1/_cursor").toString();
      }
      assertEquals(12, paged.size(), order);
      assertEquals(post("{ lamp(orderBy: " + order + ") { id } }").findValues("id"), paged);
    }
  }

  @Test
  void aFailedMutationUndoesTheWholeRequest() throws Exception {
    assertState(
        "23505",
        "mutation { delete_wire(where: {}) { count } insert_room(rows: [{id: 1, name: \"x\"}]) { count } }");
    assertEquals(2, post("{ wire_count }").at("/data/wire_count").asInt());
  }

  @Test
  void valuesOfManyTypesComeBackAsTheyWereSent() throws Exception {
    sql(
        "CREATE TABLE \"odd name\" (id BIGINT PRIMARY KEY, n NUMERIC, t TIMESTAMP, j JSONB, a INT[], v VECTOR(2), i INTERVAL, x TEXT)");
    assertEquals(
        """
        {"data":{"insert_odd_name":{"rows":[{"id":"9007199254740993","n":"1.50","t":"2026-01-02T03:04:00","j":{"a":[1]},"a":[1,null],"v":[1.0,2.5],"i":"2 00:00:00","x":null}]}}}\
        """,
        post("""
        mutation { insert_odd_name(rows: {id: "9007199254740993", n: "1.50", t: "2026-01-02T03:04:00", j: {a: [1]},
          a: [1, null], v: [1, 2.5], i: "2 days"}) { rows { id n t j a v i x } } }\
        """)
            .toString());
  }

  @Test
  void limitsAndBadInputGiveErrors() throws Exception {
    assertState("22023", "{ lamp(after: \"nonsense\") { id } }");
    assertState("22023", "mutation { delete_lamp(where: {id: {eq: null}}) { count } }");
    assertTrue(post("{ lamp {").has("errors"));
    assertTrue(
        post("{ lamp { " + "room { lamp { ".repeat(10) + "id" + " } }".repeat(11))
            .at("/errors/0/message")
            .asText()
            .contains("depth"));
    sql(
        "INSERT INTO lamp (id, name, room_id) SELECT x, 'n', 1 FROM generate_series(10, 400) AS g(x)");
    assertState("54000", "{ lamp { room { lamp { id } } } }");
  }

  @Test
  void theSchemaFollowsPrivileges() throws Exception {
    sql("CREATE USER ann PASSWORD 'a long password'", "GRANT SELECT ON lamp TO ann");
    assertState("28000", "{ lamp { id } }");
    String login =
        "Basic "
            + Base64.getEncoder()
                .encodeToString("ann:a long password".getBytes(StandardCharsets.UTF_8));
    JsonNode schema =
        post(
            "{ __schema { queryType { fields { name } } mutationType { name } } }",
            "Authorization",
            login);
    assertEquals(
        Set.of("_role", "lamp", "lamp_by_key", "lamp_count"),
        Set.copyOf(schema.findValuesAsText("name")));
  }

  @Test
  void aTokenNarrowsTheSchemaAndPinsItsSettings() throws Exception {
    sql("CREATE USER ann PASSWORD 'a long password'", "GRANT ALL ON room, lamp TO ann");
    String token;
    try (Session owner = database.connect("ann");
        Result created =
            owner
                .prepare("CREATE TOKEN ON room ALLOW SELECT SET app.tenant = 'north'")
                .execute(List.of(), 0, 0)) {
      token = ((BytesColumn) Objects.requireNonNull(created.next()).column(0)).string(0);
    }
    String password =
        Base64.getEncoder().encodeToString(("ann:" + token).getBytes(StandardCharsets.UTF_8));
    for (String login : List.of("Bearer " + token, "Basic " + password)) {
      assertEquals(
          List.of("hall"),
          post("{ room { name } }", "Authorization", login).findValuesAsText("name"));
      JsonNode schema =
          post(
              "{ __schema { queryType { fields { name } } mutationType { name } } }",
              "Authorization",
              login);
      assertEquals(
          Set.of("_role", "room", "room_by_key", "room_count"),
          Set.copyOf(schema.findValuesAsText("name")));
      assertEquals(
          "42501",
          post("{ room { name } }", "Authorization", login, "Phenix-Settings", "app.tenant=south")
              .at("/errors/0/extensions/state")
              .asText());
    }
  }

  @Test
  void graphqlJsAcceptsTheIntrospectedSchema() throws Exception {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "node -e \"require('graphql')\"").start().waitFor() == 0,
        "npm install graphql");
    Process node =
        new ProcessBuilder(
                "node",
                "-e",
                """
                const g = require('graphql');
                fetch(process.argv[1], {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify({query: g.getIntrospectionQuery()})})
                  .then(answer => answer.json()).then(answer => {
                    const schema = g.buildClientSchema(answer.data);
                    console.log(g.validateSchema(schema).join(), g.validate(schema, g.parse('{ lamp { name } }')).join(), 'valid');
                  });\
                """,
                server.httpUrl() + "/graphql")
            .redirectErrorStream(true)
            .start();
    assertEquals(
        "valid", new String(node.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
  }
}
