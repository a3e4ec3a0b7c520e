package io.phenixdb.torture.branch;

import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

/**
 * Databases are branched while they are written, and written, compacted, moved to COLD, backed up,
 * dropped, closed and killed at random.
 *
 * <p>Required: a branch starts with the commits of its template up to one moment during its
 * creation, and each database has exactly its own rows, in its table and in all indexes.
 */
public final class BranchCampaign implements Campaign {
  private static final int STEPS = 80;

  /**
   * The databases of a case.
   *
   * @param vectorMethod RPI, HNSW or IVF_PQ
   */
  public record Setup(Host.Kind host, String vectorMethod, boolean encrypted, boolean sharded) {}

  @Override
  public String name() {
    return "branches";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws Exception {
    Random random = new Random(seed);
    Host.Kind host = Host.Kind.values()[random.nextInt(Host.Kind.values().length)];
    boolean stored = host != Host.Kind.MEMORY;
    String method = List.of("RPI", "HNSW", "IVF_PQ").get(random.nextInt(3));
    run(
        seed,
        new Setup(host, method, stored && random.nextBoolean(), stored && random.nextInt(4) == 0),
        STEPS,
        work,
        tally);
  }

  /** Runs this many steps. */
  public void run(long seed, Setup setup, int steps, Path work, Tally tally) throws Exception {
    String keyFile =
        setup.encrypted()
            ? Files.writeString(work.resolve("master.key"), "5a".repeat(32)).toString()
            : "";
    try (Host host = new Host(setup.host(), work, keyFile, 1024)) {
      host.start();
      BranchSteps run = new BranchSteps(host, setup, new Random(seed), work, tally);
      try {
        run.begin();
        for (int step = 0; step < steps; step++) {
          run.step();
        }
        run.compareAll();
      } catch (AssertionError wrong) {
        tally.fail(
            "WRONG",
            "seed %s, %s, after %s: %s".formatted(seed, setup, run.log(), wrong.getMessage()));
      }
    }
  }
}
