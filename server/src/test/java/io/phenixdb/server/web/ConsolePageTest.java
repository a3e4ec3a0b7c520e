package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.server.http.PhenixServer;
import io.phenixdb.server.http.ServerOptions;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterProvider;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The console's page in a headless Chromium, over the demo's papers; skipped where there is no
 * Chromium. What it looked like lies in {@code target/screenshots} afterwards.
 */
@Tag("long")
class ConsolePageTest {

  private static final String NEAR_AND_CITED =
      """
      -- near in meaning to paper 43, and who cites it
      SELECT g.a AS citing, g.b AS cited, n.topic, n.distance, n.embedding
      FROM (SELECT id, topic, embedding,
                   embedding <=> (SELECT embedding FROM paper WHERE id = 43) AS distance
            FROM paper ORDER BY distance LIMIT 400) AS n
      JOIN GRAPH_TABLE (citations MATCH (a IS paper)-[IS cites]->(b IS paper)
           COLUMNS (a.id AS a, b.id AS b)) AS g ON g.b = n.id
      ORDER BY n.distance LIMIT 300\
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
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
      loadPapers(connection);
    }
    browser = new Browser(program.get(), folder.resolve("profile"));
    page = new ConsolePage(browser);
  }

  private static void loadPapers(Connection connection) throws Exception {
    run(
        connection,
        "CREATE TABLE paper (id INT PRIMARY KEY, paper VARCHAR, topic VARCHAR, words INT,"
            + " embedding VECTOR(64))",
        "CREATE TABLE cites (citing INT REFERENCES paper, cited INT REFERENCES paper,"
            + " PRIMARY KEY (citing, cited))",
        "COPY paper FROM '" + demoFile("papers.csv") + "' (FORMAT CSV, HEADER)",
        "COPY cites FROM '" + demoFile("cites.csv") + "' (FORMAT CSV, HEADER)",
        "CREATE VECTOR INDEX paper_embedding ON paper (embedding) DISTANCE COSINE",
        "CREATE PROPERTY GRAPH citations VERTEX TABLES (paper) EDGE TABLES (cites"
            + " SOURCE KEY (citing) REFERENCES paper (id) DESTINATION KEY (cited) REFERENCES paper (id))",
        "ALTER TABLE paper SET TIER WARM WHERE id > 900",
        "ALTER TABLE paper SET TIER COLD WHERE id > 1800");
  }

  private static Path demoFile(String name) throws Exception {
    URL file = PhenixServer.class.getResource("/io/phenixdb/server/demo/" + name);
    return Path.of(Optional.ofNullable(file).orElseThrow().toURI());
  }

  private static void run(Connection connection, String... statements) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : statements) {
        statement.execute(sql);
      }
    }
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

  /** Pixels of the drawing that something was painted on, in colours other than grey. */
  private static int colouredPixels() throws Exception {
    return browser
        .evaluate(
            """
            (() => {
              const canvas = document.querySelector('canvas');
              const {data} = canvas.getContext('2d').getImageData(0, 0, canvas.width, canvas.height);
              let count = 0;
              for (let i = 0; i < data.length; i += 4) {
                count += data[i + 3] > 0 && Math.abs(data[i] - data[i + 2]) > 40;
              }
              return count;
            })()\
            """)
        .asInt();
  }

  @Test
  void vectorsAndGraphOfOneStatementAreDrawn() throws Exception {
    page.start(NEAR_AND_CITED);
    browser.await("document.querySelectorAll('.grid-row').length > 5");
    page.keepAllLooks("rows");
    page.click("Vectors");
    browser.await("document.querySelector('canvas').dataset.drawn === '300'");
    assertTrue(colouredPixels() > 2_000);
    page.keepAllLooks("vectors");
    page.click("Graph");
    browser.await("document.querySelector('canvas').dataset.settled === 'true'");
    assertTrue(colouredPixels() > 2_000);
    page.keepAllLooks("graph");
  }

  @Test
  void aVertexIsExpandedByKeysAndByAClick() throws Exception {
    String most =
        "SELECT id FROM (SELECT cited AS id FROM cites UNION ALL SELECT citing FROM cites)"
            + " GROUP BY id ORDER BY COUNT(*) DESC, id LIMIT 1";
    int vertex = number(most);
    int degree = number("SELECT COUNT(*) FROM cites WHERE " + vertex + " IN (citing, cited)");
    assertTrue(degree > 50, "degree " + degree);
    page.start(
        "SELECT * FROM GRAPH_TABLE (citations MATCH p = (a WHERE a.id = %d)-[e]-(b) COLUMNS (VERTICES(p) AS way)) LIMIT 3"
            .formatted(vertex));
    browser.await("document.querySelector('.grid-row')");
    page.click("Graph");
    browser.await("document.querySelector('canvas').dataset.drawn === '4'");
    browser.evaluate("(document.querySelector('canvas').focus(), 1)");
    browser.press("n", 'N', 0);
    browser.press("Enter", ConsolePage.ENTER, 0);
    String told = "document.querySelector('.expansion').textContent";
    browser.await(told + ".startsWith('%d: 28 of %d edges')".formatted(vertex, degree));
    browser.await("document.querySelector('canvas').dataset.settled === 'true'");
    assertEquals("29", browser.evaluate("document.querySelector('canvas').dataset.drawn").asText());
    page.keep("neighbours");
    page.click("More");
    browser.await(told + ".startsWith('%d: 53 of %d edges')".formatted(vertex, degree));
    browser.await("document.querySelector('canvas').dataset.settled === 'true'");
    browser.press("n", 'N', 0);
    clickBesideNote();
    String next = "document.querySelector('.drawing-note').textContent.split('\\n')[0]";
    browser.await("%s.startsWith(%s + ': ')".formatted(told, next));
    assertFalse(browser.evaluate(told).asText().startsWith(vertex + ":"));
  }

  @Test
  void verticesAreExpandedByThePropertyThatIsShown() throws Exception {
    int cited = number("SELECT COUNT(*) FROM cites WHERE cited = 43 OR citing = 43");
    String name = text("SELECT paper FROM paper WHERE id = 43");
    page.start(
        """
        SELECT g.a AS source, g.b AS target FROM GRAPH_TABLE (citations MATCH (a)-[e]->(b WHERE b.id = 43)
          COLUMNS (b.paper AS a, a.paper AS b)) AS g LIMIT 1\
        """);
    browser.await("document.querySelector('.grid-row')");
    page.click("Graph");
    browser.await("document.querySelector('canvas').dataset.drawn === '2'");
    browser.evaluate("(document.querySelector('canvas').focus(), 1)");
    browser.press("n", 'N', 0);
    browser.press("Enter", ConsolePage.ENTER, 0);
    browser.await(
        "document.querySelector('.expansion').textContent.includes('of %d edge')".formatted(cited));
    assertTrue(
        browser
            .evaluate("document.querySelector('.expansion').textContent")
            .asText()
            .startsWith(name + ": "));
  }

  @Test
  void pathsAreDrawnWithCaptionsAndExpanded() throws Exception {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
      run(
          connection,
          "CREATE SCHEMA club",
          "CREATE TABLE club.member (id BIGINT PRIMARY KEY, name VARCHAR)",
          "CREATE TABLE club.team (town VARCHAR, n INT, title VARCHAR, PRIMARY KEY (town, n))",
          "CREATE TABLE club.plays (member BIGINT, town VARCHAR, n INT)",
          "INSERT INTO club.member VALUES (9007199254740993, 'Ann'), (9007199254740992, 'Bob'), (3, 'Cid')",
          "INSERT INTO club.team VALUES ('St. John''s', 1, 'Gulls'), ('Hull', 1, 'Crabs')",
          "INSERT INTO club.plays SELECT id, 'St. John''s', 1 FROM club.member",
          "INSERT INTO club.plays VALUES (9007199254740993, 'Hull', 1)",
          "CREATE PROPERTY GRAPH club.league VERTEX TABLES (club.member, club.team) EDGE TABLES (club.plays SOURCE KEY (member) REFERENCES member DESTINATION KEY (town, n) REFERENCES team)");
      try {
        drawAndExpandTheLeague();
      } finally {
        run(connection, "DROP SCHEMA club CASCADE");
      }
    }
  }

  private static void drawAndExpandTheLeague() throws Exception {
    String query =
        "SELECT * FROM GRAPH_TABLE (club.league MATCH p = (a WHERE a.name = 'Ann')-[e]->(b WHERE b.title = 'Gulls') COLUMNS (%s))";
    String told = "document.querySelector('.expansion').textContent";
    String note = "document.querySelector('.drawing-note').textContent";
    page.start(query.formatted("p"));
    browser.await("document.querySelector('.grid-row')");
    browser.evaluate(
        """
        (() => {
          window.captions = new Set();
          const fillText = CanvasRenderingContext2D.prototype.fillText;
          CanvasRenderingContext2D.prototype.fillText = function (text, ...place) {
            captions.add(text);
            fillText.call(this, text, ...place);
          };
          return 1;
        })()\
        """);
    page.click("Graph");
    browser.await("document.querySelector('canvas').dataset.settled === 'true'");
    assertEquals(":plays,Ann,Gulls", browser.evaluate("[...captions].sort().join()").asText());
    assertEquals(
        ":member:team", browser.evaluate("document.querySelector('.legend').textContent").asText());
    browser.evaluate("(document.querySelector('canvas').focus(), 1)");
    browser.press("p", 'P', 0);
    browser.await(note + ".includes('n: 1')");
    clickBesideNote();
    browser.await(told + ".startsWith('Gulls: 3 of 3 edges')");
    browser.await("captions.has('Bob') && captions.has('Cid')");
    browser.await("document.querySelector('canvas').dataset.settled === 'true'");
    page.keepAllLooks("paths");

    // An edge alone tells only the identifiers of its ends.
    page.start(query.formatted("e"));
    browser.await("!document.querySelector('canvas') && document.querySelector('.grid-row')");
    page.click("Graph");
    browser.await("document.querySelector('canvas').dataset.drawn === '2'");
    browser.evaluate("(document.querySelector('canvas').focus(), 1)");
    browser.press("n", 'N', 0);
    browser.press("Enter", ConsolePage.ENTER, 0);
    browser.await(told + ".startsWith('member(9007199254740993): 2 of 2 edges')");
    browser.await("captions.has('Crabs')");
  }

  private static int number(String sql) throws SQLException {
    return Integer.parseInt(text(sql));
  }

  private static String text(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl());
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(sql)) {
      assertTrue(rows.next(), sql);
      return rows.getString(1);
    }
  }

  /** A click on the vertex that the note stands beside. */
  private static void clickBesideNote() throws Exception {
    String place =
        """
        (() => {
          const note = document.querySelector('.drawing-note').style;
          const canvas = document.querySelector('canvas').getBoundingClientRect();
          return [canvas.left + parseFloat(note.left) - 14, canvas.top + parseFloat(note.top) - 14].join(' ');
        })()\
        """;
    String[] at = browser.evaluate(place).asText().split(" ");
    for (String type : List.of("mouseMoved", "mousePressed", "mouseReleased")) {
      browser.call(
          "Input.dispatchMouseEvent",
          Map.of(
              "type",
              type,
              "x",
              Double.parseDouble(at[0]),
              "y",
              Double.parseDouble(at[1]),
              "button",
              type.equals("mouseMoved") ? "none" : "left",
              "clickCount",
              1));
    }
  }

  @Test
  void explainShowsATreeWithTimes() throws Exception {
    page.start(
        "EXPLAIN ANALYZE SELECT topic, COUNT(*) FROM paper WHERE words > 10 GROUP BY topic ORDER BY 2");
    browser.await("document.querySelectorAll('.plan .operator').length >= 3");
    browser.await("document.querySelector('.plan .time').textContent.includes('ms')");
    page.keepAllLooks("plan");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "EXPLAIN ANALYZE ", "explain /* now */ (ANALYZE, VERBOSE) "})
  void theExplainButtonRunsNothing(String start) throws Exception {
    page.write(start + "DELETE FROM cites WHERE citing > 0");
    page.click("Explain");
    browser.await("document.querySelector('.plan .operator')");
    page.start("SELECT COUNT(*) > 0 FROM cites");
    browser.await("document.querySelector('.grid-row')");
    assertTrue(
        browser
            .evaluate("document.querySelector('.grid-row').textContent")
            .asText()
            .endsWith("true"));
  }

  @Test
  void manyRowsAreFetchedAsOneScrolls() throws Exception {
    page.start("SELECT x FROM generate_series(1, 1000000) AS s (x)");
    browser.await("document.querySelector('.grid-row')");
    browser.await(
        "(document.querySelector('.grid').scrollTop = 1e9,"
            + " document.querySelector('.count').textContent.startsWith('5,500+'))");
    assertTrue(browser.evaluate("document.querySelectorAll('.grid-row').length").asInt() < 100);
  }

  private static final String FIRST_CELL =
      "document.querySelector('.grid-row .cell').textContent === '%s'";

  @Test
  void numbersOverTimeAndByCategoryAreCharts() throws Exception {
    page.start(
        "SELECT DATE '2026-01-01' + x AS day, x * x AS visits FROM generate_series(0, 30) AS s (x)");
    browser.await("document.querySelectorAll('.tabs [role=tab]').length === 3");
    page.click("Chart");
    browser.await("document.querySelectorAll('.chart circle').length === 31");
    page.start("SELECT topic, COUNT(*) AS papers FROM paper GROUP BY topic");
    browser.await("document.querySelector('.grid-row')");
    page.click("Chart");
    browser.await("document.querySelectorAll('.chart rect').length === 7");
    page.keepAllLooks("chart");
    assertEquals(
        "[1769846400000,3600000,1769850672000]",
        module(
            "timeline.js",
            "millisOf ? ['2026-01-31 08:00:00', '01:00:00', '2026-01-31 10:11:12+01'].map(m.millisOf) : 0"));
  }

  private static int count(String selector) throws Exception {
    return browser.evaluate("document.querySelectorAll('%s').length".formatted(selector)).asInt();
  }

  @Test
  void aSeriesIsDrawnAboveItsRowsWithItsAnomaliesAndItsForecast() throws Exception {
    page.start(
        """
        WITH load AS (
          SELECT TIMESTAMP '2026-01-05 00:00' + i * INTERVAL '1' HOUR AS at,
                 CASE i WHEN 300 THEN 70 ELSE 100 - 50 * COS(i * PI() / 12) + MOD(i * i, 11) END AS requests
          FROM GENERATE_SERIES(0, 383) AS g (i))
        SELECT at, requests, ANOMALY_SCORE(requests) OVER (ORDER BY at) AS anomaly,
               NULL AS forecast, NULL AS lower_bound, NULL AS upper_bound, NULL AS naive FROM load
        UNION ALL
        SELECT at, NULL, NULL, forecast, lower_bound, upper_bound, naive
        FROM FORECAST(TABLE load, DESCRIPTOR(at), DESCRIPTOR(requests), INTERVAL '3' DAY) ORDER BY at\
        """);
    browser.await(
        "document.querySelector('.preview .band') && document.querySelector('.grid-row')");
    page.keepAllLooks("series-rows");
    page.click("Chart");
    browser.await("document.querySelector('.drawing-panel .band')");
    assertEquals(List.of(1, 3), List.of(count(".alarm"), count(".chart .line")));
    browser.evaluate(
        """
        (({x, y}) => document.querySelector('.chart svg')
          .dispatchEvent(new MouseEvent('mousemove', {clientX: x + 6, clientY: y + 6})))(
            document.querySelector('.alarm').getBoundingClientRect())\
        """);
    String note = browser.evaluate("document.querySelector('.drawing-note').textContent").asText();
    assertTrue(note.startsWith("at: 2026-01-17 12:00:00\nrequests: 70"), note);
    page.keepAllLooks("series");
  }

  @Test
  void eachKeyHasItsLineWithGapsAndRowsInNoOrderAreNoSeries() throws Exception {
    String rows =
        "SELECT d AS device, DATE '2026-01-01' + i AS day, NULLIF(i, 5) * d AS used"
            + " FROM generate_series(1, 2) AS a (d), generate_series(0, 9) AS b (i) ORDER BY ";
    page.start(rows + "day DESC");
    browser.await("document.querySelectorAll('.preview .line').length === 2");
    String path = browser.evaluate("document.querySelector('.line').getAttribute('d')").asText();
    assertEquals(2, path.chars().filter(letter -> letter == 'M').count(), path);
    page.start(rows + "MOD(i, 3), device, i");
    browser.await(FIRST_CELL.formatted("1") + " && !document.querySelector('.preview')");
    assertEquals(3, count(".tabs [role=tab]"));
  }

  @Test
  void axesNameRoundTimesAndThinnedLinesKeepTheirSpikes() throws Exception {
    String ticks = "timeTicks(Date.parse('%sZ'), Date.parse('%sZ'), 4, true).map(t => t[1]).join()";
    assertEquals(
        "\"01-31 23:00,02-01 00:00,01:00\"",
        module("axes.js", ticks.formatted("2026-01-31T22:10", "2026-02-01T01:20")));
    assertEquals(
        "\"2026-01,2026-04,2026-07\"",
        module("axes.js", ticks.formatted("2025-11-15T00:00", "2026-09-01T00:00")));
    String spike = "Array.from({length: 9000}, (_, i) => ({time: i, v: i === 4321 ? 7 : 0}))";
    assertEquals(
        "[\"0.0,0.0\",\"0.4,7.0\",\"0.5,0.0\"]",
        module("timeline.js", "thinned(" + spike + ", 'v', {x: t => t / 1e4, y: v => v})"));
  }

  @Test
  void whoFindsNoTableGetsAnExample() throws Exception {
    try (Database empty = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer other = PhenixServer.start(empty, ServerOptions.onLoopback(0))) {
      page.open(other);
      browser.await("document.querySelector('.newcomer')");
      page.click("Make an example");
      browser.await(
          "[...document.querySelectorAll('.grid-row .cell')].some(one => one.textContent === 'Tokyo')");
      page.leave();
    }
  }

  @Test
  void aLongSchemaChangeShowsItsProgressAndCanBeCancelled() throws Exception {
    try (Connection connection = DriverManager.getConnection(server.jdbcUrl())) {
      run(
          connection,
          "CREATE TABLE many AS SELECT n FROM generate_series(1, 200000) AS g (n)",
          "CREATE FUNCTION endless(n INT) RETURNS BOOLEAN IMMUTABLE LANGUAGE plpgsql AS 'BEGIN WHILE n > 20000 LOOP END LOOP; RETURN TRUE; END'");
      page.start("ALTER TABLE many ADD CHECK (endless(n))");
      browser.await(
          "document.querySelector('.query .status').textContent.includes('% of 200,000 rows')");
      page.click("Cancel");
      browser.await("document.querySelector('.error b').textContent === '57014'");
      run(connection, "DROP TABLE many");
    }
  }

  @Test
  void theDashboardCancelsWhatRuns() throws Exception {
    page.start(
        "SELECT COUNT(*) FROM generate_series(1, 3000000) AS a (x),"
            + " generate_series(1, 3000000) AS b (y) WHERE a.x + b.y = -1");
    page.click("Dashboard");
    browser.await("document.querySelectorAll('.tier').length >= 3");
    String cancel = "document.querySelector('tr:has(code[title*=\"3000000\"]) .danger')";
    browser.await(cancel);
    page.keepAllLooks("dashboard");
    browser.evaluate("(" + cancel + ".click(), 1)");
    page.click("Query");
    browser.await("document.querySelector('.error b').textContent === '57014'");
  }

  @Test
  void theDashboardShowsTheGainOfAnAutomaticIndexAndUndoesIt() throws Exception {
    try (Database tuned = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer other = PhenixServer.start(tuned, ServerOptions.onLoopback(0));
        Connection connection = DriverManager.getConnection(other.jdbcUrl());
        Statement statement = connection.createStatement()) {
      run(
          connection,
          "CREATE TABLE member AS SELECT 'M' || i AS mail FROM generate_series(1, 60000) i",
          "ALTER SYSTEM SET auto_tune = on");
      while (!statement.executeQuery("SELECT 1 FROM sys.decisions WHERE outcome = 'kept'").next()) {
        run(connection, "SELECT 1 FROM member WHERE lower(mail) = 'm7'");
      }
      page.open(other);
      page.click("Dashboard");
      browser.await("document.querySelector('.decisions').textContent.includes('times as fast')");
      browser.evaluate("(document.querySelector('.decisions').scrollIntoView(), 1)");
      page.keepAllLooks("decisions");
      page.await(".schema .index");
      page.click("Undo");
      browser.await("!document.querySelector('.schema .index')");
      browser.await("document.querySelector('.decisions').textContent.includes('undone')");
      assertFalse(statement.executeQuery("SELECT 1 FROM sys.indexes").next());
      page.leave();
    }
  }

  @Test
  void theDashboardShowsWhoBlocksWhom() throws Exception {
    try (Connection holder = DriverManager.getConnection(server.jdbcUrl())) {
      run(holder, "SET application_name = 'billing'", "BEGIN", "DELETE FROM cites");
      page.start("DO 'BEGIN LOCK cites IN SHARE MODE; END'");
      page.click("Dashboard");
      browser.await(
          "document.querySelector('.lock-waits b').textContent.endsWith('billing), idle in transaction')");
      browser.await(
          "document.querySelector('.lock-waits').textContent.includes('table main.cites in SHARE mode')");
      browser.evaluate(
          "(document.querySelector('.lock-waits').scrollIntoView({block: 'center'}), 1)");
      page.keepAllLooks("lock-waits");
    }
    browser.await("document.querySelector('.lock-waits .hint')");
  }

  @Test
  void theDashboardDrawsCostsTheirForecastAndTheHealthOfData() throws Exception {
    Path directory = folder.resolve("growing");
    for (int daysAgo = 9; daysAgo >= 0; daysAgo -= 3) {
      Clock clock = Clock.offset(Clock.systemUTC(), Duration.ofDays(-daysAgo));
      StorageOptions storage =
          new StorageOptions(directory, true, Durability.OFF, 10, 4_096, null, false, clock);
      try (Database growing = EmbeddedDatabase.open(new DatabaseOptions(storage, 64L << 20));
          PhenixServer other = PhenixServer.start(growing, ServerOptions.onLoopback(0));
          Connection connection = DriverManager.getConnection(other.jdbcUrl())) {
        run(
            connection,
            "ALTER SYSTEM SET disk_price_per_gib = 800",
            "CREATE TABLE IF NOT EXISTS reading (note VARCHAR, e VECTOR(2))",
            "INSERT INTO reading SELECT 'reading number ' || x, CAST(ARRAY[x, 1] AS VECTOR(2))"
                + " FROM generate_series(1, 4000) AS g (x)",
            "CHECKPOINT",
            "SELECT * FROM sys.costs");
        if (daysAgo == 0) {
          lookAtCosts(other);
        }
      }
    }
  }

  @Test
  void theDashboardDrawsTheReplicasOfShards() throws Exception {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    ClusterOptions node =
        new ClusterOptions(
                folder.resolve("node"), "a", ClusterOptions.parse("a=127.0.0.1:" + port), null, 500)
            .inZone("north");
    StorageOptions storage =
        StorageOptions.at(node.directory()).sharedBy(ClusterProvider.joinCluster(node));
    try (Database sharded = EmbeddedDatabase.open(new DatabaseOptions(storage, 64L << 20));
        PhenixServer other = PhenixServer.start(sharded, ServerOptions.onLoopback(0));
        Connection connection = DriverManager.getConnection(other.jdbcUrl())) {
      page.open(other);
      page.click("Dashboard");
      browser.await("document.querySelector('.dashboard').textContent.includes('leader')");
      while (!sharded.engine().mayWrite()) {
        sharded.engine().catchUp(0);
      }
      run(connection, "ALTER DATABASE ADD SHARDS 2", "ALTER DATABASE MOVE SHARD 1 LEADER TO 'a'");
      browser.await("document.querySelectorAll('.replica.leader').length === 3");
      browser.await(
          "document.querySelector('.shard-nodes h3').textContent === 'Node a, zone north'");
      browser.await("document.querySelector('.dashboard').textContent.includes('move leader')");
      page.keepAllLooks("shards");
      page.leave();
    }
  }

  private void lookAtCosts(PhenixServer other) throws Exception {
    page.open(other);
    page.click("Dashboard");
    browser.await("document.querySelectorAll('.trends .forecast').length === 3");
    page.click("Examine");
    for (String text :
        List.of("Power (", "rows from HOT to COLD", "reading.e", " : 1", "disk_sync_micros")) {
      browser.await("document.querySelector('.dashboard').textContent.includes('" + text + "')");
    }
    browser.evaluate("(document.querySelector('.costs').parentNode.scrollIntoView(), 1)");
    page.keepAllLooks("costs");
    page.leave();
  }

  @Test
  void itFitsANarrowWindowAndDarkColours() throws Exception {
    browser.look(420, 800, true);
    page.start("SELECT id, topic FROM paper");
    browser.await("document.querySelector('.grid-row')");
    for (String view : List.of("Query", "Dashboard")) {
      page.click(view);
      assertTrue(
          browser
              .evaluate("document.documentElement.scrollWidth <= window.innerWidth")
              .asBoolean());
    }
    browser.look(1280, 800, true);
    page.click("Query");
    page.keep("dark");
  }

  @Test
  void aDatabaseWithUsersAsksForOne() throws Exception {
    try (Database closed = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        PhenixServer other = PhenixServer.start(closed, ServerOptions.onLoopback(0))) {
      try (Connection connection = DriverManager.getConnection(other.jdbcUrl())) {
        run(connection, "CREATE USER alice PASSWORD 'wonderland'");
      }
      page.open(other);
      page.submitLogin("alice", "wrong");
      page.awaitText(".login .error", "wrong user");
      page.logIn("alice", "wonderland");
      assertEquals("alice", page.text(".user"));
      page.click("Dashboard");
      page.awaitText(".dashboard", "Only superusers see");
      page.click("Query");
      page.start("SELECT CURRENT_USER AS who");
      browser.await("document.querySelector('.grid-row .cell').textContent === 'alice'");
      page.click("Log out");
      browser.await("document.querySelector('.login')");
      page.leave(); // The page must make no request after its errors are collected.
      // Chromium notes each answer 401 as an error of the page.
      List<String> problems = browser.forgetProblems();
      assertTrue(
          problems.stream().allMatch(problem -> problem.contains("401")), problems::toString);
    }
  }

  /** What a module's function returns, as JSON. */
  private static String module(String file, String call) throws Exception {
    return browser
        .evaluate("import('./%s').then(m => JSON.stringify(m.%s))".formatted(file, call))
        .asText();
  }

  @Test
  void copiedRowsKeepEveryCharacter() throws Exception {
    assertEquals(
        "\"\\\"a,b\\\",,\\\"\\\"\\r\\n\\\"say \\\"\\\"x\\\"\\\"\\\",9007199254740993,y\"",
        module(
            "clipboard.js",
            "separated([['a,b', null, ''], ['say \"x\"', '9007199254740993', 'y']], ',')"));
  }

  @Test
  void theFirstDirectionIsThatOfMostVariance() throws Exception {
    String points = "[[0, 0, 1], [10, 1, 1], [20, 0, 1], [30, 1, 1]]";
    String spread = "project(" + points + ").points.map(p => Math.round(Math.abs(p[0])))";
    assertEquals("[15,5,5,15]", module("vectors.js", spread));
    assertTrue(
        Double.parseDouble(module("vectors.js", "project(" + points + ").shares[0]")) > 0.99);
  }

  @Test
  void everyControlHasAName() throws Exception {
    String nameless =
        """
        [...document.querySelectorAll('button, input, select, textarea, a, [tabindex="0"]')]
          .filter(one => !(one.textContent.trim() || one.getAttribute('aria-label')
            || one.labels?.length || one.title))
          .map(one => one.outerHTML).join('\\n')\
        """;
    assertEquals("", browser.evaluate(nameless).asText());
    page.click("Dashboard");
    browser.await("document.querySelector('.tier')");
    assertEquals("", browser.evaluate(nameless).asText());
  }
}
