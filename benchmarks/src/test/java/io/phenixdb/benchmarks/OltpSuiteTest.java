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
class OltpSuiteTest {
  @TempDir Path folder;

  @Test
  void allBenchmarksRunAndTheConsistencyConditionsHold() throws IOException {
    SuiteRun run = SuiteRun.of("oltp", folder, "--systems", "PhenixDB server,SQLite");
    run.assertPositive();
    assertEquals(Set.of("PhenixDB", "PhenixDB server", "SQLite"), run.engines());
    assertTrue(
        run.names()
            .containsAll(
                Set.of(
                    "TPC-C transactions", "read write", "unseen join, warm", "INSERT ... VALUES")));
  }
}
