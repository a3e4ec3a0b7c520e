package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.BranchSource;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.transaction.ShardGroup;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;

/**
 * The branches of a database whose shards, if it has any, are all in this process.
 *
 * @param shards the engines, by the numbers of their shards
 * @param unchanged while it is held, no shards are added
 */
record ShardBranches(ShardGroup group, Supplier<List<StorageDatabase>> shards, Lock unchanged)
    implements BranchSource {
  static DatabaseException notInCluster() {
    return new DatabaseException(
        SqlState.FEATURE_NOT_SUPPORTED,
        "a database in a cluster cannot be a template; restore a backup of it");
  }

  @Override
  public void writeTo(Path directory, Runnable check) {
    unchanged.lock();
    try (DirectoryBranch branch = new DirectoryBranch(group, shards.get(), directory, check)) {
      branch.write();
    } catch (IOException e) {
      throw DiskFailure.of("cannot write a branch to " + directory, e);
    } finally {
      unchanged.unlock();
    }
  }

  @Override
  public StorageEngine open(StorageOptions options) {
    return options.directory() instanceof Path directory
        ? ShardedEngine.open(
            DatabaseFiles.openIn(directory, options, Origin.of(shards.get().getFirst())))
        : openInMemory(options);
  }

  private StorageEngine openInMemory(StorageOptions options) {
    unchanged.lock();
    try {
      if (shards.get().size() > 1) {
        throw new DatabaseException(
            SqlState.FEATURE_NOT_SUPPORTED,
            "a database in memory with shards cannot be a template; keep it in a directory");
      }
      StorageDatabase template = shards.get().getFirst();
      template.checkWritable();
      return DatabaseFiles.inMemory(
          options,
          template.parts().factory(),
          template.parts().checkpointer().image(),
          Origin.of(template));
    } finally {
      unchanged.unlock();
    }
  }
}
