package io.phenixdb.storage.distributed;

import io.phenixdb.storage.replication.DistributedCommits;
import io.phenixdb.storage.transaction.TransactionSystem;

/** An open replica of a shard on this node. */
public record LocalReplica(TransactionSystem system, DistributedCommits commits) {}
