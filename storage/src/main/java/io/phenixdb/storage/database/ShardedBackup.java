package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BackupMode;
import io.phenixdb.storage.database.backup.BackupSource.LogEnd;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.transaction.ShardGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Backs up each shard into a folder of its own, with logs that all end at one moment. Each shard's
 * backup runs within that of the shard before it, between its files and its log. So all files are
 * copied before that moment, and the backup of shard 0 is completed last. Used for one backup.
 */
final class ShardedBackup {
  private final ShardGroup group;
  private final List<StorageDatabase> engines;
  private final BackupProgress progress;
  private final List<BackupReport> reports = new ArrayList<>();
  private List<LogEnd> ends = List.of();

  ShardedBackup(ShardGroup group, List<StorageDatabase> engines, BackupProgress progress) {
    this.group = group;
    this.engines = engines;
    this.progress =
        (done, total) -> {
          engines.getFirst().checkWritable();
          progress.advanced(done, total);
        };
  }

  BackupReport write(String location) {
    engines.getFirst().checkWritable();
    BackupReport first =
        backup(0)
            .write(
                location, BackupMode.CONTINUING, progress, (disk, root) -> logEnd(0, disk, root));
    return reports.stream().reduce(first, BackupReport::and);
  }

  private OnlineBackup backup(int shard) {
    return engines.get(shard).parts().backup();
  }

  /** The folder of a group may hold the backup of a removed one with the same number. */
  private BackupMode modeOfGroups() {
    return engines.getFirst().catalog().sharding().layout().feedStart() == 0
        ? BackupMode.CONTINUING
        : new BackupMode.OfReplica(null);
  }

  private LogEnd logEnd(int shard, Disk disk, Path root) {
    int next = shard + 1;
    if (next < engines.size()) {
      reports.add(
          backup(next)
              .writeShard(
                  disk,
                  Sharding.folder(root, next),
                  modeOfGroups(),
                  progress,
                  () -> logEnd(next, disk, root)));
    } else {
      ends =
          group.quiesced(millis ->
              engines.stream()
                  .map(engine -> new LogEnd(engine.parts().log().last().index(), millis))
                  .toList());
      engines.forEach(StorageDatabase::sync);
    }
    return ends.get(shard);
  }
}
