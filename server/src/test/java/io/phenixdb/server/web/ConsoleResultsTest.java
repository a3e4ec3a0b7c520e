package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.phenixdb.server.web.ConsolePage.Loss;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Sorting, paging, saving and drawing results in a browser. */
@Tag("long")
class ConsoleResultsTest extends ServedConsole {
  private static final String NUMBERS = "SELECT x FROM generate_series(1, %d) AS s (x)";

  private static void sort(String order) throws Exception {
    page.clickOn(".grid-header .cell");
    page.await(".grid-header .cell:nth-child(2)[aria-sort=" + order + "]");
  }

  private static void scrollUntil(String condition) throws Exception {
    browser.await("(document.querySelector('.grid').scrollTop = 1e9, " + condition + ")");
  }

  @Test
  void allRowsAreSortedAndSavedAsOftenAsWanted() throws Exception {
    page.run(NUMBERS.formatted(200_000));
    sort("ascending");
    sort("descending");
    page.awaitText(".grid-row .cell", "200000");
    List<String> lines = page.download("CSV").lines().toList();
    assertEquals(
        IntStream.range(0, 200_000).mapToObj(i -> String.valueOf(200_000 - i)).toList(),
        lines.subList(1, lines.size()));
    assertEquals(200_000, new ObjectMapper().readTree(page.download("JSON")).size());
    sort("none");
    assertTrue(page.download("CSV").startsWith("x\r\n1\r\n2\r\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "::BIGINT|1234567890123456789,1234567890123456781,1234567890123456785",
        "::NUMERIC|0.10000000000000000003,0.10000000000000000001,0.10000000000000000002",
        "::INTERVAL|100 days,9 days,10 days",
        "::TEXT COLLATE \"de-x-icu\"|Z,a,ä"
      })
  void valuesAreSortedAsOrderByDoes(String cast, String lastFirstSecond) throws Exception {
    List<String> values = List.of(lastFirstSecond.split(",", -1));
    page.run(
        "SELECT v%s AS v FROM (VALUES ('%s')) AS t (v)"
            .formatted(cast, String.join("'), ('", values)));
    sort("ascending");
    browser.await(
        "document.querySelector('.grid-row .cell').textContent === '" + values.get(1) + "'");
    assertEquals(
        List.of(values.get(1), values.get(2), values.get(0)), page.texts(".grid-row .cell"));
  }

  @Test
  void countingSortingAndSavingDoNotRunAStatementAgain() throws Exception {
    page.run("CREATE SEQUENCE s");
    page.run("SELECT nextval('s') FROM generate_series(1, 5000)");
    page.click("Count");
    page.awaitText(".count", "of 5,000 rows");
    sort("ascending");
    assertTrue(page.download("CSV").endsWith("\r\n5000\r\n"));
    assertEquals("5001", sql("SELECT nextval('s')"));
  }

  @ParameterizedTest
  @EnumSource(names = {"REQUEST", "ANSWER", "DUPLICATE"})
  void aLostPageIsFetchedAgain(Loss loss) throws Exception {
    page.run(NUMBERS.formatted(5_000));
    page.lose("fetch", 1, loss);
    scrollUntil("document.querySelector('.grid-row:last-child').textContent === '50005000'");
    assertEquals(5_001, page.download("CSV").lines().count());
  }

  @ParameterizedTest
  @EnumSource(names = {"REQUEST", "ANSWER", "END"})
  void anInterruptedDownloadSavesNothing(Loss loss) throws Exception {
    page.run(NUMBERS.formatted(5_000));
    page.lose("export", 1, loss);
    assertHas("nothing was saved", page.download("CSV"));
    assertEquals(5_001, page.download("CSV").lines().count());
  }

  @Test
  void aResultWhoseServerHasStoppedIsNeitherCompleteNorSaved() throws Exception {
    page.run(NUMBERS.formatted(200_000));
    restartAround(() -> {
      scrollUntil("document.querySelector('.result .error')");
      assertHas("500+ rows", page.text(".count"));
      assertEquals("Nothing was saved.", page.download("CSV"));
    });
    assertEquals("Nothing was saved.", page.download("CSV"));
  }

  @Test
  void anErrorInALateRowSavesNothing() throws Exception {
    page.run("SELECT 1 / (x - 90000) FROM generate_series(1, 100000) AS s (x)");
    assertEquals("Nothing was saved.", page.download("CSV"));
    assertHas("22012", page.text(".result .error"));
    assertEquals("Nothing was saved.", page.download("JSON"));
  }

  @Test
  void savingAnEndlessResultIsCancelled() throws Exception {
    page.run(NUMBERS.formatted(2_000_000_000));
    page.click("CSV");
    page.clickOn(".tab-bar .danger:enabled");
    page.awaitText(".result .error", "57014");
    assertHas("Done", page.run("CREATE TABLE t (n INT)"));
  }

  @Test
  void savedTextStaysTextAndJsonKeepsArraysAndRepeatedNames() throws Exception {
    page.run(
        "SELECT '=1+1' AS \"=a\", '@SUM(1)' AS b, ' -x' AS b, -1 AS b_1, -1.5 AS f, 'x;=1' AS g, ARRAY['a', 'b,c', NULL] AS h");
    assertEquals(
        "'=a,b,b,b_1,f,g,h\r\n'=1+1,'@SUM(1),' -x,-1,-1.5,\"x;=1\",\"[a,\"\"b,c\"\",NULL]\"\r\n",
        page.download("CSV"));
    assertEquals(
        "[\n{\"=a\":\"=1+1\",\"b\":\"@SUM(1)\",\"b_2\":\" -x\",\"b_1\":-1,\"f\":-1.5,\"g\":\"x;=1\",\"h\":[\"a\",\"b,c\",null]}\n]\n",
        page.download("JSON"));
  }

  @Test
  void theResultsOfALongScriptDoNotMix() throws Exception {
    page.run(
        NUMBERS.formatted(600)
            + ";"
            + "VALUES (1);".repeat(29)
            + "SELECT -x FROM generate_series(1, 600) AS s (x)");
    assertTrue(page.download("CSV").endsWith("\r\n599\r\n600\r\n"));
    page.keepAllLooks("script");
  }

  @Test
  void theGridHasTheRowsThatTheProfileHasLoaded() throws Exception {
    page.run(
        "SELECT 1234568 AS n, TIME '08:00' + x * INTERVAL '1' SECOND AS t, TIMESTAMPTZ '2026-01-01' + x * INTERVAL '1.5' SECOND AS a_rather_long_name_of_a_column FROM generate_series(1, 2708) AS s (x)");
    page.click("Profile");
    page.click("Load the rest");
    page.awaitText(".drawing-bar", "2,708 of 2,708");
    assertEquals("1234568", page.texts(".profile tbody tr:nth-child(1) td").get(4));
    assertEquals(
        List.of("08:00:01", "08:45:08"),
        page.texts(".profile tbody tr:nth-child(2) td").subList(2, 4));
    page.keepAllLooks("profile");
    page.click("Rows");
    browser.evaluate("document.querySelector('.grid').focus()");
    browser.press("End", 35, ConsolePage.CTRL);
    page.await("[aria-rowindex='2708'] .current");
  }

  @Test
  void aDoubleClickOpensAValueInTheLowestRow() throws Exception {
    page.run("SELECT x || repeat(' long', 400) FROM generate_series(1, 100) AS s (x)");
    page.await("[aria-rowindex='12']");
    page.doubleClickOn("[aria-rowindex='12'] .cell");
    assertTrue(page.text(".viewer pre").startsWith("12 long"));
  }

  @Test
  void manySeriesGetALineEachAndMixedOnesARemark() throws Exception {
    page.run(
        "SELECT d AS device, DATE '2026-01-01' + i AS day, i * d AS used FROM generate_series(1, 12) AS a (d), generate_series(0, 9) AS b (i) ORDER BY 2");
    page.click("Chart");
    browser.await("document.querySelectorAll('.drawing-panel .line').length === 12");
    page.keepAllLooks("lines");
    page.fill("[aria-label=Colour]", "-1");
    page.awaitText(".remark", "same time");
  }

  @Test
  void theNoteOfAVectorShowsNull() throws Exception {
    page.run(
        "SELECT NULL::TEXT AS name, CAST(ARRAY[x, 1] AS VECTOR(2)) FROM generate_series(1, 3) AS s (x)");
    page.click("Vectors");
    page.await("canvas[data-drawn='3']");
    browser.evaluate(
        """
        (canvas => {
          const box = canvas.getBoundingClientRect();
          const note = document.querySelector('.drawing-note');
          for (let y = box.top; y < box.bottom && note.hidden; y += 6) {
            for (let x = box.left; x < box.right && note.hidden; x += 6) {
              canvas.dispatchEvent(new MouseEvent('mousemove', {clientX: x, clientY: y}));
            }
          }
        })(document.querySelector('canvas'))\
        """);
    assertEquals("name: NULL", page.text(".drawing-note"));
  }

  private static void visitNextPoint() throws Exception {
    browser.evaluate("document.querySelector('canvas').focus()");
    browser.press("n", 'N', 0);
  }

  private void createFirms() {
    sql(
        "CREATE TABLE emp (id INT PRIMARY KEY, name TEXT)",
        "CREATE TABLE firm (id INT PRIMARY KEY, name TEXT)",
        "CREATE TABLE works (e INT, f INT, PRIMARY KEY (e, f))",
        "CREATE TABLE knows (a INT, b INT, PRIMARY KEY (a, b))",
        "INSERT INTO emp VALUES (2, 'Ann'), (70, 'Bob'), (71, 'Cid')",
        "INSERT INTO firm VALUES (1, 'Acme'), (2, 'Bolt')",
        "INSERT INTO works VALUES (70, 2), (71, 2), (2, 1)",
        "INSERT INTO knows VALUES (2, 2), (2, 70)",
        "CREATE PROPERTY GRAPH jobs VERTEX TABLES (emp, firm) EDGE TABLES (works SOURCE KEY (e) REFERENCES emp DESTINATION KEY (f) REFERENCES firm, knows SOURCE KEY (a) REFERENCES emp DESTINATION KEY (b) REFERENCES emp)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "(a IS emp WHERE a.id = 70)-[e IS works]->(b IS firm)|2|firm(2): 2 of 2 edges",
        "(a IS emp WHERE a.id = 2)-[e IS knows]->(b IS emp WHERE b.id = 2)|1|2: 2 of 2 edges"
      })
  void columnsOfKeysKeepTheirVertexTablesApart(String pattern, int vertices, String told)
      throws Exception {
    createFirms();
    page.run(
        "SELECT * FROM GRAPH_TABLE (jobs MATCH %s COLUMNS (a.id AS source, b.id AS target))"
            .formatted(pattern));
    page.click("Graph");
    page.await("canvas[data-drawn='" + vertices + "']");
    for (int i = 0; i < vertices; i++) {
      visitNextPoint();
    }
    browser.press("Enter", ConsolePage.ENTER, 0);
    page.awaitText(".expansion", told);
    page.awaitText(".drawing-note", "2 of 2 edges");
  }

  @Test
  void theSidebarDrawsAGraphWithCaptions() throws Exception {
    createFirms();
    page.open(server);
    page.click("jobs");
    page.click("Graph");
    page.await("canvas[data-drawn='5']");
    visitNextPoint();
    assertTrue(page.text(".drawing-note").matches("(?s)(Ann|Bob|Cid)\n.*"));
  }
}
