package io.phenixdb.sqltests.plain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.phenixdb.integrations.testing.TestPostgres;
import io.phenixdb.sqltests.generator.Draw;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Features that PostgreSQL lacks have the answers that it gives for equivalent plain SQL.
 *
 * <p>{@code -Dphenix.test.seed} selects the first seed, and {@code -Dphenix.test.minutes} goes on
 * with the following ones for so long. {@code -Dphenix.test.scenario} selects one scenario. {@code
 * -Dphenix.test.url} names a server on this machine in the place of an embedded database; its
 * schema {@code trial} is dropped.
 */
@Tag("long")
@Tag("required")
public class PlainSqlTest {
  private static final int SEEDS = 4;
  private static final int MAX_FINDINGS_A_SCENARIO = Integer.getInteger("phenix.test.findings", 6);

  private static final Map<String, Scenario> SCENARIOS =
      new TreeMap<>(
          Map.ofEntries(
              scenario("buckets", new TimeBuckets()),
              scenario("gaps", GapQuery::run),
              scenario("aggregates", ContinuousAggregates::run),
              scenario("backfills", ContinuousAggregates::backfill),
              scenario("series", SeriesAccess::run),
              scenario("summaries", new SeriesAggregates()),
              scenario("counters", new Counters()),
              scenario("frames", new WindowFrames()),
              scenario("periods", Periods::run),
              scenario("ranks", new HybridRanks()),
              scenario("feedback", new FeedbackRanks()),
              scenario("edges", new LearnedEdges()),
              scenario("entities", new Entities()),
              scenario("copy", new CopyRoundTrips()),
              scenario("keywords", new KeywordColumns()),
              scenario("transactions", new RoutineTransactions())));

  private final Map<String, List<String>> findings = new TreeMap<>();
  private final Map<String, Integer> comparisons = new TreeMap<>();
  private final Set<String> errors = new HashSet<>();
  private final List<String> judged = new ArrayList<>();

  private static Map.Entry<String, Scenario> scenario(String name, Scenario scenario) {
    return Map.entry(name, scenario);
  }

  @Test
  void featuresAgreeWithPlainSqlOnPostgres(@TempDir Path folder) throws Exception {
    assumeTrue(TestPostgres.version18().isPresent(), "needs PostgreSQL 18");
    long first = Long.getLong("phenix.test.seed", 1);
    Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("phenix.test.minutes", 0)));
    long seed = first;
    try (TestPostgres server = TestPostgres.start(TestPostgres.version18().orElseThrow());
        Client postgres = new Client(server.createDatabase("plain") + "&prepareThreshold=0")) {
      assertFalse(postgres.run("SET jit = off;" + Bucketing.FUNCTIONS).failed());
      for (; seed < first + SEEDS || Instant.now().isBefore(end); seed++) {
        run(seed, postgres, Files.createDirectory(folder.resolve("seed" + seed)));
      }
    }
    System.out.println("Seeds " + first + " to " + (seed - 1) + " compared " + comparisons);
    findings.values().forEach(each -> each.forEach(System.out::println));
    assertEquals(
        List.of(),
        findings.values().stream()
            .flatMap(List::stream)
            .map(each -> each.lines().findFirst().orElseThrow())
            .toList(),
        "the output has the statements");
    assertTrue(
        comparisons.values().stream().allMatch(count -> count >= SEEDS), "queries have rows");
  }

  /** Runs one seed, and returns the statements that succeeded as their equivalents did. */
  public static List<String> judged(long seed, String postgresUrl, Path folder) {
    PlainSqlTest test = new PlainSqlTest();
    try (Client postgres = new Client(postgresUrl + "&prepareThreshold=0")) {
      assertFalse(postgres.run("SET jit = off;" + Bucketing.FUNCTIONS).failed());
      test.run(seed, postgres, folder);
    }
    assertEquals(List.of(), test.findings.values().stream().flatMap(List::stream).toList());
    return test.judged.stream().map(Client::withMarkers).toList();
  }

  /** An error is reported once, whatever the names and values in its message. */
  private boolean isNew(String finding) {
    return finding.matches("(?s)(rows|types):.*")
        || errors.add(
            finding.lines().findFirst().orElseThrow().replaceAll("'.*'|\".*\"|\\b\\d{1,4}\\b", ""));
  }

  /** Every fourth embedded database has shards. */
  private void run(long seed, Client postgres, Path folder) {
    String url = System.getProperty("phenix.test.url");
    boolean sharded = url == null && seed % 4 == 0;
    try (Client engine = new Client(url == null ? "jdbc:phenix:" + folder.resolve("db") : url)) {
      assertFalse(sharded && engine.run("ALTER DATABASE ADD SHARDS 2").failed());
      SCENARIOS.forEach((name, scenario) -> {
        List<String> found = findings.computeIfAbsent(name, _ -> new ArrayList<>());
        if (System.getProperty("phenix.test.scenario", name).equals(name)
            && found.size() < MAX_FINDINGS_A_SCENARIO) {
          Draw draw = new Draw(new SplittableRandom(seed * 31 + name.hashCode()).nextLong());
          Trial trial = new Trial(engine, postgres, draw, folder, sharded);
          trial.run(scenario).stream()
              .filter(this::isNew)
              .forEach(each -> found.add("-- Seed %s, %s, %s".formatted(seed, name, each)));
          comparisons.merge(name, trial.comparisons(), Integer::sum);
          judged.addAll(trial.judged());
        }
      });
    }
  }
}
