package io.phenixdb.torture.shard;

import io.phenixdb.storage.distributed.CommitProtocol;
import io.phenixdb.storage.replication.Intent;
import java.util.concurrent.CompletableFuture;

/**
 * Carries the calls of one commit from its coordinator to a shard's leader. Confined to one thread.
 */
final class SimulatedBranch implements CommitProtocol.Participant {
  private final SimulatedNodes nodes;
  private final String coordinator;
  private final SimulatedShard shard;
  private CompletableFuture<Void> applied = new CompletableFuture<>();
  private long timestamp;

  SimulatedBranch(SimulatedNodes nodes, String coordinator, SimulatedShard shard) {
    this.nodes = nodes;
    this.coordinator = coordinator;
    this.shard = shard;
  }

  @Override
  public int shard() {
    return shard.number();
  }

  @Override
  public boolean isLocal() {
    return coordinator.equals(shard.leader());
  }

  @Override
  public CompletableFuture<CommitProtocol.Vote> lock(long intentId) {
    return call(reply ->
            shard.lock(least -> {
              timestamp = least;
              reply.run();
            }))
        .thenApply(_ -> new CommitProtocol.Vote(timestamp, 0, 0));
  }

  @Override
  public CompletableFuture<Void> log(Intent intent) {
    return call(reply -> applied = shard.log(intent.timestamp(), intent, reply));
  }

  @Override
  public CompletableFuture<Void> commit(Intent intent) {
    return call(reply -> {
      shard.decide(intent);
      var unused = applied.thenRun(reply);
    });
  }

  private CompletableFuture<Void> call(SimulatedNodes.Task task) {
    CompletableFuture<Void> replied = new CompletableFuture<>();
    nodes.call(coordinator, shard.leader(), task, () -> replied.complete(null));
    return replied;
  }
}
