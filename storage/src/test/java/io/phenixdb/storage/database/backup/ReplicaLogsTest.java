package io.phenixdb.storage.database.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.log.CommitLog;
import io.phenixdb.storage.log.FileCommitLog;
import io.phenixdb.storage.log.LogPosition;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.effects.SharedPlace;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Joins random stretches of the logs of replicas, whose indexes differ because of crashes. */
class ReplicaLogsTest {
  private static final int GROUPS = 12;
  private static final Disk DISK = new LocalDisk();

  @TempDir Path folder;

  private static List<LogRecord> group(int number) {
    return List.of(
        new SharedPlace(7, number, 0).toRecord(new SharedPlace(7, number - 1, 0)),
        new LogRecord(LogRecordType.PART, number, number, 0, new byte[1]),
        new LogRecord(LogRecordType.COMMIT, number, number, 0, new byte[1]));
  }

  private Path logOf(int from, int to, Random random) throws IOException {
    Path wal = Files.createTempDirectory(folder, "wal");
    try (CommitLog log = FileCommitLog.open(DISK, wal, Durability.OFF, 10, LogPosition.START)) {
      for (int number = from; number <= to + 1; number++) {
        if (random.nextBoolean()) {
          log.append(group(number).subList(0, random.nextInt(1, 3))).join();
        }
        if (number <= to) {
          log.append(group(number)).join();
        }
      }
    }
    return wal;
  }

  @Test
  void eachCommitComesOnceUpToTheFirstGap() throws IOException {
    for (int seed = 0; seed < 25; seed++) {
      Random random = new Random(seed);
      BitSet present = new BitSet();
      List<Path> folders = new ArrayList<>();
      for (int replica = 0; replica < 4; replica++) {
        int from = random.nextInt(1, GROUPS - 4);
        int to = random.nextInt(from + 1, GROUPS);
        present.set(from, to + 1);
        folders.add(logOf(from, to, random));
      }
      List<LogReader.Frame> frames = new ArrayList<>();
      ReplicaLogs logs = new ReplicaLogs(Encryption.none(DISK), frames::add);
      new LogReader(DISK, List.of(logOf(1, 1, random))).read(0, logs::write);
      int missing = present.nextClearBit(2);

      assertEquals(present.nextSetBit(missing) < 0, logs.continueWith(folders), "seed " + seed);
      assertEquals(
          LongStream.range(1, missing).boxed().toList(),
          frames.stream()
              .map(LogReader.Frame::content)
              .filter(content -> content.type() == LogRecordType.COMMIT)
              .map(LogRecord::commitTimestamp)
              .toList(),
          "seed " + seed);
      assertEquals(frames.size(), frames.getLast().position().index(), "seed " + seed);
    }
  }
}
