package io.phenixdb.benchmarks;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class JsonSuiteTest {
  @TempDir Path folder;

  @Test
  void fieldsGiveTheAnswersOfColumnsAndOfDuckDb() throws IOException {
    SuiteRun run = SuiteRun.of("json", folder);
    run.assertPositive();
    assertTrue(
        run.engines().containsAll(Set.of("PhenixDB JSONB", "DuckDB VARIANT")),
        run.engines()::toString);
  }
}
