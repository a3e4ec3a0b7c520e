package io.phenixdb.torture.cluster;

import io.phenixdb.server.demo.NodeProcess;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.torture.machine.Machine;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Brings faults about in a {@link Laboratory}. Confined to one thread at a time. */
final class Breaker {
  private static final long[] MOST_SKEW_MILLIS = {2_000, 600_000, 86_400_000};
  private static final int MOST_SYNC_MILLIS = 1_500;
  private static final int STALL_MILLIS = ClusterOptions.DEFAULT_ELECTION_MILLIS;

  private final Laboratory laboratory;
  private final Random random;

  /** Ends a fault. */
  interface Mending {
    void run() throws IOException, InterruptedException;
  }

  Breaker(Laboratory laboratory, Random random) {
    this.laboratory = laboratory;
    this.random = random;
  }

  /** Begins a fault of a node. */
  Mending inflict(Fault fault, int node) throws IOException, InterruptedException {
    laboratory.note("node " + (node + 1) + ": " + fault.text());
    NodeProcess process = laboratory.node(node);
    Machine machine = laboratory.machine(node);
    int[] others = laboratory.others(node);
    int other = others[random.nextInt(others.length)];
    int[] all = IntStream.range(0, laboratory.size()).toArray();
    int[] alone = {node};
    return switch (fault) {
      case KILLED, DOWN_LONG -> kill(node);
      case SEVERAL_KILLED -> kill(node, other);
      case ALL_KILLED -> kill(all);
      case POWER_CUT -> {
        Mending restart = kill(all);
        for (int each : all) {
          TornWrite.inflict(laboratory.data(each), random);
        }
        yield restart;
      }
      case DEPOSED -> {
        stall(others);
        yield separate(alone, others);
      }
      case REPLIES_LOST -> {
        var unused = cut(others, alone);
        Thread.sleep(STALL_MILLIS / 2);
        laboratory.network().heal(false);
        yield () -> {};
      }
      case STOPPED -> {
        process.stop();
        yield () -> laboratory.restart(node);
      }
      case FROZEN, FROZEN_LONG -> {
        process.signal("STOP");
        yield () -> process.signal("CONT");
      }
      case CUT_OFF, CUT_OFF_LONG -> separate(alone, others);
      case CUT_FROM_ONE -> separate(alone, new int[] {other});
      case ALL_CUT_OFF -> separate(all, all);
      case DEAF -> cut(others, alone);
      case MUTE -> cut(alone, others);
      case CLOCK_SKEW -> {
        long most = MOST_SKEW_MILLIS[random.nextInt(MOST_SKEW_MILLIS.length)];
        machine.setSkewMillis(random.nextLong(-most, most));
        yield () -> {};
      }
      case FULL_DISK -> fill(machine, Machine.Room.IN_FILES);
      case FULL_COPY_ON_WRITE_DISK -> fill(machine, Machine.Room.NONE);
      case SLOW_DISK -> {
        machine.setSyncMillis(random.nextInt(MOST_SYNC_MILLIS / 10, MOST_SYNC_MILLIS));
        yield () -> machine.setSyncMillis(0);
      }
    };
  }

  /** Stops a node, which then starts with the classes of this release. */
  Mending upgrade(int node) throws InterruptedException {
    laboratory.note("node " + (node + 1) + ": upgraded");
    laboratory.node(node).stop();
    laboratory.node(node).useClassPath(NodeProcess.ownClassPath());
    return () -> laboratory.restart(node);
  }

  /** Kills some nodes at once, or partitions them from the others. */
  Mending lose(int... nodes) {
    boolean killed = random.nextBoolean();
    laboratory.note(
        "nodes "
            + IntStream.of(nodes).map(node -> node + 1).boxed().toList()
            + (killed ? ": killed" : ": cut off"));
    return killed ? kill(nodes) : separate(nodes, laboratory.others(nodes));
  }

  private Mending kill(int... nodes) {
    // A kill waits for the end of its process, during which the other nodes would go on.
    IntStream.of(nodes)
        .mapToObj(node ->
            CompletableFuture.runAsync(laboratory.node(node)::kill, Thread.ofPlatform()::start))
        .toList()
        .forEach(CompletableFuture::join);
    return () -> laboratory.restart(nodes);
  }

  /** For longer than the leader's lease, and less than it takes to step down. */
  private void stall(int[] nodes) throws IOException, InterruptedException {
    for (int node : nodes) {
      laboratory.node(node).signal("STOP");
    }
    Thread.sleep(STALL_MILLIS);
    for (int node : nodes) {
      laboratory.node(node).signal("CONT");
    }
    Thread.sleep(STALL_MILLIS);
  }

  private Mending separate(int[] some, int[] others) {
    var unused = cut(some, others);
    return cut(others, some);
  }

  private Mending cut(int[] senders, int[] receivers) {
    for (int from : senders) {
      for (int to : receivers) {
        laboratory.network().cut(from, to);
      }
    }
    boolean late = random.nextBoolean();
    return () -> laboratory.network().heal(late);
  }

  private static Mending fill(Machine machine, Machine.Room left) throws IOException {
    machine.setRoom(left);
    return () -> machine.setRoom(Machine.Room.PLENTY);
  }
}
