package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BackupMode;
import io.phenixdb.storage.database.backup.BackupSource.LogEnd;
import io.phenixdb.storage.database.backup.ReceivedBackup;
import io.phenixdb.storage.engine.NodeCalls;
import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.engine.report.BackupReport;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.effects.CommitTimestamp;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.table.state.HybridClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Backs up all shards of a cluster as of one moment, in the layout of a {@link ShardedBackup}. As
 * there, each shard's backup runs within that of the shard before it, so all checkpoints precede
 * the moment. Writers are never stopped: the logs may extend beyond that timestamp, and a restore
 * truncates them.
 *
 * <p>A shard without a replica on this node is backed up by its leader, which sends the files that
 * the folder lacks.
 */
record ClusterBackup(ClusterShardSet shards) {

  private static final int CHUNK_BYTES = 1 << 20;

  /** A node that backs up a shard for another. */
  @WireName("Source")
  interface Source {
    /** Sends a backup; {@code moment} gives its end in milliseconds, once the files are copied. */
    @MethodId(-643995396)
    BackupReport send(int shard, LongSupplier moment, Sink sink);

    /** The same without some files, of which it gets the paths and checksums. */
    @MethodId(2401)
    BackupReport sendChanges(int shard, LongSupplier moment, Sink sink, Map<String, Long> omitted);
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
    int count = shards.count();
    List<BackupReport> reports = new ArrayList<>();
    BackupReport report =
        first()
            .parts()
            .backup()
            .write(
                location,
                new BackupMode.OfReplica(backupId()),
                progress,
                (disk, root) -> {
                  LogEnd end =
                      logEnd(first(), writeFrom(1, new Run(count, disk, root, progress, reports)));
                  if (shards.count() != count) {
                    throw new DatabaseException(
                        SqlState.SERIALIZATION_FAILURE,
                        "groups of shards were added or removed during the backup; take it again");
                  }
                  return end;
                });
    return reports.stream().reduce(report, BackupReport::and);
  }

  /**
   * Each node encrypts shard 0 with keys of its own, so only the same node may add to such a
   * backup.
   */
  private String backupId() {
    StorageDatabase.Parts parts = first().parts();
    DatabaseDirectory directory = requireNonNull(parts.directory());
    return first().encryption() == null
        ? Long.toHexString(requireNonNull(parts.options().shared()).id())
        : requireNonNull(ManifestFile.read(directory.disk(), directory.path()).databaseId());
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
                      new BackupMode.OfReplica(null),
                      run.progress(),
                      () -> logEnd(engine, moment.getAsLong())));
    } else {
      run.reports().add(fetch(shard, moment, run));
    }
    return millis[0];
  }

  private BackupReport fetch(int shard, LongSupplier moment, Run run) {
    String leader = shards.node().peers().retryingAtLeader(shard, node -> node);
    NodeCalls calls = shards.node().rpc();
    Path folder = Sharding.folder(run.root(), shard);
    try (ReceivedBackup received =
        new ReceivedBackup(first().parts().encryption(), run.disk(), folder, run.progress())) {
      Map<String, Long> stored = received.storedFiles();
      BackupReport report =
          calls.ask(
              leader,
              Source.class,
              source -> source.sendChanges(shard, moment, received::write, stored));
      received.complete();
      return report;
    } catch (IOException e) {
      throw DiskFailure.of("cannot write to " + folder, e);
    }
  }

  private LogEnd logEnd(StorageDatabase engine, long millis) {
    StorageDatabase.Parts parts = engine.parts();
    shards.node().awaitComplete(parts.shard().number(), HybridClock.span(millis + 1) - 1);
    LogEnd end = parts.sequencer().quiesced(() -> new LogEnd(parts.log().last().index(), millis));
    engine.sync();
    return end;
  }

  /** Answers other nodes. */
  Source source() {
    return new Source() {
      @Override
      public BackupReport send(int shard, LongSupplier moment, Sink sink) {
        return sendChanges(shard, moment, sink, Map.of());
      }

      @Override
      public BackupReport sendChanges(
          int shard, LongSupplier moment, Sink sink, Map<String, Long> omitted) {
        return writeAndSend(shard, moment, sink, new BackupMode.Continuing(omitted));
      }
    };
  }

  private BackupReport writeAndSend(int shard, LongSupplier moment, Sink sink, BackupMode mode) {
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
                    mode,
                    (_, _) -> engine.checkWritable(),
                    () -> logEnd(engine, moment.getAsLong()));
        sendFiles(disk, folder, "", sink);
        return report;
      } finally {
        DurableFiles.delete(disk, folder);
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
}
