package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.ShardTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads shards on other nodes without beginning branches there. That is possible where the
 * transaction has not written, and nothing has to remember what it reads.
 */
public record BranchlessReads(Branches branches, ShardAccess access) {
  /** Whether anything can be read in this way. */
  public boolean arePossible() {
    return access.snapshotsWait() && branches.mode().isolation() != IsolationLevel.SERIALIZABLE;
  }

  /** As {@link ShardAccess#read}, in the current snapshot. */
  public List<SnapshotRead.@Nullable Answer> read(List<SnapshotRead> reads) {
    List<SnapshotRead> asked =
        arePossible() && branches.catalog().version() == branches.snapshot().catalog().version()
            ? reads.stream().filter(read -> !branches.hasWritten(read.shard())).toList()
            : List.of();
    List<SnapshotRead.@Nullable Answer> all =
        new ArrayList<>(Collections.nCopies(reads.size(), null));
    if (!asked.isEmpty()) {
      List<SnapshotRead.@Nullable Answer> answers = access.read(branches.start().snapshot(), asked);
      for (int i = 0, next = 0; next < asked.size(); i++) {
        if (reads.get(i).shard() == asked.get(next).shard()) {
          all.set(i, answers.get(next++));
        }
      }
    }
    return all;
  }

  /** Whether {@link #run} needs no branch on a shard. */
  public boolean runsAlone(int shard) {
    return branches.mode().readOnly()
        && !branches.hasBegun(shard)
        && arePossible()
        && access.runsAlone(shard);
  }

  /** As {@link Transaction#run}. */
  public BatchCursor run(int shard, ShardTask task) {
    if (!runsAlone(shard)) {
      return branches.on(shard).run(task);
    }
    BranchOperations.Start start = branches.start();
    return access.runAlone(
        shard,
        start,
        branches.catalog(),
        task,
        () -> {
          if (!branches.start().snapshot().equals(start.snapshot())) {
            throw BranchCommit.leaderChanged();
          }
          return branches.on(shard).run(task);
        });
  }
}
