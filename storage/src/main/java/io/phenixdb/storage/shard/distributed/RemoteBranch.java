package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.BranchWrite;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A branch on another node, as its coordinator holds it. */
final class RemoteBranch implements Branch {
  /**
   * A write takes its commit along only to a node that was heard so recently. One that has failed
   * unnoticed would leave the outcome unknown, whereas a write alone can go to the next leader.
   */
  private static final long RESPONSIVE_MILLIS = 50;

  private final int shard;
  private final Conversation conversation;
  private final BranchService service;
  private final Supplier<CatalogVersion> catalog;

  private boolean begun;

  // A write that takes its commit along needs neither proxy.
  private volatile @Nullable Transaction transaction;
  private volatile @Nullable BranchOperations operations;

  RemoteBranch(
      int shard, Conversation conversation, Supplier<CatalogVersion> catalog, boolean begun) {
    this.shard = shard;
    this.conversation = conversation;
    this.service = conversation.service(BranchService.class);
    this.catalog = catalog;
    this.begun = begun;
  }

  BranchService service() {
    return service;
  }

  Conversation conversation() {
    return conversation;
  }

  @Override
  public int shard() {
    return shard;
  }

  @Override
  public Transaction transaction() {
    if (transaction == null) {
      transaction = service.transaction();
    }
    return transaction;
  }

  @Override
  public BranchOperations operations() {
    if (operations == null) {
      operations = service.operations();
    }
    return operations;
  }

  @Override
  public Status status() {
    return Status.of(conversation.peerStatus());
  }

  @Override
  public BatchCursor run(ShardTask task) {
    return new RemoteTask(
        conversation, task, unwanted -> service.run(task.encode(catalog.get()), unwanted));
  }

  @Override
  public BranchWrite.@Nullable Result write(BranchWrite write, BranchWrite.Options wanted) {
    BranchWrite.Options options =
        conversation.hasHeardWithin(RESPONSIVE_MILLIS)
            ? wanted
            : new BranchWrite.Options(wanted.lagsBehind(), null);
    boolean wasLost = isLost();
    try {
      BranchWrite.Result result = send(write, options);
      begun = result != null;
      return result;
    } catch (DatabaseException e) {
      if (options.commitsUnder() != null && !wasLost && conversation.wasCutOff()) {
        throw ClusterCommit.inDoubt(e);
      } else if (!begun && isLost() && e.state() != SqlState.QUERY_CANCELED) {
        return null;
      }
      begun = true;
      throw e;
    }
  }

  private BranchWrite.@Nullable Result send(BranchWrite write, BranchWrite.Options options) {
    return switch (write) {
      case BranchWrite.Insert insert -> service.insert(insert, options);
      case BranchWrite.Task(ShardTask task) -> {
        CompletableFuture<Void> unwanted = new CompletableFuture<>();
        RemoteTask.watch(conversation, task, unwanted);
        yield service.modify(task.encode(catalog.get()), unwanted, options);
      }
    };
  }

  @Override
  public boolean isLost() {
    return conversation.hasEnded();
  }
}
