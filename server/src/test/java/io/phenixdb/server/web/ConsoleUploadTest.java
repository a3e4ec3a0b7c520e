package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.server.web.ConsolePage.Loss;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Loading files through the console in a browser. */
@Tag("long")
class ConsoleUploadTest extends ServedConsole {
  private static final String READY = ".upload:not([aria-busy])";

  private void choose(String name, String text) throws Exception {
    choose(Files.writeString(folder.resolve(name), text));
  }

  /** Chooses a file, and waits until the server has read it. */
  private static void choose(Path file) throws Exception {
    String input =
        browser
            .call("Runtime.evaluate", Map.of("expression", "document.querySelector('[type=file]')"))
            .at("/result/objectId")
            .asText();
    browser.call(
        "DOM.setFileInputFiles", Map.of("objectId", input, "files", List.of(file.toString())));
    page.await(READY + " :is(.mapping, .error)");
  }

  private static void set(String label, String value) throws Exception {
    page.fill(".upload [aria-label=" + ConsolePage.literal(label) + "]", value);
    page.await(READY);
  }

  /** Presses Load, and returns what the dialog then says. */
  private static String load() throws Exception {
    page.click("Load");
    return page.text(READY + " :is(.outcome, .error)");
  }

  private static String numbers(int rows) {
    return IntStream.rangeClosed(1, rows)
        .mapToObj(i -> i + ",row " + i + "\n")
        .collect(Collectors.joining("", "id,name\n", ""));
  }

  @Test
  void aDroppedFileIsShownCorrectedAndLoaded() throws Exception {
    browser.evaluate(
        """
        const dataTransfer = new DataTransfer();
        dataTransfer.items.add(new File(['Ort;Betrag;Datum;PLZ\\r\\nZürich;1.234,50;05/01/2024;8001\\r\\n<b>Bern;12,50;06/01/2024;3000\\r\\n'], 'Fahrten 2024.csv'));
        document.querySelector('.editor').dispatchEvent(new DragEvent('drop', {dataTransfer, bubbles: true}));\
        """);
    page.awaitText(READY + " .error", "dateformat");
    page.keepAllLooks("upload-error");
    set("dateformat", "DMY");
    set("Type of plz", "text");
    set("Column for ort", "to\"wn");
    assertEquals(
        List.of("<b>Bern", "12.50", "2024-01-06", "3000"), page.texts(".sample tr:last-child td"));
    page.keepAllLooks("upload");
    assertEquals("Loaded 2 rows into fahrten_2024.", load());
    assertEquals(
        "Zürich 1234.50 2024-01-05 8001!",
        sql("SELECT \"to\"\"wn\", betrag, datum, plz || '!' FROM fahrten_2024 WHERE betrag > 99"));
    page.click("Show the rows");
    page.awaitText(".count", "2 rows");
  }

  @ParameterizedTest
  @ValueSource(strings = {"csv", "csv.gz", "json", "parquet"})
  void aFileNeedsOnlyTheRightToInsertAndObeysPolicies(String ending) throws Exception {
    Path file = folder.resolve("rows." + ending);
    sql(
        "CREATE TABLE t (id INT GENERATED ALWAYS AS IDENTITY, name TEXT, n SMALLINT, who TEXT DEFAULT CURRENT_USER)",
        "COPY (SELECT n, 'x' || n AS name, 0 AS extra FROM generate_series(1, 3) AS g (n)) TO '%s'%s"
            .formatted(file, ending.startsWith("csv") ? " (HEADER)" : ""),
        "CREATE POLICY small ON t WITH CHECK (n < 3)",
        "ALTER TABLE t ENABLE ROW LEVEL SECURITY",
        "CREATE USER clerk PASSWORD 'clerk-secret'",
        "GRANT INSERT ON t TO clerk");
    page.open(server);
    page.logIn("clerk", "clerk-secret");
    choose(file);
    set("Into", "0");
    assertHas("42501", load());
    assertEquals(
        "",
        sql(
            "SELECT * FROM t",
            "DROP POLICY small ON t",
            "CREATE POLICY every ON t WITH CHECK (TRUE)"));
    assertEquals("Loaded 3 rows into t.", load());
    assertEquals(
        "x1 1 clerk, x2 2 clerk, x3 3 clerk", sql("SELECT name, n, who FROM t ORDER BY n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"many,late|22P02", "9,again|23505", "1,2,3|22P04"})
  void aBadRowIsNamedByItsLineAndNothingIsLoaded(String row, String state) throws Exception {
    sql("CREATE TABLE t (id INT PRIMARY KEY, name TEXT)");
    page.open(server);
    choose("t.csv", numbers(5_000) + "5001,\"two\nlines\"\n" + row + "\n");
    set("Into", "0");
    String error = load();
    assertHas(state, error);
    assertHas("line 5004 of t.csv", error);
    assertHas("No row was loaded.", error);
    assertEquals("0", sql("SELECT count(*) FROM t"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 1", "BEGIN"})
  void aFailedLoadLeavesNoTableAndKeepsTheTransaction(String before) throws Exception {
    page.run(before);
    String state = page.text(".transaction");
    choose("t.csv", numbers(5_000) + "many,late\n");
    set("Type of id", "integer); DROP TABLE x; --");
    assertHas("is no type", load());
    set("Type of id", "integer");
    assertHas("line 5002", load());
    set("Type of id", "text");
    assertHas("Loaded 5,001 rows", load());
    assertEquals(state, page.text(".transaction"));
    assertEquals(
        before.equals("BEGIN") ? "0" : "1",
        sql("SELECT count(*) FROM sys.tables WHERE table_name = 't'"));
  }

  @ParameterizedTest
  @EnumSource(names = {"REQUEST", "ANSWER", "DUPLICATE"})
  void lostRequestsNeitherLoseNorRepeatRows(Loss loss) throws Exception {
    sql("CREATE TABLE t (id INT, name TEXT)");
    page.open(server);
    page.lose("upload", 2, loss);
    page.lose("load", 1, loss);
    choose("t.csv", numbers(100_000));
    set("Into", "0");
    assertEquals("Loaded 100,000 rows into t.", load());
    assertEquals("100000 100000", sql("SELECT count(*), count(DISTINCT id) FROM t"));
  }

  @Test
  void aLoadShowsItsProgressAndIsCancelled() throws Exception {
    sql(
        "CREATE FUNCTION endless(n INT) RETURNS BOOLEAN IMMUTABLE LANGUAGE plpgsql AS 'BEGIN WHILE n > 5000 LOOP END LOOP; RETURN TRUE; END'",
        "CREATE TABLE t (id INT CHECK (endless(id)), name TEXT)");
    page.open(server);
    choose("t.csv", numbers(10_000));
    set("Into", "0");
    page.click("Load");
    page.awaitText(".upload .status", "% of 10,0");
    page.click("Cancel");
    page.awaitText(READY + " .error", "57014");
    assertEquals("0", sql("SELECT count(*) FROM t"));
  }
}
