package io.phenixdb.server.web;

import static io.phenixdb.server.web.ConsolePage.CTRL;
import static io.phenixdb.server.web.ConsolePage.ENTER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The console's editor, its tabs and the sidebar in a browser. */
@Tag("long")
class ConsoleEditorTest extends ServedConsole {
  private static final String SUGGESTIONS =
      ".ace_autocomplete:not([style*='display: none']) .ace_line";

  private static void createPapers() throws Exception {
    page.run("CREATE TABLE paper (id INT, topic TEXT); CREATE TABLE paper_terms (id INT)");
    page.await("[data-name=paper_terms]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT * FROM paper", "SELECT 1 WHERE 1 IS NOT NULL"})
  void enterBeginsALineUnlessASuggestionWasChosen(String line) throws Exception {
    createPapers();
    page.write(line.substring(0, line.length() - 1));
    browser.type(line.substring(line.length() - 1));
    page.await(SUGGESTIONS);
    browser.press("Enter", ENTER, 0);
    browser.type("\n");
    assertEquals(line + "\n", page.editorText());
  }

  @Test
  void completionKnowsTheColumnsOfAnAlias() throws Exception {
    createPapers();
    page.write("SELECT * FROM paper AS p WHERE p.to");
    browser.press(" ", 32, CTRL);
    page.awaitText(SUGGESTIONS, "topic");
    page.await(".ace_autocomplete .ace_selected");
    page.keepAllLooks("completion");
    browser.press(" ", 32, CTRL);
    browser.press("Enter", ENTER, 0);
    page.awaitEditorText("SELECT * FROM paper AS p WHERE p.topic");
  }

  @Test
  void scriptsAreSplitAsTheEngineReadsThem() throws Exception {
    page.run(
        """
        CREATE FUNCTION add1(x int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN RETURN x + 1; END; $$;
        DO $body$ BEGIN CREATE TABLE ppl (name TEXT); END $body$; /* a /* nested; */ comment */
        COPY ppl FROM STDIN WITH CSV HEADER;
        name
        O'Neil; jr
        \\.
        SELECT add1(1), E'it\\'s; ok', name FROM ppl\
        """);
    assertEquals(List.of("2", "it's; ok", "O'Neil; jr"), page.firstRow());
    assertEquals("4 statements done", page.text(".query > .toolbar .status"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"'it''s secret'", "E'it\\'s secret'", "/* ; */ $$it's secret$$"})
  void aPasswordRunsAsTypedAndIsNotStored(String password) throws Exception {
    page.write("CREATE USER bob PASSWORD " + password);
    page.click("+");
    page.click("Query 1");
    page.click("Run all");
    assertHas("Done", page.results());
    String stored = browser.evaluate("JSON.stringify(localStorage)").asText();
    assertFalse(stored.contains("secret"), stored);
    page.open(server);
    page.logIn("bob", "it's secret");
    assertEquals("bob", page.text(".user"));
  }

  @Test
  void whatStandsForAStoredPasswordDoesNotRun() throws Exception {
    page.write("CREATE USER bob PASSWORD 'secret-secret-1'");
    page.open(server);
    page.click("Run all");
    assertHas("42601", page.results());
  }

  @Test
  void twoTabsOfABrowserKeepOneAnothersQueries() throws Exception {
    String large = "SELECT '" + "x".repeat(120_000) + "'";
    try (Browser tab = browser.newTab()) {
      ConsolePage other = new ConsolePage(tab);
      other.open(server);
      browser.toFront();
      page.click("+");
      page.write(large);
      tab.toFront();
      other.write("SELECT 'other'");
      other.awaitText(".sheets", "Query 2");
    }
    browser.toFront();
    page.open(server);
    assertEquals(large, page.editorText());
    page.click("Query 1");
    assertEquals("SELECT 'other'", page.editorText());
  }

  @Test
  void tabsKeepTheirTextAndName() throws Exception {
    page.write("SELECT 1 AS kept");
    page.click("+");
    page.awaitEditorText("");
    browser.type("SELECT 2");
    page.doubleClickOn(".sheet [aria-selected=true]");
    browser.type("second");
    browser.press("Enter", ENTER, 0);
    page.open(server);
    assertEquals("second", page.text(".sheet [aria-selected=true]"));
    assertEquals("SELECT 2", page.editorText());
    page.click("×");
    page.awaitEditorText("SELECT 1 AS kept");
  }

  @Test
  void theTabsThatAnEarlierReleaseStoredAreKept() throws Exception {
    browser.evaluate(
        "localStorage.setItem('phenix.sheets', JSON.stringify([{name: 'a', text: 'SELECT 1'}, {name: 'b', text: 'SELECT 2'}]))");
    page.open(server);
    page.click("b");
    assertEquals("SELECT 2", page.editorText());
  }

  @ParameterizedTest
  @ValueSource(strings = {"TABLE paper_terms", "TABLE paper_terms -- why;", "TABLE paper_terms;"})
  void theSidebarRunsOnlyItsOwnStatement(String before) throws Exception {
    createPapers();
    page.write(before);
    page.clickOn("[title='Show rows of paper']");
    page.awaitText(".grid-header", "topic");
    page.click("Run all");
    page.awaitText(".query > .toolbar .status", "2 statements done");
  }

  @Test
  void theSidebarFollowsWhatIsCommitted() throws Exception {
    page.keepAllLooks("newcomer");
    page.run("BEGIN; CREATE TABLE later (n INT)");
    page.run("COMMIT");
    page.await("[data-name=later]");
    page.click("History");
    page.keepAllLooks("history");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "SELECT 1 +|+",
        "SELECT '😀', nothing|nothing",
        "EXPLAIN ANALYZE SELECT nothing|nothing",
        "SELECT 1; SELECT * FROM sys.tables WHERE|WHERE"
      })
  void anErrorIsMarked(String script, String word) throws Exception {
    assertHas("line 2: ", page.run("-- first\n" + script));
    assertEquals(word, page.marked());
    page.keepAllLooks("error");
  }

  @Test
  void aChangeOfNoRowsSaysSo() throws Exception {
    createPapers();
    assertHas("0 rows in", page.run("UPDATE paper SET id = 1"));
    assertHas("Done in", page.run("DROP TABLE paper"));
  }
}
