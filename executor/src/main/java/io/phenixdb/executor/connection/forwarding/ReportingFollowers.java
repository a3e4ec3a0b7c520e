package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.session.GuardedChange;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.StorageEngine;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** The leader's side of the channels of {@link WorkloadReporter}s. Thread-safe. */
public final class ReportingFollowers {
  private final StorageEngine engine;
  private final StatementStatistics statistics;
  private final Map<NodeChannel, Gate> gates = new ConcurrentHashMap<>();

  private final class Gate implements GuardedChange.RemoteGate {
    private final NodeChannel channel;

    // Guarded by this.
    private CompletableFuture<Boolean> drained = new CompletableFuture<>();
    private long round;

    Gate(NodeChannel channel) {
      this.channel = channel;
    }

    @Override
    public synchronized CompletableFuture<Boolean> close() {
      drained = new CompletableFuture<>();
      send(new Reply.CloseGate(++round));
      return drained;
    }

    /** An answer to an earlier round has come too late. */
    synchronized void answer(Request.Drained answer) {
      if (answer.round() == round) {
        drained.complete(answer.empty());
      }
    }

    @Override
    public void open() {
      send(new Reply.OpenGate(engine.clock()));
    }

    private void send(Reply.Answer message) {
      channel.send(Message.encode(new Reply(message, null, null)));
    }
  }

  /** No follower yet. */
  public ReportingFollowers(StorageEngine engine, StatementStatistics statistics) {
    this.engine = engine;
    this.statistics = statistics;
  }

  /** The gates of the other nodes on which transactions can write. */
  public List<GuardedChange.RemoteGate> gates() {
    return engine.writesOnEveryNode() ? List.copyOf(gates.values()) : List.of();
  }

  Reply.Answer add(NodeChannel channel) {
    gates.put(channel, new Gate(channel));
    return new Reply.Done("");
  }

  Reply.Answer take(Request.Report report) {
    statistics.addReported(report.statements());
    return new Reply.Done("");
  }

  void take(NodeChannel channel, Request.Drained answer) {
    if (gates.get(channel) instanceof Gate gate) {
      gate.answer(answer);
    }
  }

  void remove(NodeChannel channel) {
    gates.remove(channel);
  }
}
