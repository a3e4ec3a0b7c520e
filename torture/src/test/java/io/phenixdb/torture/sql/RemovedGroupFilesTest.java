package io.phenixdb.torture.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.torture.campaign.SessionRows;
import io.phenixdb.torture.disk.Crash;
import io.phenixdb.torture.disk.SimulatedDisk;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of a removed group go away for good, and do not reach the next one of its number. */
class RemovedGroupFilesTest {
  private static final String ONE_GROUP = "ALTER DATABASE SET shard_groups = 1";
  private static final String REBALANCE = "ALTER DATABASE REBALANCE SHARDS";
  private static final String STATE = "SELECT COUNT(*), SUM(balance) FROM account";

  private final SimulatedDisk disk = SimulatedDisk.forgetful();

  @TempDir private Path folder;

  @Test
  void aSnapshotThatSkipsAGroupDoesNotKeepItsFilesMapped() {
    try (Database database = open();
        Session session = filled(database);
        Session older = database.connect("tester");
        Session newer = database.connect("tester")) {
      run(older, "BEGIN ISOLATION LEVEL REPEATABLE READ", STATE);
      run(session, ONE_GROUP);
      run(newer, "BEGIN ISOLATION LEVEL REPEATABLE READ", STATE);
      run(older, "COMMIT");
      run(session, REBALANCE);
      assertFalse(disk.exists(Sharding.folder(folder, 2)));
      assertEquals(List.of(), disk.refusals());
      assertEquals(List.of("100|1000"), SessionRows.of(newer, STATE));
    }
  }

  @Test
  void aPowerFailureBringsNoOldFileIntoANewGroup() {
    try (Database database = open();
        Session session = filled(database)) {
      for (int round = 1; round <= 2; round++) {
        run(session, ONE_GROUP, REBALANCE);
        assertFalse(disk.exists(Sharding.folder(folder, 2)));
        SimulatedDisk left =
            disk.crashed(new Crash(Crash.Keep.NONE, Crash.Keep.NONE, 512), new Random(1), false);
        assertEquals(
            List.of(),
            left.files().stream()
                .filter(file -> file.startsWith(Sharding.folder(folder, 2)))
                .toList());
        run(session, "ALTER DATABASE SET shard_groups = 2");
      }
    }
  }

  private Database open() {
    StorageOptions storage =
        new StorageOptions(folder, true, Durability.ON, 1, 1_024, null, false, Clock.systemUTC());
    return EmbeddedDatabase.over(
        DatabaseFiles.open(storage, new DerivedIndexes(), disk),
        new DatabaseOptions(storage, DatabaseOptions.inMemory().memoryBytes()));
  }

  private static Session filled(Database database) {
    Session session = database.connect("tester");
    run(
        session,
        "ALTER DATABASE ADD SHARDS 2",
        "CREATE TABLE account (id INT PRIMARY KEY, balance INT) DISTRIBUTED BY (id)",
        "CREATE TABLE tag (id INT PRIMARY KEY) DISTRIBUTED REPLICATED",
        "INSERT INTO account SELECT x, 10 FROM generate_series(1, 100) AS g (x)",
        "INSERT INTO tag SELECT id FROM account",
        "CHECKPOINT");
    return session;
  }

  private static void run(Session session, String... statements) {
    Stream.of(statements).forEach(sql -> SessionRows.of(session, sql));
  }
}
