package io.phenixdb.storage.shard.distributed;

import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.NodeCalls;
import io.phenixdb.storage.engine.RemoteWait;
import io.phenixdb.storage.engine.ShardNodes;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.ShardGroup;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Calls to the leaders of shards and to all nodes. Those to this node stay in the process.
 * Thread-safe.
 */
public final class Peers {
  /** How long something is waited for that the work can do without. */
  static final long BRIEF_MILLIS = 1_000;

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** A pause between attempts lasts this fraction of the wait so far. */
  private static final int BACKOFF_DIVISOR = 8;

  private final ShardNodes nodes;
  private final NodeCalls rpc;
  private final PeerService answers;
  private final Executor threads;
  private final IntPredicate isRemoved;

  Peers(
      ShardNodes nodes,
      NodeCalls rpc,
      PeerService answers,
      Executor threads,
      IntPredicate isRemoved) {
    this.isRemoved = isRemoved;
    this.nodes = nodes;
    this.rpc = rpc;
    this.answers = answers;
    this.threads = threads;
  }

  /** The error of a call to a node that does not lead a shard. */
  public static DatabaseException noLeader(int shard) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "shard " + shard + " has no known leader; run the transaction again");
  }

  /**
   * Makes attempts at the presumed leader of a shard until one returns something.
   *
   * @throws DatabaseException 55000 if the shard stays without a leader
   */
  <T> T atLeader(int shard, Function<String, @Nullable T> attempt) {
    long start = System.nanoTime();
    long end = start + TimeUnit.MILLISECONDS.toNanos(QuorumWait.LIMIT_MILLIS);
    while (System.nanoTime() - end < 0) {
      String leader = nodes.leader(shard);
      T result = leader != null ? attempt.apply(leader) : null;
      if (result != null) {
        return result;
      }

      if (rpc.isClosed()) {
        throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database is being closed");
      }
      if (isRemoved.test(shard)) {
        throw ShardGroup.removed(shard);
      }
      // New leaders announce themselves. Frequent retries would take the CPU from their elections.
      long pause = Math.max(RETRY_NANOS, (System.nanoTime() - start) / BACKOFF_DIVISOR);
      for (; pause > 0 && Objects.equals(leader, nodes.leader(shard)); pause -= RETRY_NANOS) {
        RemoteWait.check();
        LockSupport.parkNanos(RETRY_NANOS);
      }
    }
    throw QuorumWait.unavailable("a leader of shard " + shard);
  }

  <T extends @Nullable Object> T ask(String node, Function<PeerService, T> call) {
    if (node.equals(nodes.self())) {
      return call.apply(answers);
    }
    Conversation conversation = rpc.open(node, PeerService.class);
    try {
      return call.apply(conversation.service(PeerService.class));
    } finally {
      conversation.closeLater();
    }
  }

  /** Asks the presumed leader of a shard once. */
  <T extends @Nullable Object> T askLeader(int shard, Function<PeerService, T> call) {
    if (nodes.leader(shard) instanceof String leader) {
      return ask(leader, call);
    }
    throw noLeader(shard);
  }

  /** Asks the leader of a shard, and its successors if it fails. */
  <T> T askPatiently(int shard, Function<PeerService, T> call) {
    return retryingAtLeader(shard, leader -> ask(leader, call));
  }

  /** Makes a call to the leader of a shard, and repeats it if it fails with 40001. */
  public <T> T retryingAtLeader(int shard, Function<String, T> call) {
    return atLeader(
        shard,
        leader -> {
          try {
            return call.apply(leader);
          } catch (DatabaseException e) {
            if (e.state() != SqlState.SERIALIZATION_FAILURE) {
              throw e;
            }
            return null;
          }
        });
  }

  /** The answers of those nodes, this one included, that give one soon. */
  <T> Map<String, T> askAll(Function<PeerService, T> call) {
    return answersOf(nodes.nodes().stream(), node -> ask(node, call));
  }

  /** The answers of a service on those other nodes that give one soon. */
  public <S, T> Map<String, T> askOthers(Class<S> service, Function<S, T> call) {
    return answersOf(
        nodes.nodes().stream().filter(node -> !node.equals(nodes.self())),
        node -> rpc.ask(node, service, call));
  }

  /** The answer of the presumed leader of a shard; null unless it gives one soon. */
  <T> @Nullable T askLeaderBriefly(int shard, Function<PeerService, T> call) {
    return nodes.leader(shard) instanceof String leader
        ? answersOf(Stream.of(leader), node -> ask(node, call)).get(leader)
        : null;
  }

  private <T> Map<String, T> answersOf(Stream<String> asked, Function<String, T> call) {
    Map<String, T> results = new ConcurrentHashMap<>();
    CompletableFuture<?>[] calls =
        asked
            .map(node ->
                CompletableFuture.runAsync(() -> results.put(node, call.apply(node)), threads))
            .toArray(CompletableFuture[]::new);
    QuorumWait.completes(CompletableFuture.allOf(calls), BRIEF_MILLIS);
    return Map.copyOf(results);
  }

  /** Does some work for all items at once. It returns or fails only when all of it has ended. */
  public <I, T> List<T> inParallel(List<I> items, Function<I, T> work) {
    if (items.size() == 1) {
      return List.of(work.apply(items.getFirst()));
    }
    List<CompletableFuture<T>> results =
        items.stream()
            .map(item ->
                CompletableFuture.supplyAsync(
                    RemoteWait.inherited(() -> work.apply(item)), threads))
            .toList();
    QuorumWait.join(CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)));
    return results.stream().map(CompletableFuture::join).toList();
  }
}
