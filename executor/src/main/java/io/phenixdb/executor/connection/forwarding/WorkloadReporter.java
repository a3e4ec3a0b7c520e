package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.monitor.workload.Counters;
import io.phenixdb.executor.monitor.workload.StatementReport;
import io.phenixdb.executor.monitor.workload.StatementStatistics;
import io.phenixdb.executor.monitor.workload.TrackedStatement;
import io.phenixdb.executor.session.TransactionGate;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.StorageEngine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Tells the leader which statements this node runs, for its advisor and its tuner. It never waits
 * for an answer, and sends no report while one is due. On the same channel, the leader's tuner
 * closes this node's {@link TransactionGate}. Thread-safe.
 */
public final class WorkloadReporter implements AutoCloseable {
  private static final Counters NONE = new Counters();

  private final StorageEngine engine;
  private final StatementStatistics statistics;
  private final TransactionGate gate;

  // Guarded by this.
  private Map<TrackedStatement, Counters> reported = Map.of();
  private @Nullable Link link;

  /** A channel to one leader. */
  private final class Link implements NodeChannel.Receiver {

    private volatile @Nullable NodeChannel channel;

    /** False for good if the leader is of a release that refuses reports. */
    private volatile boolean ready;

    private volatile boolean misdirected;

    @Override
    public void receive(byte[] message) {
      switch (Message.decode(message, Reply.class).head().answer()) {
        case Reply.Done _ -> ready = true;
        case Reply.NotLeader _ -> misdirected = true;
        case Reply.CloseGate(long round) -> {
          gate.close();
          Thread.startVirtualThread(() ->
              channel()
                  .send(Message.encode(new Request(new Request.Drained(round, gate.drain())))));
        }
        case Reply.OpenGate(long clock) -> {
          engine.observeClock(clock);
          gate.open();
        }
        default -> {}
      }
    }

    @Override
    public void end(String reason) {
      ready = false;
      gate.open();
    }

    NodeChannel channel() {
      return Objects.requireNonNull(channel);
    }

    void send(Request.Call call) {
      ready = false;
      channel().send(Message.encode(new Request(call)));
    }
  }

  /** A reporter that has reported nothing yet. */
  public WorkloadReporter(
      StorageEngine engine, StatementStatistics statistics, TransactionGate gate) {
    this.engine = engine;
    this.gate = gate;
    this.statistics = statistics;
  }

  /** Reports the executions since the last report. Without a cluster it does nothing. */
  public synchronized void run() {
    if (engine.members().isEmpty()) {
      return;
    }
    if (link != null && (link.misdirected || !link.channel().isCurrent())) {
      close();
    }
    if (engine.mayWrite()) {
      reported = statistics.snapshotWithNested();
    } else if (link == null) {
      connect();
    } else if (link.ready) {
      report(link);
    }
  }

  private void connect() {
    Link fresh = new Link();
    fresh.channel = engine.callLeader(fresh);
    if (fresh.channel != null) {
      link = fresh;
      fresh.send(new Request.Open(Request.REPORT_VERSION, "", false, false, false, null, false));
    }
  }

  private void report(Link leader) {
    Map<TrackedStatement, Counters> now = statistics.snapshotWithNested();
    List<StatementReport> reports = new ArrayList<>();
    now.forEach((statement, totals) -> {
      Counters added = totals.since(reported.getOrDefault(statement, NONE));
      if (added.calls() > 0
          && StatementReport.of(statement, added, statement.sample())
              instanceof StatementReport report) {
        reports.add(report);
      }
    });
    reported = now;
    if (!reports.isEmpty()) {
      leader.send(new Request.Report(reports));
    }
  }

  @Override
  public synchronized void close() {
    if (link != null) {
      link.channel().close();
      link = null;
    }
  }
}
