package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.table.state.SequenceState;
import io.phenixdb.storage.transaction.SequenceUse;
import io.phenixdb.storage.transaction.lock.Claim;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Uses sequences at the leader of shard 0, without a transaction there. One request serves many
 * sessions. Values ascend in the whole cluster, as they do on one node. Thread-safe.
 */
final class RemoteSequences {
  private final ClusterNode node;
  private final RequestBatches<String, SequenceUse, Long> requests;

  RemoteSequences(ClusterNode node) {
    this.node = node;
    this.requests =
        new RequestBatches<>(
            node.threads(),
            (leader, uses) -> node.peers().ask(leader, peer -> peer.useSequences(uses)));
  }

  /** The result of a use; null if a transaction on shard 0 has to do it. */
  @Nullable Long use(SequenceUse use) {
    String leader = node.nodes().leader(0);
    return leader == null || leader.equals(node.nodes().self())
        ? null
        : RequestBatches.await(requests.submit(leader, use));
  }

  /** Answers another node. */
  List<@Nullable Long> answer(List<SequenceUse> uses) {
    ShardParticipant home = node.first();
    long term = home.term();
    home.awaitCeiling(node.clock().now(), term);
    List<@Nullable Long> results = new ArrayList<>();
    uses.forEach(use -> results.add(apply(use, home)));
    home.state().awaitSharedCeilings();
    home.requireTerm(term);
    return results;
  }

  /** A transaction can wait for a restart of the sequence, and reports errors to its session. */
  private static @Nullable Long apply(SequenceUse use, ShardParticipant home) {
    try {
      return !home.system().locks().isTaken(Claim.ofSequence(use.sequenceId()))
              && home.state().sequence(use.sequenceId()) instanceof SequenceState sequence
          ? use.applyTo(sequence)
          : null;
    } catch (DatabaseException exhausted) {
      return null;
    }
  }
}
