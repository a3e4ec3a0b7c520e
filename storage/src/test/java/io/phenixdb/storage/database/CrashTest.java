package io.phenixdb.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.report.CheckReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a process that commits, checkpoints and moves rows, and looks for what it acknowledged. */
@Tag("long")
class CrashTest {
  @TempDir Path folder;

  private final TreeSet<Long> acknowledged = new TreeSet<>();

  @Test
  void noAcknowledgedCommitIsLostWhenTheProcessIsKilled() throws Exception {
    run(2, 7);
  }

  @Test
  void noAcknowledgedCommitIsLostInManyKills() throws Exception {
    long seed = System.nanoTime();
    System.out.println("seed " + seed);
    run(6 * Integer.getInteger("phenix.test.scale", 1), seed);
  }

  private void run(int rounds, long seed) throws Exception {
    Random random = new Random(seed);
    for (int round = 0; round < rounds; round++) {
      long first = round * 1_000_000L;
      killAfter(first, 1 + random.nextInt(round % 2 == 0 ? 40 : 600));
      verify(first + 999_999);
    }
    assertFalse(acknowledged.isEmpty());
  }

  /** Kills the writer once it has acknowledged some commits. */
  private void killAfter(long first, int acknowledgements) throws IOException {
    try (KilledProcess writer =
        KilledProcess.start(
            CrashWriter.class,
            folder.resolve("errors.txt"),
            folder.resolve("db").toString(),
            Long.toString(first))) {
      for (int i = 0; i < acknowledgements; i++) {
        acknowledged.add(Long.parseLong(writer.line()));
      }
      writer.kill().forEach(line -> acknowledged.add(Long.parseLong(line)));
    }
  }

  private void verify(long last) {
    try (StorageEngine engine =
            DatabaseFiles.open(CrashWriter.options(folder.resolve("db")), new NoDerivedIndexes());
        Transaction transaction = Tables.begin(engine)) {
      CheckReport report = engine.check();
      assertTrue(report.clean(), () -> report.problems().toString());
      for (Long number : acknowledged) {
        List<Object> row = Tables.get(transaction, CrashWriter.TABLE, number);
        List<Object> partner =
            Tables.get(transaction, CrashWriter.TABLE, number + CrashWriter.DISTANCE);
        if (number % 4 == 0) {
          assertNull(row, () -> number + " was deleted");
          assertNull(partner, () -> number + " was deleted");
        } else {
          assertEquals(List.of(number, number + CrashWriter.DISTANCE), row);
          assertEquals(List.of(number + CrashWriter.DISTANCE, number), partner);
        }
      }
      for (List<Object> row : Tables.scan(transaction, CrashWriter.TABLE)) {
        assertTrue((Long) row.get(0) % CrashWriter.DISTANCE <= last);
        assertNotNull(
            Tables.get(transaction, CrashWriter.TABLE, (Long) row.get(1)),
            () -> row + " has lost its partner");
      }
    }
  }
}
