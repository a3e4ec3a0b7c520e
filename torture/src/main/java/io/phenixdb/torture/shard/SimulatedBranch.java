package io.phenixdb.torture.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.shard.distributed.CommitProtocol;
import io.phenixdb.storage.shard.replication.Intent;
import io.phenixdb.storage.transaction.CommitQueue;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Carries the calls of one commit from its coordinator to a shard's leader. Confined to one thread.
 */
final class SimulatedBranch implements CommitProtocol.Participant {
  private final SimulatedNodes nodes;
  private final String coordinator;
  private final SimulatedShard shard;
  private CompletableFuture<Void> applied = new CompletableFuture<>();
  private CommitQueue.@Nullable Ticket ticket;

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
  public CompletableFuture<CommitProtocol.Vote> vote(long intentId) {
    return call(
            reply -> {
              ticket = shard.propose();
              reply.run();
            })
        .thenApply(_ -> vote());
  }

  @Override
  public CompletableFuture<Void> log(Intent intent) {
    return call(reply -> applied = shard.log(requireNonNull(ticket), intent, reply));
  }

  @Override
  public CompletableFuture<CommitProtocol.Logging> voteAndLog(CommitProtocol.Agreement others) {
    CompletableFuture<Void> logged = new CompletableFuture<>();
    Runnable signal = () -> nodes.signal(shard.leader(), coordinator, () -> logged.complete(null));
    return call(
            reply -> {
              ticket = shard.propose();
              applied = shard.log(ticket, others.with(shard(), vote()).intent(), signal);
              reply.run();
            })
        .thenApply(_ -> new CommitProtocol.Logging(others.with(shard(), vote()).intent(), logged));
  }

  @Override
  public CompletableFuture<Void> commit(Intent intent, boolean awaited) {
    CompletableFuture<Void> replied =
        call(reply -> {
          shard.decide(intent);
          var unused = applied.thenRun(reply);
        });
    return awaited ? replied : CompletableFuture.completedFuture(null);
  }

  private CommitProtocol.Vote vote() {
    return new CommitProtocol.Vote(requireNonNull(ticket).timestamp(), 0, 0);
  }

  private CompletableFuture<Void> call(SimulatedNodes.Task task) {
    CompletableFuture<Void> replied = new CompletableFuture<>();
    nodes.call(coordinator, shard.leader(), task, () -> replied.complete(null));
    return replied;
  }
}
