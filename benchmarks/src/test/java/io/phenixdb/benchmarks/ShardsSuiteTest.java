package io.phenixdb.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.benchmarks.remote.ShardCostBenchmark;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ShardsSuiteTest {
  @TempDir Path folder;

  @Test
  @Timeout(1500) // Several server processes share the machine with other tests.
  void allBenchmarksRunAndTheirAnswersAreRight() throws IOException {
    SuiteRun run = SuiteRun.of("shards", folder);
    run.assertPositive();
    assertEquals(ShardCostBenchmark.canRun() ? 111 : 69, run.measurements().size());
  }
}
