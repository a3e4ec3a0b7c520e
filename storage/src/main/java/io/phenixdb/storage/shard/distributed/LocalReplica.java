package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.shard.replication.DistributedCommits;
import io.phenixdb.storage.transaction.TransactionSystem;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An open replica of a shard on this node. */
public record LocalReplica(TransactionSystem system, DistributedCommits commits) {
  /** The open replicas of this node. That of shard 0 never changes. Thread-safe. */
  public interface Source {
    /** The replica of a shard, or null. */
    @Nullable LocalReplica replica(int shard);

    /** The shards that have one. */
    List<Integer> openShards();
  }
}
