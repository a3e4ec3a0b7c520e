package io.phenixdb.torture.shard;

import io.phenixdb.jdbc.wire.RoutingKey;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.shard.distributed.CommitProtocol;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Clients that each run one transaction after the other. Keys go through the real hash and shard
 * map, and commits through the real {@link CommitProtocol}. Used for one run.
 */
final class SimulatedTraffic {
  /** The write, the vote with the request to log, and the decision. */
  static final int CALLS_PER_REMOTE_BRANCH = 3;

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
    this.warmUp =
        Math.max(
                MIN_TRANSACTIONS / (load.workload().fansOut() ? shards.size() : 1),
                TRANSACTIONS * load.clients())
            / 3;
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
      nodes.request(
          shard.leader(), reply -> readInSnapshot(shard, () -> shard.commitAlone(reply)), done);
    } else if (kind.fansOut()) {
      nodes.request(shard.leader(), reply -> askAll(shard, kind, reply), done);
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
    return shards.get(map.ownerAt(KEY.position(List.of(random.nextLong(load.rows())))) - 1);
  }

  /** The leader of the row that the query starts from coordinates. */
  private void askAll(SimulatedShard first, Workload kind, Runnable done) {
    Runnable answered = SimulatedNodes.atCall(shards.size(), done);
    readInSnapshot(
        first,
        () ->
            shards.forEach(group ->
                nodes.askGroup(
                    first.leader(), group.leader(), kind, () -> group.awaitSnapshot(answered))));
  }

  /** The leader of the first row coordinates. */
  private void transfer(SimulatedShard first, SimulatedShard second, Runnable done) {
    String home = first.leader();
    List<SimulatedShard> participants = List.of(first, second);
    SimulatedNodes.Task commit =
        first.equals(second)
            ? first::commitAlone
            : reply -> commitJointly(home, participants, reply);
    Runnable credit =
        () ->
            nodes.request(
                home,
                reply ->
                    nodes.call(home, second.leader(), read -> readInSnapshot(second, read), reply),
                () -> nodes.request(home, commit, done));
    nodes.request(home, reply -> readInSnapshot(first, reply), credit);
  }

  private void readInSnapshot(SimulatedShard shard, Runnable done) {
    shard.awaitSnapshot(() -> nodes.fetchRow(done));
  }

  private void commitJointly(String home, List<SimulatedShard> participants, Runnable done) {
    CommitProtocol protocol =
        new CommitProtocol(
            participants.stream().map(shard -> new SimulatedBranch(nodes, home, shard)).toList());
    var unused =
        protocol
            .voteAndLog(random.nextLong(), _ -> {})
            .thenCompose(
                logging -> logging.logged().thenCompose(_ -> protocol.commit(logging.intent())))
            .thenRun(done);
  }
}
