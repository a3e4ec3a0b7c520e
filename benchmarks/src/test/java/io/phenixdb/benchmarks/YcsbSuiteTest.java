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
class YcsbSuiteTest {
  @TempDir Path folder;

  @Test
  void allWorkloadsRunAndTheirAnswersAreRight() throws IOException {
    SuiteRun run = SuiteRun.of("ycsb", folder);
    run.assertPositive();
    assertTrue(
        run.engines().containsAll(Set.of("PhenixDB", "H2 server (unsynced)")),
        run.engines()::toString);
    int ratios = run.engines().contains("PostgreSQL") ? 24 : 0;
    assertEquals(12 * run.engines().size() + ratios, run.measurements().size());
  }
}
