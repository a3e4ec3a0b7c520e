package io.phenixdb.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random migrations from each source. The properties {@code phenix.migration.runs} and {@code
 * phenix.migration.seed} give their number and the first of their consecutive seeds.
 */
@Tag("long")
class MigrationCampaignTest {
  @TempDir Path folder;

  static Stream<SourceKind> sources() {
    return SourceKind.chosen(SourceKind.values());
  }

  @ParameterizedTest
  @MethodSource("sources")
  @Timeout(value = 1, unit = TimeUnit.HOURS)
  void theDataIsEqualOrDdlHasStoppedTheMigration(SourceKind kind) throws Exception {
    long first = Long.getLong("phenix.migration.seed", 1);
    int runs = Integer.getInteger("phenix.migration.runs", 2);
    Map<String, Long> totals = new ConcurrentSkipListMap<>();
    List<Long> failed = new ArrayList<>();
    try (SourceKind.Server server = kind.start(folder, "--lower-case-table-names=" + (first & 1))) {
      for (long seed = first; seed < first + runs; seed++) {
        CampaignRun run = new CampaignRun(kind, seed, totals);
        Path target = folder.resolve("target" + seed);
        try {
          run.run(server, (kind.isMySql() ? "Run" : "run") + seed, target);
        } catch (Exception | AssertionError e) {
          failed.add(seed);
          System.out.printf("%s, seed %d fails: %s%n%s%n", kind, seed, e, run.log());
        }
        if ((seed - first) % 10 == 9) {
          System.out.printf("%s: %d runs, %d failed%n", kind, seed - first + 1, failed.size());
        }
        try (Stream<Path> files = Files.walk(target)) {
          for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
            Files.delete(file);
          }
        }
      }
    }
    System.out.printf("%s: %d runs from seed %d, %s%n", kind, runs, first, totals);
    assertEquals(List.of(), failed, "the seeds that fail");
    assertTrue(totals.get("rows compared") > runs);
  }
}
