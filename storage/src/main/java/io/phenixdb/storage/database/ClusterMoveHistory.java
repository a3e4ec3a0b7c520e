package io.phenixdb.storage.database;

import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.engine.report.ShardMove;
import io.phenixdb.storage.runtime.protocol.MethodId;
import io.phenixdb.storage.runtime.protocol.WireName;
import io.phenixdb.storage.shard.distributed.Peers;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The moves and placement decisions that any node of a cluster knows. A node keeps the decisions
 * that it hears from the others, so they survive a rolling restart. Thread-safe.
 */
final class ClusterMoveHistory {
  private static final int KEPT_DECISIONS = 1_000;

  private final Peers peers;
  private final Supplier<List<ShardDecision>> announced;
  private final Supplier<List<ShardMove>> moved;

  // Guarded by this object.
  private List<ShardDecision> kept = List.of();

  /** What one node knows, as the others call it. */
  @WireName("KnownMoves")
  interface KnownMoves {
    @MethodId(1807941961)
    List<ShardDecision> decisions();

    @MethodId(-2056514124)
    List<ShardMove> moves();
  }

  /**
   * The history on one node.
   *
   * @param announced the decisions that this node was told since it was started
   * @param moved the rows that this node has moved, as the leader of shard 0
   */
  ClusterMoveHistory(
      Peers peers, Supplier<List<ShardDecision>> announced, Supplier<List<ShardMove>> moved) {
    this.peers = peers;
    this.announced = announced;
    this.moved = moved;
  }

  KnownMoves local() {
    return new KnownMoves() {
      @Override
      public List<ShardDecision> decisions() {
        return keep(List.of());
      }

      @Override
      public List<ShardMove> moves() {
        return moved.get();
      }
    };
  }

  /** Fetches the decisions of the other nodes, and returns whether any has answered. */
  boolean fetchDecisions() {
    Collection<List<ShardDecision>> answers = askOthers(KnownMoves::decisions);
    var unused = keep(answers);
    return !answers.isEmpty();
  }

  /** The latest decisions, the oldest first. */
  List<ShardDecision> decisions() {
    return keep(askOthers(KnownMoves::decisions));
  }

  /** The latest moves of rows, the oldest first. */
  List<ShardMove> moves() {
    return Stream.concat(Stream.of(moved.get()), askOthers(KnownMoves::moves).stream())
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(ShardMove::firstMillis))
        .toList();
  }

  private <T> Collection<T> askOthers(Function<KnownMoves, T> call) {
    return peers.askOthers(KnownMoves.class, call).values();
  }

  private synchronized List<ShardDecision> keep(Collection<List<ShardDecision>> heard) {
    List<ShardDecision> all =
        Stream.concat(Stream.of(kept, announced.get()), heard.stream())
            .flatMap(List::stream)
            .distinct()
            .sorted(Comparator.comparingLong(ShardDecision::endMillis))
            .toList();
    kept = List.copyOf(all.subList(Math.max(0, all.size() - KEPT_DECISIONS), all.size()));
    return kept;
  }
}
