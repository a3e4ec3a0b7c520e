package io.phenixdb.sqltests.overlap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.sqltests.overlap.Schedules.Outcome;
import io.phenixdb.tests.script.ThreeNodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two overlapping statements end as in one of their serial orders, with the same errors, rows,
 * definitions and privileges. Above READ COMMITTED, one may also fail with 40001 and change
 * nothing.
 *
 * <p>The slower configurations run a sample of the pairs. {@code -Dphenix.test.seed} selects it,
 * and {@code -Dphenix.test.pairs} runs all pairs whose names match a regular expression instead.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class OverlapTest {
  private static final String READ_COMMITTED = "READ COMMITTED";
  private static final List<String> SHARDS =
      List.of("ALTER DATABASE ADD SHARDS 3", "ALTER SYSTEM SET distribute_new_tables = on");

  private record Pair(Kind a, Kind b) {}

  @Test
  void everyPairEndsAsASerialOrder() {
    inMemory(List.of(), READ_COMMITTED, Integer.MAX_VALUE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"REPEATABLE READ", "SERIALIZABLE"})
  void higherLevelsOnlyAddConflicts(String level) {
    inMemory(List.of(), level, 100);
  }

  @Test
  void shardsChangeNothing() {
    inMemory(SHARDS, READ_COMMITTED, 150);
  }

  @Test
  void aShardedClusterChangesNothing() throws IOException {
    List<String> preparation =
        Stream.concat(SHARDS.stream(), Stream.of("ALTER DATABASE SET shard_balancing = off"))
            .toList();
    try (ThreeNodes nodes = new ThreeNodes();
        Database local = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Schedules reference = new Schedules(local, SHARDS);
        Schedules cluster = new Schedules(nodes.leader(), preparation)) {
      check(cluster, reference, READ_COMMITTED, 60);
    }
  }

  private static void inMemory(List<String> preparation, String level, int sample) {
    try (Database database = EmbeddedDatabase.open(DatabaseOptions.inMemory());
        Schedules schedules = new Schedules(database, preparation)) {
      check(schedules, schedules, level, sample);
    }
  }

  private static void check(Schedules tested, Schedules reference, String level, int sample) {
    for (Kind kind : Kind.values()) {
      assertEquals(Schedules.COMMITTED, reference.withoutSecond(kind, kind).first(), kind.sql);
    }
    List<String> findings = new ArrayList<>();
    for (Pair pair : pairs(sample)) {
      Kind a = pair.a();
      Kind b = pair.b();
      List<Outcome> allowed =
          new ArrayList<>(List.of(reference.serial(a, b), reference.serial(b, a).swapped()));
      if (!level.equals(READ_COMMITTED)) {
        allowed.add(reference.withoutSecond(a, b));
        allowed.add(reference.withoutSecond(b, a).swapped());
      }
      compare(a + " then " + b, tested.overlapped(a, b, level), allowed, findings);
      compare(
          b + " then " + a,
          tested.overlapped(b, a, level),
          allowed.stream().map(Outcome::swapped).toList(),
          findings);
    }
    assertTrue(findings.isEmpty(), () -> String.join("\n", findings));
  }

  private static void compare(
      String name, List<Outcome> found, List<Outcome> allowed, List<String> findings) {
    found.stream()
        .filter(outcome -> !allowed.contains(outcome))
        .findFirst()
        .ifPresent(outcome ->
            findings.add(
                name
                    + ": "
                    + difference(outcome, allowed.getFirst())
                    + ", instead of "
                    + allowed.stream()
                        .map(each -> difference(each, outcome))
                        .collect(Collectors.joining(" or "))));
  }

  private static String difference(Outcome outcome, Outcome other) {
    return outcome.first()
        + "/"
        + outcome.second()
        + " "
        + outcome.state().stream()
            .filter(answer -> !other.state().contains(answer))
            .toList()
            .toString()
            .replace('\n', ' ');
  }

  private static List<Pair> pairs(int sample) {
    List<Pair> all = new ArrayList<>();
    for (Kind a : Kind.values()) {
      EnumSet.range(Kind.INSERT, a).forEach(b -> all.add(new Pair(a, b)));
    }
    if (System.getProperty("phenix.test.pairs") instanceof String names) {
      return all.stream()
          .filter(pair ->
              (pair.a() + "," + pair.b()).matches(names)
                  || (pair.b() + "," + pair.a()).matches(names))
          .toList();
    }
    Collections.shuffle(all, new Random(Long.getLong("phenix.test.seed", 1)));
    return all.subList(0, Math.min(sample, all.size()));
  }
}
