package io.phenixdb.torture.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.torture.disk.Crash;
import io.phenixdb.torture.disk.DiskHistory;
import io.phenixdb.torture.disk.DiskMark;
import io.phenixdb.torture.disk.SimulatedDisk;
import io.phenixdb.torture.workload.Verification;
import io.phenixdb.torture.workload.Workload;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Branches on a simulated disk, which has no hard links, so that their files are copied. */
class BranchCrashTest {
  private static final Path BRANCH = Path.of("/disk/branch");

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aBranchIsWholeOrNoDatabaseAfterAPowerFailure(long seed) {
    SimulatedDisk disk = SimulatedDisk.recording();
    Workload workload = new Workload(seed, _ -> {});
    Random random = new Random(seed);
    disk.mark(new DiskMark(0, 0, 0));
    try (StorageEngine engine = Engines.open(disk, Durability.ON)) {
      for (int step = 0; step < 20; step++) {
        workload.step(engine);
      }
      // Commits come between the checkpoint and the end of the branch's log.
      int[] steps = {6};
      engine
          .branches()
          .writeTo(
              BRANCH,
              () -> {
                if (steps[0]-- > 0) {
                  workload.step(engine);
                }
              });
      disk.mark(new DiskMark(1, 1, 0));
    }

    int whole = 0;
    DiskHistory history = disk.history();
    while (history.hasNext()) {
      String operation = history.advance();
      for (Crash crash :
          List.of(Crash.POWER_BARE, new Crash(Crash.Keep.SOME, Crash.Keep.SOME, 512))) {
        SimulatedDisk left = history.crashed(crash, random, false);
        if (!left.exists(BRANCH.resolve(ManifestFile.NAME))) {
          assertEquals(0, history.mark().acknowledged(), operation);
        } else if (whole++ < 20) {
          try (StorageEngine branch =
              DatabaseFiles.open(
                  Engines.options(BRANCH, Durability.ON), new DerivedIndexes(), left)) {
            assertEquals(
                "",
                Verification.holdsOneOf(branch, List.of(workload.state())).problem(),
                operation);
          }
        }
      }
    }
    assertTrue(whole > 0);
  }
}
