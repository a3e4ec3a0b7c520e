package io.phenixdb.sqltests.equivalence;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * An answer depends neither on where rows are stored nor on how a value reaches the statement.
 *
 * <p>{@code -Dphenix.test.seed} selects the seed, {@code -Dphenix.test.minutes} repeats the long
 * test with the following seeds, and {@code -Dphenix.test.type} selects types by a regular
 * expression.
 */
class EquivalenceTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);

  @TempDir Path folder;

  @Test
  @Tag("long")
  @Tag("required")
  void everyTypeGivesTheSameAnswersEverywhere() throws Exception {
    run(SEED, true);
  }

  @Test
  @Tag("long")
  @Timeout(value = 1, unit = TimeUnit.DAYS)
  void allQueriesGiveTheSameAnswersOnTablesOfAnySize() throws Exception {
    Instant end = Instant.now().plus(Duration.ofMinutes(Long.getLong("phenix.test.minutes", 0)));
    long seed = SEED;
    do {
      run(seed++, false);
    } while (Instant.now().isBefore(end));
  }

  /** Runs each type on one port; three consecutive seeds run it on all. */
  private void run(long seed, boolean brief) throws Exception {
    System.out.println("seed " + seed);
    List<TypeSample> types = TypeSamples.all();
    List<String> findings = new ArrayList<>();
    for (Port port : Port.values()) {
      try (Client plain = open(seed + "-plain", port);
          Client sharded = open(seed + "-sharded", port)) {
        sharded.run("ALTER DATABASE ADD SHARDS 3");
        for (int i = Math.floorMod(seed + port.ordinal(), 3); i < types.size(); i += 3) {
          TypeSample type = types.get(i);
          if (type.toString().matches(System.getProperty("phenix.test.type", ".*"))) {
            Random random = new Random(new SplittableRandom(seed * 1_000 + i).nextLong());
            try {
              findings.addAll(new Round(type, port, random, brief).run(plain, sharded));
            } catch (SQLException e) {
              findings.add(type + ", " + port + ": " + e);
              plain.setAutoCommit(true);
            }
          }
        }
      }
    }
    assertTrue(findings.isEmpty(), () -> "seed " + seed + "\n" + String.join("\n", findings));
  }

  private Client open(String name, Port port) throws SQLException {
    Client client = new Client(folder.resolve(name + port.ordinal()), port);
    client.run(TypeSamples.DEFINITIONS.toArray(String[]::new));
    client.run("SET synchronous_commit = off");
    return client;
  }
}
