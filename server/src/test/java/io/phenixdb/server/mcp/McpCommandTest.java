package io.phenixdb.server.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** An assistant at the other end of the pipes: a JSON message a line. */
@Tag("long")
class McpCommandTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final String URL = "jdbc:phenix:mem:assistant";

  private final ExecutorService threads = Executors.newSingleThreadExecutor();
  private Connection database;
  private Future<Integer> command;
  private BufferedWriter to;
  private BufferedReader from;
  private int lastId;

  @BeforeEach
  void start() throws IOException, SQLException {
    database = DriverManager.getConnection(URL);
    run("CREATE TABLE city (id INT PRIMARY KEY, name VARCHAR, story VARCHAR)");
    run(
        "INSERT INTO city VALUES (1, 'Oslo', 'a fjord'), (2, 'Rome', 'seven hills'), (3, 'Bonn', NULL)");
    run("CREATE FULLTEXT INDEX city_story ON city (story)");
    // Not java.io's pipes, which break when a thread has ended that wrote into them.
    Pipe questions = Pipe.open();
    Pipe answers = Pipe.open();
    to = new BufferedWriter(Channels.newWriter(questions.sink(), StandardCharsets.UTF_8));
    from = new BufferedReader(Channels.newReader(answers.source(), StandardCharsets.UTF_8));
    McpCommand mcp =
        new McpCommand(
            Channels.newInputStream(questions.source()),
            Channels.newOutputStream(answers.sink()),
            "1");
    command =
        threads.submit(
            () -> new CommandLine(mcp).execute(URL, "--notes", "--rows", "2", "--timeout", "3600"));
    assertEquals("{}", ask("ping", Map.of()).toString(), "a ping may precede the greeting");
    JsonNode hello =
        ask(
            "initialize",
            Map.of(
                "protocolVersion",
                "2025-06-18",
                "capabilities",
                Map.of(),
                "clientInfo",
                Map.of("name", "test", "version", "1")));
    assertEquals("phenixdb", hello.at("/serverInfo/name").asText());
    assertEquals("2025-06-18", hello.path("protocolVersion").asText());
    send(Map.of("jsonrpc", "2.0", "method", "notifications/initialized"));
  }

  @AfterEach
  void end() throws Exception {
    to.close();
    assertEquals(0, command.get(), "it ends with its input");
    threads.shutdown();
    run("DROP TABLE city");
    run("DROP TABLE assistant_note, assistant_note_feedback CASCADE");
    database.close();
  }

  private void run(String sql) throws SQLException {
    try (Statement statement = database.createStatement()) {
      statement.execute(sql);
    }
  }

  private void send(Map<String, Object> message) throws IOException {
    to.write(MAPPER.writeValueAsString(message));
    to.write('\n');
    to.flush();
  }

  private JsonNode ask(String method, Map<String, Object> parameters) throws IOException {
    int id = ++lastId;
    send(Map.of("jsonrpc", "2.0", "id", id, "method", method, "params", parameters));
    JsonNode answer = MAPPER.readTree(from.readLine());
    assertEquals(id, answer.path("id").asInt(), answer.toString());
    return answer.path("result");
  }

  private JsonNode call(String tool, Map<String, Object> arguments) throws IOException {
    return ask("tools/call", Map.of("name", tool, "arguments", arguments));
  }

  private String answer(String tool, Map<String, Object> arguments) throws IOException {
    JsonNode result = call(tool, arguments);
    assertFalse(result.path("isError").asBoolean(), result.toString());
    return result.at("/content/0/text").asText();
  }

  private String query(String sql) throws IOException {
    return answer("query", Map.of("sql", sql));
  }

  private String refusal(String sql) throws IOException {
    JsonNode result = call("query", Map.of("sql", sql));
    assertTrue(result.path("isError").asBoolean(), sql + " gave " + result);
    return result.at("/content/0/text").asText().substring(0, 5);
  }

  @Test
  void anAssistantFindsItsWay() throws IOException {
    List<String> names = new ArrayList<>();
    ask("tools/list", Map.of())
        .path("tools")
        .forEach(tool -> names.add(tool.path("name").asText()));
    assertEquals(
        List.of(
            "list_tables",
            "describe_table",
            "query",
            "search",
            "remember",
            "recall",
            "forget",
            "give_feedback",
            "supersede",
            "forget_everything"),
        names);
    assertTrue(answer("list_tables", Map.of()).contains("[\"main\",\"assistant_note\",\"TABLE\""));
    String made = answer("describe_table", Map.of("table", "main.City"));
    assertTrue(made.contains("PRIMARY KEY (id)"), made);
    assertTrue(made.contains("CREATE FULLTEXT INDEX city_story ON main.city (story)"), made);
    assertTrue(
        answer("search", Map.of("table", "city", "words", "Where are hills?")).contains("Rome"));
  }

  @Test
  void aSearchLeavesOutVectorsAndKeepsAColumnNamedScore() throws Exception {
    run(
        "ALTER TABLE city ADD score INT DEFAULT 4711, ADD e VECTOR(1) DEFAULT '[0.125]', ADD h HALFVEC(1) DEFAULT '[0.125]', ADD s SPARSEVEC(1) DEFAULT '{1:0.125}/1'");
    String found = answer("search", Map.of("table", "city", "words", "hills"));
    assertTrue(found.contains("\"seven hills\",4711]"), found);
  }

  @Test
  void viewsAreDescribed() throws Exception {
    for (String kind : List.of("VIEW", "MATERIALIZED VIEW")) {
      run("CREATE " + kind + " v AS SELECT 1 AS answer");
      String made = answer("describe_table", Map.of("table", "v"));
      run("DROP " + kind + " v");
      assertTrue(made.startsWith("CREATE " + kind) && made.contains("answer"), made);
    }
  }

  @Test
  void aRequestOfTheCurrentRevisionNamesItsVersion() throws IOException {
    String prefix = "io.modelcontextprotocol/";
    Map<String, Object> meta =
        Map.of(prefix + "protocolVersion", "2026-07-28", prefix + "clientCapabilities", Map.of());
    for (String method : List.of("server/discover", "tools/list")) {
      JsonNode result = ask(method, Map.of("_meta", meta));
      assertEquals("complete", result.path("resultType").asText());
      assertTrue(result.path("ttlMs").isNumber() && result.has("cacheScope"), result.toString());
    }
    assertEquals(
        "2026-07-28",
        ask("server/discover", Map.of("_meta", meta)).at("/supportedVersions/0").asText());
    for (String version : List.of("1900-01-01", "2026-07-28")) {
      Map<String, Object> incomplete = Map.of("_meta", Map.of(prefix + "protocolVersion", version));
      send(Map.of("jsonrpc", "2.0", "id", version, "method", "tools/list", "params", incomplete));
      assertEquals(
          version.startsWith("1900") ? -32_022 : -32_602,
          MAPPER.readTree(from.readLine()).at("/error/code").asInt());
    }
  }

  /** It sends more calls than run at once, so the last query waits until they have ended. */
  @Test
  void cancelledQueriesEndAndGetNoAnswer() throws Exception {
    Map<String, Object> call =
        Map.of("name", "query", "arguments", Map.of("sql", "SELECT pg_sleep(3600)"));
    for (int id = 100; id < 112; id++) {
      send(Map.of("jsonrpc", "2.0", "id", id, "method", "tools/call", "params", call));
    }
    while (count("SELECT COUNT(*) FROM pg_stat_activity WHERE query LIKE 'SELECT pg_sleep%'")
        == 0) {
      Thread.yield();
    }
    for (int id = 100; id < 112; id++) {
      send(
          Map.of(
              "jsonrpc",
              "2.0",
              "method",
              "notifications/cancelled",
              "params",
              Map.of("requestId", id)));
    }
    assertTrue(query("VALUES 1").contains("[[1]]"));
  }

  @Test
  void aCancelledToolThatWaitsToWriteStoresNothing() throws Exception {
    String waiters = "SELECT COUNT(*) FROM pg_locks WHERE NOT granted";
    database.setAutoCommit(false);
    run("LOCK TABLE assistant_note");
    Map<String, Object> call = Map.of("name", "remember", "arguments", Map.of("text", "late"));
    send(Map.of("jsonrpc", "2.0", "id", 100, "method", "tools/call", "params", call));
    while (count(waiters) == 0) {
      Thread.yield();
    }
    send(
        Map.of(
            "jsonrpc",
            "2.0",
            "method",
            "notifications/cancelled",
            "params",
            Map.of("requestId", 100)));
    while (count(waiters) > 0) {
      Thread.yield();
    }
    database.setAutoCommit(true);
    assertEquals(0, count("SELECT COUNT(*) FROM assistant_note"));
  }

  private int count(String query) throws SQLException {
    try (Statement statement = database.createStatement();
        ResultSet count = statement.executeQuery(query)) {
      assertTrue(count.next());
      return count.getInt(1);
    }
  }

  @Test
  void anAnswerStaysWithinItsLimit() throws IOException {
    for (int columns : List.of(10, 20, 200)) {
      String wide = String.join(", ", Collections.nCopies(columns, "REPEAT('\"', 4000)"));
      String answer = query("SELECT " + wide + " FROM city");
      assertTrue(answer.length() <= 100_000, columns + " columns gave " + answer.length());
      assertTrue(MAPPER.readTree(answer).has("more"));
    }
  }

  @Test
  void aQueryGivesItsFirstRows() throws IOException {
    assertEquals(
        "{\"columns\":[\"id\",\"story\"],\"rows\":[[2,\"seven hills\"],[3,null]]}",
        query("SELECT id, story FROM city WHERE id > 1 ORDER BY id"));
    JsonNode cut = MAPPER.readTree(query("SELECT * FROM city"));
    assertEquals(2, cut.path("rows").size());
    assertTrue(cut.has("more"));
    assertTrue(query("SELECT REPEAT('x', 100000)").length() < 5_000);
  }

  @Test
  void nothingIsChangedAndNothingOutsideIsRead() throws IOException {
    assertEquals("42P01", refusal("SELECT * FROM town"));
    assertEquals("25006", refusal("DELETE FROM city RETURNING id"));
    assertEquals("0A000", refusal("DELETE FROM city"));
    assertEquals("0A000", refusal("SET enable_external_access = on"));
    assertEquals("42501", refusal("SELECT * FROM read_csv('/etc/passwd')"));
    assertEquals(
        "42501", refusal("SELECT set_config('default_transaction_read_only', 'off', false)"));
    assertEquals("25006", refusal("INSERT INTO city VALUES (9, '', '') RETURNING id"));
    assertEquals("{\"columns\":[\"n\"],\"rows\":[[3]]}", query("SELECT COUNT(*) AS n FROM city"));
  }

  @Test
  void aQueryHasNoSideEffects() throws IOException, SQLException {
    run("CREATE SEQUENCE counter");
    run(
        "CREATE FUNCTION announce() RETURNS int LANGUAGE plpgsql AS $$BEGIN NOTIFY news; RETURN 1; END$$");
    run(
        "CREATE FUNCTION clear() RETURNS int LANGUAGE plpgsql AS $$BEGIN DELETE FROM city; RETURN 1; END$$");
    run(
        "CREATE PROCEDURE escape(OUT n int) LANGUAGE plpgsql AS $$BEGIN COMMIT; SET TRANSACTION READ WRITE; DELETE FROM city; END$$");
    for (String call :
        List.of(
            "setval('counter', 7)",
            "nextval('counter')",
            "pg_terminate_backend(1)",
            "pg_cancel_backend(1)",
            "pg_advisory_lock(1)",
            "pg_try_advisory_xact_lock(1)",
            "pg_notify('news', '')",
            "set_config('app.tenant', 'other', true)",
            "pg_stat_statements_reset()",
            "announce()",
            "clear()")) {
      assertTrue(Set.of("42501", "25006").contains(refusal("SELECT " + call)), call);
    }
    assertEquals("25006", refusal("EXPLAIN ANALYZE DELETE FROM city"));
    assertEquals("0A000", refusal("CALL escape(NULL)"));
    assertTrue(query("SELECT COUNT(*) FROM city").contains("[[3]]"));
    assertTrue(query("SHOW enable_side_effects").contains("off"));
    assertTrue(query("SHOW CREATE TABLE city").contains("story"));
  }

  @Test
  void callsThatDoNotWaitForEachOtherAreAllAnsweredAlsoWhenTheInputEnds() throws IOException {
    Set<Integer> open = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      open.add(++lastId);
      Map<String, Object> call = Map.of("name", "query", "arguments", Map.of("sql", "VALUES 1"));
      send(Map.of("jsonrpc", "2.0", "id", lastId, "method", "tools/call", "params", call));
    }
    to.close();
    while (!open.isEmpty()) {
      JsonNode answer = MAPPER.readTree(from.readLine());
      assertTrue(open.remove(answer.path("id").asInt()), answer.toString());
      assertFalse(answer.at("/result/isError").asBoolean(true), answer.toString());
    }
  }

  @Test
  void aLineThatIsNoMessageIsRefusedAndTheNextOneAnswered() throws IOException {
    to.write("\n{\"jsonrpc\": \n[1]\n");
    to.flush();
    for (int line = 0; line < 2; line++) {
      JsonNode answer = MAPPER.readTree(from.readLine());
      assertEquals(-32_700, answer.at("/error/code").asInt(), answer.toString());
      assertTrue(answer.path("id").isNull(), answer.toString());
    }
    assertTrue(query("VALUES 1").contains("[[1]]"));
  }

  @Test
  void aBatchIsAnsweredByOneArray() throws IOException {
    Map<String, Object> notification =
        Map.of("jsonrpc", "2.0", "method", "notifications/initialized");
    List<Object> batch = new ArrayList<>(List.of(notification, "no message"));
    batch.add(Map.of("jsonrpc", "2.0", "id", "p", "method", "ping"));
    for (int id = 100; id < 120; id++) {
      Map<String, Object> call =
          Map.of("name", "query", "arguments", Map.of("sql", "VALUES " + id));
      batch.add(Map.of("jsonrpc", "2.0", "id", id, "method", "tools/call", "params", call));
    }
    to.write(MAPPER.writeValueAsString(List.of(notification)) + "\n");
    to.write(MAPPER.writeValueAsString(batch) + "\n");
    to.close();
    Map<String, JsonNode> answers = new HashMap<>();
    MAPPER.readTree(from.readLine()).forEach(each -> answers.put(each.path("id").asText(), each));
    assertEquals(22, answers.size(), answers.toString());
    assertEquals(-32_600, answers.get("null").at("/error/code").asInt());
    assertEquals("{}", answers.get("p").path("result").toString());
    for (int id = 100; id < 120; id++) {
      String rows = answers.get("" + id).at("/result/content/0/text").asText();
      assertTrue(rows.contains("[[" + id + "]]"), rows);
    }
  }

  @Test
  void notesTakeFeedbackAndAreSupersededAndForgotten() throws IOException {
    answer("remember", Map.of("text", "I am vegetarian", "subject", "Ann"));
    Map<String, Object> question = Map.of("words", "Which food is fine?");
    assertFalse(answer("recall", question).contains("vegetarian"));
    assertEquals(
        "noted", answer("give_feedback", Map.of("id", 1, "useful", true, "question", "fine food")));
    assertEquals("no such note", answer("give_feedback", Map.of("id", 9, "useful", false)));
    assertTrue(answer("recall", question).contains("vegetarian"));
    assertEquals("note 2", answer("supersede", Map.of("id", 1, "text", "I am vegan")));
    assertEquals("no such note", answer("supersede", Map.of("id", 1, "text", "I eat fish")));
    assertFalse(answer("recall", Map.of("words", "Ann")).contains("vegetarian"));
    assertEquals(
        "deleted 2 notes, and erased them from the files", answer("forget_everything", Map.of()));
  }

  @Test
  void notesAreFoundByTheirWords() throws IOException {
    assertEquals("note 1", answer("remember", Map.of("text", "Ann prefers tea")));
    assertEquals("note 2", answer("remember", Map.of("text", "Bob has a dog")));
    String dogs = answer("recall", Map.of("words", "dogs"));
    assertTrue(dogs.contains("[[2,\"Bob has a dog\","), dogs);
    assertEquals("forgotten", answer("forget", Map.of("id", 2)));
    assertEquals("no such note", answer("forget", Map.of("id", 2)));
    assertTrue(answer("recall", Map.of()).contains("[[1,\"Ann prefers tea\","));
    JsonNode nothing = call("remember", Map.of("text", " "));
    assertTrue(nothing.path("isError").asBoolean());
  }
}
