package io.phenixdb.tests.script;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** PostgreSQL 18 confirms what the scripts expect, or they say why it cannot. */
@Tag("long")
@Tag("required")
class RealPostgresScriptsTest {
  @TestFactory
  Stream<DynamicTest> scriptsHaveTheResultsOfPostgres() throws Exception {
    List<Path> files = Scripts.files();
    RealPostgres server = start();
    Map<String, Integer> counts = new TreeMap<>();
    return files.stream()
        .map(file ->
            DynamicTest.dynamicTest(
                file.getFileName().toString(), () -> test(file, server, counts)))
        .onClose(() -> {
          counts.forEach((ruling, count) -> System.out.printf("%6d %s%n", count, ruling));
          assertDoesNotThrow(server::close);
        });
  }

  @Test
  void aMarkExcusesOnlyWhatItNames() throws Exception {
    String script =
        """
        # PostgreSQL lacks median, unused: a feature
        ok
        SELECT median(1)

        ok
        SELECT 1 / 0 AS median

        # PostgreSQL differs: it agrees
        ok
        SELECT 1

        # PostgreSQL fails with 42883: it has another value
        query
        SELECT 1 AS median
        ----
        2

        # PostgreSQL accepts: it is rolled back
        error 0A000
        CREATE TABLE t (a INT)

        # PostgreSQL spelling: SELECT * FROM t
        error 42P01
        TABLE OF t

        ok
        SELECT unmarked()
        """;
    try (RealPostgres server = start()) {
      PostgresJudge.Report report = PostgresJudge.judge("marks", script, server);
      assertEquals(
          List.of("PostgreSQL lacks a feature", "only PhenixDB fails", PostgresJudge.CONFIRMED),
          report.rulings());
      assertEquals(
          List.of(
              "marks:5: the difference has no mark",
              "marks:9: PostgreSQL agrees, so remove the mark",
              "marks:13: the mark names another difference",
              "marks:26: the difference has no mark",
              "marks:1: no block needs 'unused'"),
          report.faults().stream().flatMap(fault -> fault.lines().limit(1)).toList());
    }
  }

  private static void test(Path file, RealPostgres server, Map<String, Integer> counts)
      throws Exception {
    PostgresJudge.Report report =
        PostgresJudge.judge(file.getFileName().toString(), Files.readString(file), server);
    report.rulings().forEach(ruling -> counts.merge(ruling, 1, Integer::sum));
    assertTrue(report.faults().isEmpty(), () -> String.join("\n\n", report.faults()) + "\n\n");
  }

  private static RealPostgres start() throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "PHENIX_POSTGRES_18_BIN is not set");
    return RealPostgres.start(TestPostgres.version18().orElseThrow());
  }
}
