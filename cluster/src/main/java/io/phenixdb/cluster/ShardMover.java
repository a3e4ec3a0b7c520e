package io.phenixdb.cluster;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.balance.Step;
import io.phenixdb.storage.engine.OpenTransactions;
import io.phenixdb.storage.engine.ReplicaEngines;
import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.time.Duration;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out a {@link Step} through the leader of its shard, and tells all nodes the outcome. Each
 * attempt starts from the group's current members, so a step continues under a new leader.
 * Thread-safe.
 */
final class ShardMover {
  private static final Logger LOGGER = LoggerFactory.getLogger(ShardMover.class);
  private static final Duration COPY_TIMEOUT = Duration.ofDays(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long PAUSE_NANOS = 250_000_000;
  private static final int ATTEMPTS = 60;

  /** Each transfer that fails has paused the shard's writes. */
  private static final int FAILED_TRANSFERS = 5;

  private static final Set<SqlState> TRANSIENT =
      Set.of(
          SqlState.SERIALIZATION_FAILURE,
          SqlState.CONNECTION_FAILURE,
          SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
          SqlState.OBJECT_IN_USE);

  private final ShardHost host;
  private final ShardDirectory directory;
  private final Clock clock;

  ShardMover(ShardHost host, Clock clock) {
    this.host = host;
    this.directory = host.directory();
    this.clock = clock;
  }

  /** Returns when the step is done. What {@code alive} throws ends the wait. */
  void run(Step step, Runnable alive) {
    run(step, alive, () -> false);
  }

  /**
   * Runs a step that may be postponed.
   *
   * @param givesWay asked if open transactions do not end; if true, the step fails with 55P03
   */
  void run(Step step, Runnable alive, BooleanSupplier givesWay) {
    ReplicaEngines engines = host.engines();
    LOGGER.info("shard {}: {}, because {}", step.shard(), step.action().text(), step.reason());
    long start = clock.millis();
    String failure = null;
    try {
      switch (step.action()) {
        case SPLIT ->
            sparing(givesWay, open -> engines.splitGroup(step.shard(), step.reason(), open));
        case REGROUP -> sparing(givesWay, open -> engines.regroup(step.reason(), open));
        case RESHARD ->
            sparing(givesWay, open -> engines.reshard(step.shard(), step.reason(), open));
        case MOVE_REPLICA, ADD_VOTER, ADD_LISTENER, DROP_REPLICA, MOVE_LEADER, FOLLOW_CLIENTS ->
            drive(step, alive, givesWay);
      }
    } catch (RuntimeException e) {
      failure = String.valueOf(e.getMessage());
      throw e;
    } finally {
      directory.askAll(
          new ShardRequest.Decided(
              new ShardDecision(
                  step.shard(),
                  step.action().text(),
                  step.from(),
                  step.to(),
                  step.reason(),
                  failure,
                  start,
                  clock.millis())));
    }
  }

  private void drive(Step step, Runnable alive, BooleanSupplier givesWay) {
    String obstacle = "it has no leader";
    int failedTransfers = 0;
    for (int attempt = 0; attempt < ATTEMPTS && failedTransfers < FAILED_TRANSFERS; attempt++) {
      alive.run();
      directory.survey();
      GroupState group = directory.group(step.shard());
      if (group != null && group.stable() && directory.leader(step.shard()) != null) {
        ShardRequest request = remaining(step, group);
        if (request == null) {
          return;
        }
        boolean transfers = request instanceof ShardRequest.Transfer;
        try {
          if (transfers) {
            sparing(givesWay, open -> host.engines().pause(step.shard(), open));
          }
          directory.ask(group.node(), request, transfers ? TIMEOUT : COPY_TIMEOUT, alive);
          continue;
        } catch (DatabaseException e) {
          if (!TRANSIENT.contains(e.state())) {
            throw e;
          }
          obstacle = String.valueOf(e.getMessage());
          failedTransfers += transfers ? 1 : 0;
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    throw stuck(step.shard(), obstacle);
  }

  /** Makes a change without aborting transactions, or else with that unless it gives way. */
  private static void sparing(BooleanSupplier givesWay, Consumer<OpenTransactions> change) {
    try {
      change.accept(OpenTransactions.SPARE);
    } catch (DatabaseException e) {
      if (e.state() != SqlState.LOCK_NOT_AVAILABLE || givesWay.getAsBoolean()) {
        throw e;
      }
      change.accept(OpenTransactions.ABORT);
    }
  }

  static DatabaseException stuck(int shard, String why) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "shard " + shard + " cannot be moved now: " + why + "; see sys.shard_replicas");
  }

  /** The next request to the leader; null when the step is done. */
  private @Nullable ShardRequest remaining(Step step, GroupState group) {
    int shard = step.shard();
    if (step.action().movesLeader()) {
      return group.node().equals(step.to())
          ? null
          : new ShardRequest.Transfer(shard, requireNonNull(step.to()));
    }
    String dropped = step.from() != null && group.has(step.from()) ? step.from() : null;
    String added = step.to() != null && !group.has(step.to()) ? step.to() : null;
    boolean listener =
        step.action() == Step.Action.ADD_LISTENER
            || (dropped != null && group.listeners().contains(dropped));
    if (added != null && !listener && group.voters().size() < 3) {
      return new ShardRequest.Change(
          shard, null, added, false); // Ratis replaces only a minority at once.
    } else if (group.node().equals(dropped)) {
      return new ShardRequest.Transfer(shard, successor(shard, group));
    }
    return dropped == null && added == null
        ? null
        : new ShardRequest.Change(shard, dropped, added, listener);
  }

  private String successor(int shard, GroupState group) {
    return group.voters().stream()
        .filter(node -> !node.equals(group.node()) && directory.problem(shard, node) == null)
        .max(
            Comparator.comparing((String node) -> !directory.report(node).drained())
                .thenComparingLong(node -> directory.report(node).replica(shard).appliedIndex()))
        .orElseThrow(() -> stuck(shard, "no other voter can lead it"));
  }
}
