package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BackupLocation;
import io.phenixdb.storage.database.backup.BackupSource.LogEnd;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.table.state.HybridClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Backs up all shards of a cluster as of one moment, in the layout of a {@link ShardedBackup}. As
 * there, each shard's backup runs within that of the shard before it, so all checkpoints precede
 * the moment. Writers never stop: the logs may go on beyond the moment, and a restore cuts them.
 *
 * <p>A shard without a replica on this node is backed up by its leader, which sends the files.
 */
record ClusterBackup(ClusterShardSet shards) {
  private static final int CHUNK_BYTES = 1 << 20;

  /** A node that backs up a shard for another. */
  @FunctionalInterface
  @WireName("Source")
  interface Source {
    /** Sends a backup; {@code moment} gives its end in milliseconds, once the files are copied. */
    @MethodId(-643995396)
    BackupReport send(int shard, LongSupplier moment, Sink sink);
  }

  /** Takes the files of a backup, each from its start to its end. */
  @FunctionalInterface
  interface Sink {
    @MethodId(-957827286)
    void write(String file, long offsetBytes, byte[] bytes, boolean last);
  }

  private StorageDatabase first() {
    return shards.engines().getFirst();
  }

  BackupReport write(String location, BackupProgress progress) {
    first().checkWritable();
    requireNew(location);
    int count = shards.count();
    List<BackupReport> reports = new ArrayList<>();
    BackupReport report =
        first()
            .parts()
            .backup()
            .write(
                location,
                progress,
                (disk, root) -> {
                  LogEnd end =
                      logEnd(first(), writeFrom(1, new Run(count, disk, root, progress, reports)));
                  if (shards.count() != count) {
                    throw new DatabaseException(
                        SqlState.SERIALIZATION_FAILURE,
                        "shards were added during the backup; take it again, into a new folder");
                  }
                  return end;
                });
    return reports.stream().reduce(report, BackupReport::and);
  }

  /**
   * Replicas differ in their files and log positions, so a later backup cannot extend an earlier
   * one.
   */
  private void requireNew(String location) {
    StorageDatabase.Parts parts = first().parts();
    if (BackupLocation.use(
        parts.encryption().stored(),
        location,
        parts.settings().current().remote(),
        (disk, root) -> disk.isFolder(root.resolve(Sharding.FOLDER)))) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "incremental backups are not supported for a cluster with shards; choose a new folder instead of "
              + location);
    }
  }

  private record Run(
      int count, Disk disk, Path root, BackupProgress progress, List<BackupReport> reports) {}

  /** Backs up the shards from one on, and returns the moment. */
  private long writeFrom(int shard, Run run) {
    if (shard > run.count()) {
      shards.node().observeAllShards(0);
      return CommitTimestamp.millis(shards.node().clock().now());
    }
    long[] millis = new long[1];
    LongSupplier moment = () -> millis[0] = writeFrom(shard + 1, run);
    Path folder = Sharding.folder(run.root(), shard);
    if (shards.engine(shard) instanceof StorageDatabase engine) {
      run.reports()
          .add(
              engine
                  .parts()
                  .backup()
                  .writeShard(
                      run.disk(),
                      folder,
                      run.progress(),
                      () -> logEnd(engine, moment.getAsLong())));
    } else {
      String leader = shards.node().peers().retryingAtLeader(shard, node -> node);
      try (Receiver receiver = new Receiver(run, folder)) {
        run.reports()
            .add(
                shards
                    .node()
                    .rpc()
                    .ask(leader, Source.class, source -> source.send(shard, moment, receiver)));
      }
    }
    return millis[0];
  }

  private LogEnd logEnd(StorageDatabase engine, long millis) {
    StorageDatabase.Parts parts = engine.parts();
    shards.node().awaitComplete(parts.shard().number(), HybridClock.span(millis + 1) - 1);
    LogEnd end = parts.sequencer().quiesced(() -> new LogEnd(parts.log().last().index(), millis));
    engine.sync();
    return end;
  }

  /** As {@link Source#send}. */
  BackupReport send(int shard, LongSupplier moment, Sink sink) {
    StorageDatabase engine = shards.led(shard);
    Disk disk = first().parts().encryption().stored();
    Path folder =
        requireNonNull(first().directory())
            .resolve(DatabaseDirectory.OUTGOING)
            .resolve(UUID.randomUUID().toString());
    try {
      try {
        BackupReport report =
            engine
                .parts()
                .backup()
                .writeShard(
                    disk,
                    folder,
                    (_, _) -> engine.checkWritable(),
                    () -> logEnd(engine, moment.getAsLong()));
        sendFiles(disk, folder, "", sink);
        return report;
      } finally {
        ShardFiles.delete(disk, folder);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot send the backup of shard " + shard, e);
    }
  }

  private static void sendFiles(Disk disk, Path folder, String prefix, Sink sink)
      throws IOException {
    for (Path entry : disk.entries(folder)) {
      String name = prefix + entry.getFileName();
      if (disk.isFolder(entry)) {
        sendFiles(disk, entry, name + "/", sink);
        continue;
      }
      long size = disk.sizeBytes(entry);
      for (long offset = 0; offset == 0 || offset < size; offset += CHUNK_BYTES) {
        sink.write(
            name,
            offset,
            disk.read(entry, offset, (int) Math.min(CHUNK_BYTES, size - offset)),
            offset + CHUNK_BYTES >= size);
      }
    }
  }

  private static final class Receiver implements Sink, AutoCloseable {
    private final Run run;
    private final Path folder;
    private Disk.@Nullable DiskFile open;
    private long receivedBytes;

    Receiver(Run run, Path folder) {
      this.run = run;
      this.folder = folder;
    }

    @Override
    public void write(String name, long offsetBytes, byte[] bytes, boolean last) {
      Path file = folder.resolve(name);
      if (!file.normalize().startsWith(folder.normalize())) {
        throw new DatabaseException(
            SqlState.PROTOCOL_VIOLATION,
            "a node has sent the file " + name + ", which is outside its backup");
      }
      Path parent = requireNonNull(file.getParent());
      try {
        if (open == null) {
          run.disk().createFolders(parent);
          open = run.disk().create(file);
        }
        open.write(offsetBytes, bytes, 0, bytes.length);
        if (last) {
          open.force();
          close();
          run.disk().syncFolder(parent);
        }
      } catch (IOException e) {
        throw DiskFailure.of("cannot write " + file, e);
      }
      receivedBytes += bytes.length;
      run.progress().advanced(receivedBytes, receivedBytes);
    }

    @Override
    public void close() {
      try (var _ = open) {
        open = null;
      } catch (IOException e) {
        throw DiskFailure.of("cannot write to " + folder, e);
      }
    }
  }
}
