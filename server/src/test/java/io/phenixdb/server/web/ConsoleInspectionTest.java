package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Definitions, long values and column profiles in a headless Chromium; skipped without one. */
@Tag("long")
class ConsoleInspectionTest {

  private static final String SCHEMA =
      """
      CREATE TABLE customer (id INT PRIMARY KEY, email TEXT UNIQUE, created TIMESTAMPTZ NOT NULL);
      CREATE INDEX by_email ON customer (lower(email));
      CREATE SCHEMA "Sales";
      CREATE TABLE "Sales"."order" (id INT, customer INT REFERENCES customer) PARTITION BY RANGE (id);
      CREATE TABLE "Sales".early PARTITION OF "Sales"."order" FOR VALUES FROM (0) TO (10);
      CREATE VIEW recent AS SELECT id FROM customer;
      CREATE MATERIALIZED VIEW totals AS SELECT count(*) AS n FROM customer;
      CREATE SEQUENCE ticket START 5;
      CREATE FUNCTION twice(x INT) RETURNS INT LANGUAGE sql RETURN 2 * x;
      CREATE FUNCTION twice(x TEXT) RETURNS TEXT LANGUAGE sql RETURN x || x;
      CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END';
      CREATE TRIGGER kept BEFORE INSERT ON customer FOR EACH ROW EXECUTE FUNCTION keep();
      CREATE PROPERTY GRAPH people VERTEX TABLES (customer)\
      """;

  @TempDir private static Path folder;
  private static Database database;
  private static PhenixServer server;
  private static Browser browser;
  private static ConsolePage page;

  @BeforeAll
  static void start() throws Exception {
    Optional<Path> program = Browser.find();
    assumeTrue(program.isPresent(), "there is no Chromium on the PATH");
    database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
    server = PhenixServer.start(database, ServerOptions.onLoopback(0));
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement()) {
      for (String sql : SCHEMA.split(";\n", -1)) {
        statement.execute(sql);
      }
    }
    browser = new Browser(program.get(), folder.resolve("profile"));
    page = new ConsolePage(browser);
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
      server.close();
      database.close();
    }
  }

  @BeforeEach
  void openPage() throws Exception {
    browser.look(1280, 800, false);
    page.open(server);
  }

  @AfterEach
  void nothingWentWrongInThePage() {
    assertEquals(List.of(), browser.forgetProblems());
  }

  @Test
  void aTableShowsItsKeysAndTheWholeNamesOfItsColumns() throws Exception {
    browser.evaluate(
        "document.querySelectorAll('.schema details:not(.system)').forEach(one => one.open = true)");
    page.click("☰");
    page.keepAllLooks("objects");
    assertEquals(
        List.of(
            "id", "email", "created", "customer_pkey", "customer_email_key", "by_email", "kept"),
        page.texts("[data-name=customer] li .name"));
    assertEquals(
        List.of("FOREIGN KEY (customer) REFERENCES customer(id)"),
        page.texts(".schema-list > [data-name*=order] > ul .constraint small"));
    assertEquals(
        List.of("\"Sales\".early"), page.texts("[data-name*=order] > .object > summary .name"));
    assertTrue(
        browser
            .evaluate(
                "[...document.querySelectorAll('[data-name=customer] li .name')].every(one => one.scrollWidth <= one.clientWidth)")
            .asBoolean());
  }

  @Test
  void everyObjectShowsItsDefinition() throws Exception {
    assertEquals(
        List.of("keep()", "twice(x integer)", "twice(x text)"), page.texts(".entry.routine"));
    assertEquals(List.of("ticket"), page.texts(".entry.sequence"));
    assertDefinition(
        "customer",
        "CREATE TABLE main.customer",
        "UNIQUE (email)",
        "INDEX by_email",
        "CREATE TRIGGER kept");
    assertDefinition("\"sales\".\"order\"", "PARTITION BY RANGE (id)");
    assertDefinition("\"sales\".early", "PARTITION OF");
    assertDefinition("recent", "CREATE VIEW main.recent");
    assertDefinition("totals", "CREATE MATERIALIZED VIEW main.totals");
    assertDefinition("people", "CREATE PROPERTY GRAPH main.people");
    assertDefinition("ticket", "START WITH 5");
    assertDefinition("twice(x text)", "RETURNS text");
  }

  @Test
  void theFilterFindsObjectsInsideOfGroups() throws Exception {
    browser.evaluate("document.querySelector('.schema input').focus()");
    browser.type("TICK");
    assertEquals(
        "Sequences ticket",
        browser
            .evaluate(
                "document.querySelector('.schema-list').innerText.trim().replace(/\\s+/g, ' ')")
            .asText());
  }

  @Test
  void aLongValueIsIndentedWithoutLossAndCanBeSearched() throws Exception {
    page.run(
        "SELECT CAST('{\"id\":12345678901234567890,\"id\":[1.10,{}],\"a, \\\"b\":\"<i>[ID]\"}' AS JSON) AS doc");
    page.await(".grid-row");
    page.doubleClickOn(".grid-row .cell");
    browser.await("document.querySelector('.viewer')");
    assertEquals(
        List.of(
            """
            {
              "id": 12345678901234567890,
              "id": [
                1.10,
                {}
              ],
              "a, \\"b": "<i>[ID]"
            }\
            """),
        page.texts(".viewer pre"));
    browser.type("id");
    assertEquals(List.of("id", "id", "ID"), page.texts(".viewer mark"));
    page.keepAllLooks("viewer");
    browser.type("]");
    assertEquals(List.of("1 match"), page.texts(".viewer .count"));
    closeViewer();
    browser.press("Enter", ConsolePage.ENTER, 0);
    browser.await("document.querySelector('.viewer')");
  }

  @Test
  void theProfileDescribesTheLoadedRows() throws Exception {
    page.run(
        """
        SELECT NULLIF(n, 1) AS n, 9007199254740992 + MOD(n, 2) AS big, DATE '2020-01-01' + n AS seen,
          CASE WHEN n <= 400 THEN 'few' ELSE 'many' END AS kind, CAST(NULL AS INT) AS unset
        FROM generate_series(1, 1600) AS g (n)\
        """);
    page.click("Profile");
    assertEquals(List.of("500 of 500+ rows"), page.texts(".drawing-bar .hint"));
    page.click("Load the rest");
    browser.await("document.querySelector('.drawing-bar').textContent === '1,600 of 1,600 rows'");
    assertEquals(List.of("1 (0.1 %)", "1,599", "2", "1600", "801", ""), profile(1));
    assertEquals(List.of("9007199254740992", "9007199254740993"), profile(2).subList(2, 4));
    assertEquals(List.of("0", "1,600", "2020-01-02", "2024-05-19", "", ""), profile(3));
    assertEquals(List.of("0", "2", "", "", "", "many1,200few400"), profile(4));
    assertEquals(List.of("1,600 (100.0 %)", "0", "", "", "", ""), profile(5));
    assertEquals(
        "2 to 101: 100",
        browser.evaluate("document.querySelector('.histogram span').title").asText());
  }

  private static List<String> profile(int column) throws Exception {
    return page.texts(".profile tbody tr:nth-child(" + column + ") td");
  }

  private static void assertDefinition(String object, String... parts) throws Exception {
    browser.evaluate(
        "document.querySelector(`[data-name='%s'] [title^='Show the definition']`).click()"
            .formatted(object));
    browser.await("document.querySelector('.viewer')");
    String definition = page.texts(".viewer pre").getFirst();
    for (String part : parts) {
      assertTrue(definition.contains(part), definition);
    }
    closeViewer();
  }

  private static void closeViewer() throws Exception {
    page.click("Close");
    browser.await("!document.querySelector('.viewer')");
  }
}
