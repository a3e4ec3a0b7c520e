package io.phenixdb.torture.storage;

import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.workload.Workload;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

/**
 * The thread that uses a database is interrupted before each step, and at random moments in it, as
 * a cancelled task of a thread pool is.
 *
 * <p>Required: every step succeeds, the log never fails, and all is there after reopening.
 */
public final class InterruptCampaign implements Campaign {
  private static final int STEPS = 25;
  private static final int MOST_PAUSE_NANOS = 400_000;

  @Override
  public String name() {
    return "interrupts";
  }

  @Override
  public void run(long seed, Path work, Tally tally) throws InterruptedException {
    Path directory = work.resolve("db");
    Workload workload = new Workload(seed, mark -> {});
    Thread worker = Thread.currentThread();
    AtomicBoolean working = new AtomicBoolean(true);
    Thread heckler =
        Thread.ofPlatform()
            .start(() -> {
              Random random = new Random(seed ^ 0x1277);
              while (working.get()) {
                worker.interrupt();
                LockSupport.parkNanos(random.nextInt(MOST_PAUSE_NANOS));
              }
            });
    try {
      for (int opening = 0; opening < 2; opening++) {
        work(directory, workload, tally);
      }
    } finally {
      working.set(false);
      while (heckler.isAlive()) {
        boolean unused = Thread.interrupted();
        LockSupport.parkNanos(MOST_PAUSE_NANOS);
      }
      boolean unused = Thread.interrupted();
    }
    try (StorageEngine engine = open(directory)) {
      DiskFullCampaign.compare(engine, workload, "after reopening", tally);
    }
  }

  private static StorageEngine open(Path directory) {
    return DatabaseFiles.open(Engines.options(directory, Durability.ON));
  }

  private static void work(Path directory, Workload workload, Tally tally) {
    try (StorageEngine engine = open(directory)) {
      for (int i = 0; i < STEPS; i++) {
        Thread.currentThread().interrupt();
        try {
          workload.step(engine);
          tally.count("steps done");
        } catch (DatabaseException e) {
          tally.fail("WRONG", "an interrupted step fails with " + e.state().code() + ": " + e);
        }
      }
      if (engine.metrics().logFailed()) {
        tally.fail("STUCK", "the log takes no more commits");
      }
      DiskFullCampaign.compare(engine, workload, "while interrupted", tally);
    }
  }
}
