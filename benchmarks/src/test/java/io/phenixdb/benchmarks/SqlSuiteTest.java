package io.phenixdb.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SqlSuiteTest {
  @TempDir Path folder;

  @Test
  void everyBenchmarkRunsWithItsPeersAndItsAnswersAreRight() throws IOException {
    String others = "tpch,tpch-warm,column-scan,operators,java-functions,csv-copy,planning";
    SuiteRun run = SuiteRun.of("sql", folder, "--query-limit", "1", "--only", others);
    run.assertPositive();
    Set<String> engines = run.engines();
    Set<String> names = run.names();
    assertTrue(
        engines.containsAll(Set.of("PhenixDB", "DuckDB", "H2", "HSQLDB", "Derby", "SQLite")),
        engines::toString);
    assertTrue(
        names.containsAll(
            Set.of(
                "TPC-H, query 22",
                "TPC-H from WARM, query 1",
                "TPC-H, times the time of DuckDB",
                "TPC-H, times faster than SQLite",
                "scan, filter and sum, share of the bandwidth",
                "hash join, a tenth of the rows",
                "SQRT on batches, times the built-in time",
                "COPY of a CSV file",
                "planning, TPC-H query 8, p50")),
        names::toString);
  }

  /** The benchmark fails when an answer differs from DuckDB's. */
  @Test
  void theAnswersOfTpcdsAndTheDashboardEqualThoseOfDuckDb() throws IOException {
    SuiteRun run = SuiteRun.of("sql", folder, "--only", "tpcds,dashboard");
    run.assertPositive();
    Set<String> names = run.names();
    String ratio = "TPC-DS, [0-9]+[ab]?, times the time of DuckDB";
    assertEquals(103, names.stream().filter(name -> name.matches(ratio)).count());
    assertTrue(
        names.containsAll(
            Set.of(
                "TPC-DS, sum of first executions when warm",
                "dashboard, range join, times the time of DuckDB",
                "dashboard, geometric mean, times the time of DuckDB")),
        names::toString);
  }
}
