package io.phenixdb.server.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the server splits and rewrites the editor's text. */
class ScriptsTest {
  private static final List<String> STATEMENTS =
      List.of(
          "SELECT ';'",
          "SELECT \";\" /* ; /* ; */ ; */ FROM t",
          "SELECT E'\\';', '😀'",
          "DO $a$ $$; $$ $a$",
          "CREATE FUNCTION f() RETURNS int BEGIN ATOMIC SELECT CASE WHEN a THEN 1 END; SELECT 2; END",
          "COPY t FROM STDIN;\nit's; $$\n\\.",
          "COPY t FROM STDIN (FORMAT csv);\n\"a\n\\.\nb\"\n\\.",
          "COPY t TO STDOUT");
  private static final List<String> GAPS = List.of("", " ", "\n", ";", "-- ;'\n", "/* ; */");

  private static List<String> split(String script) {
    return Scripts.split(script).stream()
        .map(span -> script.substring(span.start(), span.end()))
        .toList();
  }

  @Test
  void joinedStatementsAreFoundAgain() {
    long seed = Long.getLong("phenix.test.seed", 1);
    Random random = new Random(seed);
    for (int round = 0; round < 500; round++) {
      List<String> chosen =
          random.ints(random.nextInt(5), 0, STATEMENTS.size()).mapToObj(STATEMENTS::get).toList();
      StringBuilder script = new StringBuilder();
      for (String statement : chosen) {
        script.append(GAPS.get(random.nextInt(GAPS.size()))).append(statement);
        script.append(
            statement.endsWith("\\.") ? "\n" : GAPS.get(random.nextInt(GAPS.size())) + ";");
      }
      assertEquals(chosen, split(script.toString()), "seed " + seed + ": " + script);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SELECT 'a; b", "/* a; b", "DO $$ a; b", "COPY t FROM STDIN;\na; b"})
  void whatIsNotClosedExtendsToTheEnd(String rest) {
    assertEquals(List.of("SELECT 1", rest), split("SELECT 1; " + rest));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "EXPLAIN ",
        "explain analyse verbose ",
        "EXPLAIN /**/ (ANALYZE) EXPLAIN ANALYZE ",
        "ANALYZE "
      })
  void thePlanOfAStatementNeverRunsIt(String start) {
    for (String statement : List.of("DELETE FROM t", "(SELECT f())", "((TABLE t))")) {
      assertEquals("EXPLAIN (FORMAT NATIVE) " + statement, Scripts.planOf(start + statement).sql());
    }
  }
}
