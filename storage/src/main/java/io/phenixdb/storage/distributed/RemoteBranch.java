package io.phenixdb.storage.distributed;

import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.rpc.Conversation;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import java.util.function.Supplier;

/** A branch on another node, as its coordinator holds it. */
record RemoteBranch(
    int shard,
    Conversation conversation,
    Transaction transaction,
    BranchOperations operations,
    Supplier<CatalogVersion> catalog)
    implements Branch {
  @Override
  public Status status() {
    return Status.of(conversation.peerStatus());
  }

  /** The task starts at once, so that the nodes work in parallel. */
  @Override
  public BatchCursor run(ShardTask task) {
    BatchCursor rows = conversation.service(BranchService.class).run(task.encode(catalog.get()));
    conversation.flush();
    return rows;
  }
}
