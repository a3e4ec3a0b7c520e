package io.phenixdb.torture.shard;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.balance.ClusterState;
import io.phenixdb.cluster.balance.NodeState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Charges requests, calls and Raft entries to the machines and the network. Confined to one thread.
 */
final class SimulatedNodes {
  /**
   * Each node asks each other one twice a second for its report, and once for its oldest snapshot.
   */
  private static final int POLLS_PER_SECOND = 3;

  private final VirtualTime time = new VirtualTime();
  private final Map<String, Cores> machines = new HashMap<>();
  private final Hardware hardware;
  private final Costs costs;

  /** Work that takes virtual time, and then runs its continuation. */
  interface Task {
    void run(Runnable done);
  }

  SimulatedNodes(ClusterState cluster, Hardware hardware, Costs costs) {
    this.hardware = hardware;
    this.costs = costs;
    int count = cluster.nodes().size();
    double idle = costs.idleCoresPerReplica() * (count + 3 * cluster.shards().size());
    double polls = POLLS_PER_SECOND * count * costs.callMicros() / 1e6;
    Cores shared = new Cores(time, hardware.cores(), idle); // Its polls were measured with it.
    for (NodeState node : cluster.nodes()) {
      machines.put(
          node.id(),
          hardware.oneMachine() ? shared : new Cores(time, hardware.cores(), idle / count + polls));
    }
  }

  VirtualTime time() {
    return time;
  }

  /** A continuation that runs an action at its n-th call. */
  static Runnable atCall(int n, Runnable action) {
    AtomicInteger calls = new AtomicInteger();
    return () -> {
      if (calls.incrementAndGet() == n) {
        action.run();
      }
    };
  }

  /** A client's request to a node. */
  void request(String node, Task statement, Runnable done) {
    double client = costs.clientMicros();
    Runnable send = () -> visit(node, costs.statementMicros(), statement, done);
    if (hardware.oneMachine()) {
      work(node, client, send);
    } else {
      time.after(client, send);
    }
  }

  /** A call of one node to another, which costs nothing if they are the same. */
  void call(String from, String to, Task task, Runnable done) {
    double half = costs.callMicros() / 2;
    if (from.equals(to)) {
      task.run(done);
    } else {
      work(from, half, () -> visit(to, half, task, done));
    }
  }

  /** One group's part of a search or a traversal. The caller bears half of a call at most. */
  void askGroup(String from, String to, Workload kind, Runnable done) {
    double micros = kind == Workload.SEARCH ? costs.searchMicros() : costs.hopsMicros();
    double own = from.equals(to) ? micros : Math.min(micros, costs.callMicros()) / 2;
    work(from, own, from.equals(to) ? done : () -> visit(to, micros - own, Runnable::run, done));
  }

  /** A second reply to a call, whose cost includes it. */
  void signal(String from, String to, Runnable arrived) {
    time.after(from.equals(to) ? 0 : hardware.hopMicros(), arrived);
  }

  void fetchRow(Runnable done) {
    time.after(hardware.fetchMicros(), done);
  }

  /** One Raft entry. The leader bears half of its cost, and syncs while the followers do. */
  void replicate(String leader, List<String> voters, Runnable committed) {
    double half = costs.entryMicros() / 2;
    Runnable acknowledged = atCall(voters.size() / 2, committed);
    work(
        leader,
        half,
        () -> {
          for (String voter : voters) {
            if (!voter.equals(leader)) {
              visit(
                  voter,
                  half / (voters.size() - 1),
                  synced -> time.after(costs.syncMicros(), synced),
                  acknowledged);
            }
          }
        });
  }

  private void visit(String node, double cpuMicros, Task task, Runnable done) {
    double hop = hardware.hopMicros();
    time.after(hop, () -> work(node, cpuMicros, () -> task.run(() -> time.after(hop, done))));
  }

  private void work(String node, double micros, Runnable done) {
    requireNonNull(machines.get(node)).work(micros, done);
  }
}
