package io.phenixdb.benchmarks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class JdbcSuiteTest {
  @TempDir Path folder;

  @Test
  void everyBenchmarkRunsWithItsPeersAndItsAnswersAreRight() throws IOException {
    SuiteRun run = SuiteRun.of("jdbc", folder);
    run.assertPositive();
    Set<String> engines = run.engines();
    Set<String> names = run.names();
    assertTrue(
        engines.containsAll(Set.of("PhenixDB", "H2 server", "HSQLDB server")), engines::toString);
    assertTrue(
        names.containsAll(
            Set.of(
                "point select, p50",
                "fetch, 5 columns",
                "connect and close, p50",
                "20 connections, p99",
                "server start")),
        names::toString);
  }
}
