package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ClusterBackupTest {
  private static final int NODES = 5;
  private static final String SUM = "SELECT SUM(n)::BIGINT FROM t";

  @TempDir Path folder;

  /** Two of the five nodes lack the shard, and fetch it. */
  @Test
  void everyNodeAddsToOneBackupAndEachStateIsRestored() throws IOException {
    Path backup = folder.resolve("backup");
    List<BackupReport> reports = new ArrayList<>();
    try (LocalNodes nodes = new LocalNodes(folder, NODES, 4_096)) {
      nodes.useElectionMillis(2_000);
      nodes.openTogether(0, 1, 2, 3, 4);
      nodes.write("ALTER DATABASE ADD SHARDS 1");
      nodes.write("CREATE TABLE t (id INT PRIMARY KEY, n INT, pad TEXT) DISTRIBUTED BY (id)");
      nodes.write("INSERT INTO t SELECT x, 0, md5(x::TEXT) FROM generate_series(1, 20000) g (x)");
      nodes.write("ALTER TABLE t SET TIER WARM");
      for (int round = 0; round < 2 * NODES; round++) {
        nodes.write("UPDATE t SET n = 1 WHERE id = " + (round + 1));
        StorageEngine engine = nodes.database(round % NODES).engine();
        engine.catchUp(0);
        reports.add(engine.backup(backup.toString(), (_, _) -> {}));
      }
      assertTrue(nodes.warnings(0, "BACKUP VERIFY '" + backup + "'").contains("no damage"));
    }
    for (BackupReport repeated : reports.subList(NODES, 2 * NODES)) {
      assertTrue(repeated.copiedBytes() < reports.getFirst().copiedBytes() / 10, reports::toString);
    }
    for (int round = 0; round < reports.size(); round++) {
      assertEquals(round + 1, restoredSum(backup, reports.get(round).untilMillis()));
    }
    assertEquals(reports.size(), restoredSum(backup, null));
  }

  private long restoredSum(Path backup, @Nullable Long untilMillis) {
    Path restored = folder.resolve("restored-" + untilMillis);
    BackupRestore.restore(
        Encryption.found(new LocalDisk(), backup, "", false),
        new BackupRestore.Request(backup, restored, List.of(), untilMillis),
        (_, _) -> {});
    try (Database database =
            EmbeddedDatabase.open(new DatabaseOptions(StorageOptions.at(restored), 64 << 20));
        Session session = database.connect("me")) {
      return LocalNodes.run(session, SUM);
    }
  }
}
