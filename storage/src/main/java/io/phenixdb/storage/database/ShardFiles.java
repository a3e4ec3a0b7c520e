package io.phenixdb.storage.database;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.database.backup.BackupRestore;
import io.phenixdb.storage.delta.HotShare;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.FileCommitLog;
import io.phenixdb.storage.log.manifest.DatabaseDirectory;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.log.manifest.Manifest;
import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.SnapshotRegistry;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Opens and creates the engines of the shards from 1 on.
 *
 * @param first shard 0, whose settings, encryption keys and snapshots they share
 */
record ShardFiles(StorageDatabase.Parts first) {
  /** The folder of a shard; XX001 if it holds no engine. */
  static Path requireExists(Disk disk, Path root, int shard) {
    Path folder = Sharding.folder(root, shard);
    if (!disk.exists(folder.resolve(ManifestFile.NAME))) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          "shard %s of the database is missing from %s; nothing was changed, put the folder back or restore a backup"
              .formatted(shard, folder));
    }
    return folder;
  }

  /**
   * Raises 55000 if the directory of a node with shards is opened outside of its cluster, unless it
   * has all shards and is only read. Recovery would discard commits that are complete on other
   * nodes.
   */
  static void requireNoReplicas(DatabaseDirectory directory, boolean readOnly) {
    Disk disk = directory.disk();
    Path root = directory.path();
    if (!disk.isFolder(root.resolve(DatabaseDirectory.CLUSTER))
        || !(directory.manifest() instanceof Manifest manifest)) {
      return;
    }
    boolean refused =
        readOnly
            ? IntStream.rangeClosed(1, manifest.shards())
                .anyMatch(shard -> !disk.isFolder(Sharding.folder(root, shard)))
            : manifest.shards() > 0 || disk.isFolder(root.resolve(Sharding.FOLDER));
    if (refused) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          root
              + " belongs to a node of a cluster with shards; start it with --node-id and --cluster-peers and connect to it, or restore a backup");
    }
  }

  /** Opens a shard that the catalog names. The caller starts and closes it. */
  StorageDatabase open(int number) {
    return open(options(number), shard(number, first.shard().logs()));
  }

  /** Creates a shard without rows, in place of what an unfinished attempt may have left. */
  StorageDatabase create(int number, DatabaseState.Published start) {
    Manifest manifest = DatabaseFiles.withoutRows(start);
    DatabaseDirectory root = first.directory();
    if (root == null) {
      return DatabaseFiles.inMemory(
          options(number),
          first.factory(),
          shard(number, ShardLogs.WHOLE),
          new MemoryImage(manifest));
    }
    write(number, manifest);
    return open(options(number), shard(number, ShardLogs.WHOLE));
  }

  /** Replaces the folder of a shard by one that has only a manifest. */
  void write(int number, Manifest manifest) {
    DatabaseDirectory root = requireNonNull(first.directory());
    Path folder = Sharding.folder(root.path(), number);
    try {
      DurableFiles.delete(root.disk(), folder);
      root.disk().createFolders(folder);
      root.disk().syncFolder(root.path().resolve(Sharding.FOLDER));
      root.disk().syncFolder(root.path());
      DatabaseDirectory.explain(root.disk(), folder);
      if (manifest.applied().index() > 0) {
        FileCommitLog.startAfter(root.disk(), folder.resolve("wal"), manifest.applied());
      }
      ManifestFile.write(root.disk(), folder, manifest);
    } catch (IOException e) {
      throw DiskFailure.of("cannot create " + folder, e);
    }
  }

  /**
   * Opens and starts a replica in a cluster, which has snapshots of its own. The caller closes it.
   */
  StorageDatabase openReplica(int number, SharedLog log, Encryption encryption) {
    return open(
        options(number).sharedBy(log),
        new DatabaseFiles.Shard(
            number,
            first.settings(),
            encryption,
            new SnapshotRegistry(),
            ShardLogs.WHOLE,
            Origin.NONE));
  }

  private StorageDatabase open(StorageOptions options, DatabaseFiles.Shard shard) {
    DatabaseDirectory root = requireNonNull(first.directory());
    Path folder = requireExists(root.disk(), root.path(), shard.number());
    DatabaseDirectory directory = DatabaseDirectory.open(shard.encryption().disk(), folder, false);
    try {
      continueArchive(root.disk(), options);
      return EngineRecovery.recover(
          options, first.factory(), directory, shard, requireNonNull(directory.manifest()));
    } catch (RuntimeException | Error e) {
      releaseMemory(options);
      directory.close();
      throw e;
    }
  }

  /** A group may get the number of one that was removed. */
  private static void continueArchive(Disk disk, StorageOptions options) {
    if (!options.readOnly() && options.operations().logArchive() instanceof Path archive) {
      try {
        DurableFiles.delete(disk, archive.resolve(BackupRestore.END_OF_LOG));
      } catch (IOException e) {
        throw DiskFailure.of("cannot write to " + archive, e);
      }
    }
  }

  /** Closes the engine of a shard, and gives its part of the memory budget back. */
  static void close(StorageDatabase shard) {
    try {
      shard.close();
    } finally {
      releaseMemory(shard.parts().options());
    }
  }

  private static void releaseMemory(StorageOptions options) {
    if (options.hotMemory().share() instanceof HotShare share) {
      share.leave();
    }
  }

  /** Archives the whole log of a group that was removed, and marks that archive as complete. */
  static void endArchive(StorageDatabase group) {
    if (group.parts().options().operations().logArchive() instanceof Path archive
        && group.parts().directory() instanceof DatabaseDirectory directory) {
      group.releaseLog();
      try {
        DurableFiles.replace(
            directory.disk(), archive.resolve(BackupRestore.END_OF_LOG), new byte[0]);
      } catch (IOException e) {
        throw DiskFailure.of("cannot write to " + archive, e);
      }
    }
  }

  /**
   * Deletes the files of a group that was removed, and is closed. Closing keeps them mapped for all
   * live snapshots, but none of those reads a removed group.
   */
  void delete(StorageDatabase group) {
    int number = group.parts().shard().number();
    if (first.directory() instanceof DatabaseDirectory root) {
      requireNonNull(group.parts().directory()).mappings().close();
      try {
        DurableFiles.delete(root.disk(), Sharding.folder(root.path(), number));
        if (folder(first.options().coldDirectory(), number) instanceof Path cold) {
          DurableFiles.delete(root.disk(), cold);
        }
      } catch (IOException e) {
        throw DiskFailure.of("cannot delete the files of group " + number, e);
      }
    }
  }

  private DatabaseFiles.Shard shard(int number, ShardLogs logs) {
    return new DatabaseFiles.Shard(
        number, first.settings(), first.encryption(), first.state().snapshots(), logs, Origin.NONE);
  }

  /** The audit trail and access events belong to shard 0. */
  private StorageOptions options(int number) {
    StorageOptions options = first.options();
    OperationOptions operations = options.operations();
    HotMemory memory = options.hotMemory();
    return new StorageOptions(
        folder(options.directory(), number),
        true,
        options.durability(),
        options.groupMillis(),
        options.segmentRows(),
        folder(options.coldDirectory(), number),
        options.background(),
        options.clock(),
        operations
            .withJournal(JournalOptions.off().withChanges(operations.journal().changes()))
            .withLogArchive(folder(operations.logArchive(), number)),
        memory.share() == null ? memory : memory.sharedBy(memory.share().sibling()),
        options.readOnly());
  }

  private static @Nullable Path folder(@Nullable Path root, int number) {
    return root == null ? null : Sharding.folder(root, number);
  }
}
