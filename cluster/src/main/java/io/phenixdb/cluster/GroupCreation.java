package io.phenixdb.cluster;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.balance.BalancePolicy;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Creates the Raft groups of new shards. One thread at a time uses it. */
final class GroupCreation {
  private static final int VOTERS = 3;
  private static final int ATTEMPT_BITS = 20;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final long PAUSE_NANOS = 100_000_000;

  private final ShardHost host;
  private final ShardDirectory directory;
  private final ClusterSurvey survey;
  private final Runnable alive;
  private int attempts;

  /** A creation whose waits end with what {@code alive} throws. */
  GroupCreation(ShardHost host, ClusterSurvey survey, Runnable alive) {
    this.survey = survey;
    this.host = host;
    this.directory = host.directory();
    this.alive = alive;
  }

  /**
   * Gives groups to the shards of a database that founds a cluster. The other voters copy them from
   * this node, and the balancer spreads them later.
   */
  void adoptExisting() throws IOException {
    ClusterOptions options = host.first().membership().options();
    List<Node> others = new ArrayList<>(options.others());
    for (int shard = 1; shard <= host.engines().groupCount(); shard++) {
      host.found(
          shard,
          0,
          new NodeList(
              Stream.concat(Stream.of(options.self()), others.stream()).limit(VOTERS).toList()));
      Collections.rotate(others, VOTERS - 1);
    }
  }

  /** As {@link io.phenixdb.storage.engine.ShardHosting#create}. */
  void create(int firstShard, int lastShard, byte[] seed, Runnable current) {
    requireCurrentReleases();
    long generation = nextGeneration();
    Map<Integer, List<Node>> placed = place(firstShard, lastShard);
    List<Runnable> waits = new ArrayList<>();
    placed.forEach((shard, voters) -> {
      for (Node node : voters) {
        var reply =
            directory.send(
                node.id(),
                new ShardRequest.Create(shard, generation, new NodeList(voters), seed),
                TIMEOUT);
        waits.add(() -> awaitUnlessDown(node.id(), reply));
      }
    });
    waits.forEach(Runnable::run);
    placed.forEach((shard, voters) ->
        spreadLeader(shard, awaitLeader(shard, generation, current), voters.getFirst().id()));
    directory.survey();
    placed.keySet().forEach(shard -> awaitLeader(shard, generation, current));
  }

  private void requireCurrentReleases() {
    for (String node : directory.nodes()) {
      awaitUnlessDown(
          node, directory.send(node, new ShardRequest.Poll(false), Duration.ofSeconds(10)));
    }
  }

  /** A node that is down or shutting down copies its replicas afterwards. */
  private void awaitUnlessDown(String node, CompletableFuture<NodeReport> reply) {
    try {
      directory.await(node, reply, alive);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.CONNECTION_FAILURE && e.state() != SqlState.SHUTTING_DOWN) {
        throw e;
      }
    }
  }

  /** Above the generations of all earlier attempts, and below those of later leaders. */
  private long nextGeneration() {
    GroupState first = GroupState.of(host.first(), null);
    if (first == null || !first.leads()) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE, "this node no longer leads the cluster");
    }
    return (first.term() << ATTEMPT_BITS) + ++attempts;
  }

  /** The voters of each new shard, its leader first. */
  private Map<Integer, List<Node>> place(int firstShard, int lastShard) {
    Map<Integer, List<Node>> placed = new TreeMap<>();
    NodeList nodes = host.first().knownNodes();
    for (List<String> voters :
        BalancePolicy.place(survey.state(null), lastShard - firstShard + 1)) {
      voters.forEach(nodes::require);
      placed.put(
          firstShard + placed.size(),
          voters.stream().map(id -> requireNonNull(nodes.find(id))).toList());
    }
    return placed;
  }

  private String awaitLeader(int shard, long generation, Runnable current) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (System.nanoTime() - end < 0) {
      if (directory.group(shard) instanceof GroupState group
          && group.generation() == generation
          && directory.report(group.node()).replica(shard).writable()) {
        return group.node();
      }
      alive.run();
      current.run();
      directory.refresh();
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    throw new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "no shard was added, because the new shard " + shard + " got no leader; see sys.nodes");
  }

  /** If the transfer fails, the balancer levels the leaders later. */
  private void spreadLeader(int shard, String elected, String wanted) {
    if (!elected.equals(wanted)) {
      directory
          .send(elected, new ShardRequest.Transfer(shard, wanted), Duration.ofSeconds(10))
          .exceptionally(_ -> NodeReport.NONE)
          .join();
    }
  }
}
