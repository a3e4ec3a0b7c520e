package io.phenixdb.benchmarks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class PostgresSuiteTest {
  @TempDir Path folder;

  @Test
  void theBenchmarkRunsAndItsAnswersAreRight() throws IOException {
    SuiteRun run = SuiteRun.of("postgres", folder);
    run.assertPositive();
    assertTrue(run.engines().contains("PhenixDB"), run.engines()::toString);
    assertTrue(
        run.names()
            .containsAll(
                Set.of(
                    "point selects, 1 client",
                    "point selects, 8 clients",
                    "fetch, binary",
                    "sent, binary")),
        run.names()::toString);
  }
}
