package io.phenixdb.torture.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.disk.SimulatedDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskFullTest {
  @Test
  void aDatabaseOnAFullDiskCanBeReadAndGoesOnLater() {
    Tally tally = new Tally();
    for (long seed = 1; seed < 4; seed++) {
      new DiskFullCampaign().run(seed, Path.of(""), tally);
    }
    assertEquals(List.of(), tally.failures());
    assertTrue(tally.counts().getOrDefault("53100", 0L) > 5, tally.counts()::toString);
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {40, 20_000})
  void commitsAcrossShardsResumeWhenThereIsRoom(int rows) {
    SimulatedDisk disk = SimulatedDisk.forgetful();
    String insert =
        "INSERT INTO t SELECT n, repeat(md5(random()::text), 30) FROM generate_series(1, "
            + rows
            + ") AS g (n)";
    AtomicLong stored = new AtomicLong();
    try (Database database = open(disk);
        Session session = database.connect("me")) {
      run(session, "ALTER DATABASE ADD SHARDS 3");
      run(session, "CREATE TABLE t (id INT, body VARCHAR) DISTRIBUTED BY (id)");
      for (long room : new long[] {0, 1_500_000, 9_000_000}) {
        disk.setCapacityBytes(disk.usedBytes() + room);
        DatabaseException full =
            assertThrows(
                DatabaseException.class,
                () -> {
                  while (true) {
                    stored.addAndGet(run(session, insert));
                  }
                });
        assertEquals("53100", full.code(), full::toString);
        disk.setCapacityBytes(Long.MAX_VALUE);
        stored.addAndGet(run(session, insert));
      }
    }
    try (Database database = open(disk);
        Session session = database.connect("me")) {
      assertEquals(stored.get(), run(session, "DELETE FROM t"));
    }
  }

  private static Database open(SimulatedDisk disk) {
    return EmbeddedDatabase.over(
        Engines.open(disk, Durability.ON),
        new DatabaseOptions(StorageOptions.inMemory(), 256 << 20));
  }

  private static long run(Session session, String sql) {
    try (var statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      return result.updateCount();
    }
  }
}
