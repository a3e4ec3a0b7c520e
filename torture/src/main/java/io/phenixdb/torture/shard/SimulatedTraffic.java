package io.phenixdb.torture.shard;

import io.phenixdb.jdbc.wire.RoutingKey;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.replication.Intent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Clients that each run one transaction after the other. Keys go through the real hash and shard
 * map. The coordinator's rounds are a model of those in docs/decisions/0401. Used for one run.
 */
final class SimulatedTraffic {
  /** The calls of an update to a remote branch: begin, look up, lock and write. */
  private static final int UPDATE_CALLS = 4;

  /** Those, and the three rounds of the commit. */
  static final int CALLS_PER_REMOTE_BRANCH = UPDATE_CALLS + 3;

  /** Of each client on average; the first third warms up. */
  private static final int TRANSACTIONS = 45;

  private static final int MIN_TRANSACTIONS = 30_000;
  private static final RoutingKey KEY =
      new RoutingKey(
          List.of(new RoutingKey.Part(RoutingKey.Kind.NUMBER, 0, 0, new byte[0])), false);

  private final SimulatedNodes nodes;
  private final ShardMap map;
  private final List<SimulatedShard> shards;
  private final Load load;
  private final Random random;
  private final int warmUp;
  private final double[] latencies;
  private int finished;
  private double startMicros;
  private double endMicros;

  /** What the clients do. */
  record Load(Workload workload, int clients, long rows, long seed) {}

  /** What they see. */
  record Outcome(double perSecond, double medianMillis, double p99Millis) {}

  SimulatedTraffic(SimulatedPlacement placement, Hardware hardware, Costs costs, Load load) {
    SimulatedNodes machines = new SimulatedNodes(placement.state(), hardware, costs);
    this.nodes = machines;
    this.map = placement.map();
    this.shards =
        placement.state().shards().stream()
            .map(shard -> new SimulatedShard(machines, shard))
            .toList();
    this.load = load;
    this.random = new Random(load.seed());
    this.warmUp = Math.max(MIN_TRANSACTIONS, TRANSACTIONS * load.clients()) / 3;
    this.latencies = new double[2 * warmUp];
  }

  Outcome run() {
    IntStream.range(0, load.clients()).forEach(_ -> begin());
    nodes.time().run();
    int count = latencies.length;
    if (finished != warmUp + count + load.clients()) {
      throw new IllegalStateException("some transactions never ended");
    }
    Arrays.sort(latencies);
    return new Outcome(
        count * 1e6 / (endMicros - startMicros),
        latencies[count / 2] / 1000,
        latencies[count / 100 * 99] / 1000);
  }

  private void begin() {
    double begun = nodes.time().nowMicros();
    Runnable done = () -> finish(begun);
    SimulatedShard shard = shardOfNextKey();
    Workload kind = load.workload().next(random);
    if (kind == Workload.READ) {
      nodes.request(shard.leader(), nodes::fetchRow, done);
    } else if (kind == Workload.UPDATE) {
      nodes.request(shard.leader(), reply -> nodes.fetchRow(() -> shard.commitAlone(reply)), done);
    } else {
      transfer(shard, shardOfNextKey(), done);
    }
  }

  private void finish(double begunMicros) {
    double now = nodes.time().nowMicros();
    int index = finished++ - warmUp;
    if (index >= latencies.length) {
      return;
    }
    if (index < 0) {
      startMicros = now;
    } else {
      latencies[index] = now - begunMicros;
      endMicros = now;
    }
    begin();
  }

  private SimulatedShard shardOfNextKey() {
    return shards.get(map.shardAt(KEY.position(List.of(random.nextLong(load.rows())))) - 1);
  }

  /** The leader of the first row coordinates. */
  private void transfer(SimulatedShard first, SimulatedShard second, Runnable done) {
    String home = first.leader();
    List<SimulatedShard> participants =
        Stream.of(first, second).sorted(Comparator.comparingInt(SimulatedShard::number)).toList();
    SimulatedNodes.Task commit =
        first.equals(second)
            ? first::commitAlone
            : reply -> lock(home, participants, new ArrayList<>(), reply);
    Runnable credit =
        () ->
            nodes.request(
                home,
                reply -> update(home, second, UPDATE_CALLS, reply),
                () -> nodes.request(home, commit, done));
    nodes.request(home, nodes::fetchRow, credit);
  }

  private void update(String home, SimulatedShard shard, int calls, Runnable done) {
    if (calls == 0) {
      nodes.fetchRow(done);
    } else {
      nodes.call(home, shard.leader(), Runnable::run, () -> update(home, shard, calls - 1, done));
    }
  }

  /** Locks one participant after the other, and goes on with the largest timestamp. */
  private void lock(
      String home, List<SimulatedShard> participants, List<Long> votes, Runnable done) {
    if (votes.size() == participants.size()) {
      Map<Integer, Long> numbers =
          participants.stream().collect(Collectors.toMap(SimulatedShard::number, _ -> 0L));
      logAndDecide(
          home, participants, new Intent(random.nextLong(), Collections.max(votes), numbers), done);
      return;
    }
    SimulatedShard next = participants.get(votes.size());
    nodes.call(
        home,
        next.leader(),
        reply ->
            next.lock(vote -> {
              votes.add(vote);
              reply.run();
            }),
        () -> lock(home, participants, votes, done));
  }

  private void logAndDecide(
      String home, List<SimulatedShard> participants, Intent intent, Runnable done) {
    Map<SimulatedShard, CompletableFuture<Void>> parts = new LinkedHashMap<>();
    Runnable applied = SimulatedNodes.atCall(participants.size(), done);
    BiConsumer<SimulatedShard, CompletableFuture<Void>> decide =
        (shard, part) ->
            nodes.call(
                home,
                shard.leader(),
                reply -> {
                  shard.decide(intent);
                  var unused = part.thenRun(reply);
                },
                applied);
    Runnable logged = SimulatedNodes.atCall(participants.size(), () -> parts.forEach(decide));
    for (SimulatedShard shard : participants) {
      nodes.call(
          home,
          shard.leader(),
          reply -> {
            var unused = parts.put(shard, shard.log(intent.timestamp(), intent, reply));
          },
          logged);
    }
  }
}
