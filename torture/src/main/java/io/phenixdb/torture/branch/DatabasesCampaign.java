package io.phenixdb.torture.branch;

import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/**
 * The encrypted databases and branches of one server change their roles, privileges, settings,
 * master key and log archive, while they are created, dropped, closed, restored and killed.
 *
 * <p>Required: a transaction that changes roles and rows has both effects or none, every database
 * shows the same roles and settings, each role may read exactly what it was granted, all databases
 * open with the newest key alone, and a restore has the rows of its own database.
 */
public final class DatabasesCampaign implements Campaign {
  private static final int STEPS = 120;

  /** Such a server keeps fewer idle databases open than a case has. */
  private static final int HEAP_MEBIBYTES = 128;

  @Override
  public String name() {
    return "databases";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws Exception {
    run(
        seed,
        new Random(seed).nextInt(3) == 0 ? Host.Kind.DIRECTORY : Host.Kind.SERVER,
        STEPS,
        work,
        tally);
  }

  /** Runs this many steps on databases that have a directory. */
  public void run(long seed, Host.Kind kind, int steps, Path work, Tally tally) throws Exception {
    Path keyFile = Files.writeString(work.resolve("master.key"), "5a".repeat(32) + "\n");
    try (Host host = new Host(kind, work, keyFile.toString(), HEAP_MEBIBYTES)) {
      host.start();
      DatabaseSteps run = new DatabaseSteps(host, new Random(seed), keyFile, tally);
      try {
        run.begin();
        for (int step = 0; step < steps; step++) {
          run.step(kind == Host.Kind.SERVER);
        }
        run.compareAll();
      } catch (AssertionError wrong) {
        tally.fail(
            "WRONG",
            "seed %s, %s, after %s: %s".formatted(seed, kind, run.log(), wrong.getMessage()));
      }
    }
  }
}
