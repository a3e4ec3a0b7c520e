package io.phenixdb.cluster;

import static java.util.Objects.requireNonNull;

import io.phenixdb.cluster.balance.BalancePolicy;
import io.phenixdb.cluster.balance.ClusterState;
import io.phenixdb.cluster.balance.ShardState;
import io.phenixdb.cluster.balance.Step;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.PlacementChange;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the placement of shards on the leader of shard 0, one step at a time: as the policy
 * decides, as a statement asks, and before a node leaves. Thread-safe.
 */
final class Balancer {
  static final Duration PAUSE = Duration.ofSeconds(1);

  private static final Logger LOGGER = LoggerFactory.getLogger(Balancer.class);

  /** After an election the nodes get this time to open their replicas and to report. */
  private static final long SETTLE_MILLIS = 3_000;

  private static final long LEADER_WAIT_MILLIS = 15_000;
  private static final long LOOK_MILLIS = 100;

  private final ShardHost host;
  private final ShardDirectory directory;
  private final ClusterSurvey survey;
  private final ShardMover mover;
  private final Runnable open;

  /**
   * Fair, so that a statement gets its turn between two steps of the policy. It guards the fields
   * below.
   */
  private final ReentrantLock turn = new ReentrantLock(true);

  private BalancePolicy policy = new BalancePolicy();
  private long idleMillis = nowMillis();

  /** A balancer whose waits end with what {@code open} throws. */
  Balancer(ShardHost host, ClusterSurvey survey, Runnable open) {
    this.host = host;
    this.directory = host.directory();
    this.survey = survey;
    this.mover = new ShardMover(host, Clock.systemUTC());
    this.open = open;
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** Takes the policy's next step, and returns the pause before the one after it. */
  Duration balance() {
    turn.lock();
    try {
      if (host.engines().groupCount() == 0 || !host.engines().mayWrite(0)) {
        policy = new BalancePolicy();
        idleMillis = nowMillis();
      }
      Step step =
          nowMillis() - idleMillis < SETTLE_MILLIS
              ? null
              : policy.next(survey.state(null), nowMillis());
      return step != null && !waitsForTransactions(step) && tryStep(step) ? Duration.ZERO : PAUSE;
    } finally {
      turn.unlock();
    }
  }

  private boolean waitsForTransactions(Step step) {
    return disturbedGroups(step).anyMatch(host.engines()::mayHaveLongTransactions)
        && policy.spare(step, nowMillis());
  }

  /** The groups whose open transactions a step could abort. */
  private IntStream disturbedGroups(Step step) {
    if (step.action().movesRows()) {
      return IntStream.rangeClosed(1, host.engines().groupCount());
    }
    return step.from() instanceof String from && from.equals(directory.leader(step.shard()))
        ? IntStream.of(step.shard())
        : IntStream.empty();
  }

  private boolean tryStep(Step step) {
    try {
      mover.run(step, open, () -> policy.spare(step, nowMillis()));
      return true;
    } catch (DatabaseException e) {
      LOGGER.warn(
          "shard {}: {} has failed: {}", step.shard(), step.action().text(), e.getMessage());
      policy.failed(step, nowMillis());
      return false;
    }
  }

  /**
   * Does the work of a statement while the policy rests, and gives it the check to call when it
   * waits.
   */
  private void inTurn(Runnable statement, Consumer<Runnable> work) {
    Runnable alive =
        () -> {
          open.run();
          statement.run();
        };
    try {
      while (!turn.tryLock(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
        alive.run();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the node was stopped as it waited", e);
    }
    try {
      directory.survey();
      work.accept(alive);
    } finally {
      turn.unlock();
    }
  }

  void move(PlacementChange.Move move, Runnable statement) {
    int shard = move.shard();
    int count = host.engines().sharding().layout().shards().count();
    if (shard < 1 || shard > count) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "shard %s cannot be moved: only the shards 1 to %s can, and shard 0 is on every node"
              .formatted(shard, count));
    }
    host.first().knownNodes().require(move.to());
    inTurn(
        statement,
        alive -> {
          ShardLayout layout = host.engines().sharding().layout();
          int group = layout.groupsByShard()[shard];
          if (group < 0) {
            return; // A merge has left the shard without rows and replicas.
          }
          GroupState state = awaitLeader(group, alive);
          Step step = checked(move, group, state);
          boolean movesGroup =
              layout.shardsIn(group).length == 1
                  || Objects.equals(step.to(), step.from())
                  || state.listeners().contains(step.from());
          if (movesGroup) {
            mover.run(step, alive);
          }
          int placed = movesGroup ? group : moveAlone(shard, layout, state, step, alive);
          if (step.action() == Step.Action.MOVE_LEADER) {
            policy.holdLeader(placed, nowMillis());
          } else {
            policy.hold(placed, nowMillis());
          }
        });
  }

  /**
   * Takes a step for one shard of a group: the shard changes to a group that lies where its own
   * would after the step. If there is none, it gets a new one. Returns that group.
   */
  private int moveAlone(int shard, ShardLayout layout, GroupState own, Step step, Runnable alive) {
    String to = requireNonNull(step.to());
    boolean ofLeader = step.action() == Step.Action.MOVE_LEADER;
    List<String> voters =
        own.voters().stream()
            .map(node -> !ofLeader && node.equals(step.from()) ? to : node)
            .sorted()
            .toList();
    String leader = own.node().equals(step.from()) ? to : own.node();
    int group =
        IntStream.of(layout.groups().owners())
            .filter(each ->
                directory.group(each) instanceof GroupState other
                    && other.voters().equals(voters)
                    && leader.equals(directory.leader(each)))
            .findFirst()
            .orElse(layout.firstEmptyGroup());
    host.engines().moveShard(shard, group, step.reason());
    List<String> present = awaitLeader(group, alive).voters();
    Iterator<String> surplus = present.stream().filter(node -> !voters.contains(node)).iterator();
    for (String node : voters.stream().filter(node -> !present.contains(node)).toList()) {
      mover.run(
          new Step(
              Step.Action.MOVE_REPLICA,
              group,
              surplus.hasNext() ? surplus.next() : null,
              node,
              step.reason()),
          alive);
    }
    mover.run(
        new Step(
            Step.Action.MOVE_LEADER,
            group,
            ofLeader ? own.node() : awaitLeader(group, alive).node(),
            leader,
            step.reason()),
        alive);
    return group;
  }

  private Step checked(PlacementChange.Move move, int number, GroupState group) {
    int shard = move.shard();
    String from = move.from();
    String to = move.to();
    if (from == null && !group.voters().contains(to)) {
      throw refused(SqlState.UNDEFINED_OBJECT, to, "is no voter of shard " + shard);
    } else if (from != null && !group.has(from)) {
      throw refused(SqlState.UNDEFINED_OBJECT, from, "has no replica of shard " + shard);
    } else if (from != null && group.has(to)) {
      throw refused(SqlState.DUPLICATE_OBJECT, to, "already has a replica of shard " + shard);
    } else if (from != null
        && group.voters().contains(from)
        && new NodeList(host.first().knownNodes().replicas()).contains(to)) {
      throw refused(SqlState.INVALID_ARGUMENT, to, "is a read replica and cannot vote");
    } else if (directory.isSilent(to)) {
      throw ShardMover.stuck(shard, "node " + to + " does not respond");
    }
    return new Step(
        from == null ? Step.Action.MOVE_LEADER : Step.Action.MOVE_REPLICA,
        number,
        from == null ? group.node() : from,
        to,
        "MOVE SHARD " + shard);
  }

  private static DatabaseException refused(SqlState state, String node, String why) {
    return new DatabaseException(state, "node " + node + " " + why + "; see sys.shard_replicas");
  }

  private GroupState awaitLeader(int shard, Runnable alive) {
    long end = nowMillis() + LEADER_WAIT_MILLIS;
    while (nowMillis() < end) {
      if (directory.leader(shard) != null
          && directory.group(shard) instanceof GroupState group
          && group.stable()) {
        return group;
      }
      alive.run();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOOK_MILLIS));
    }
    throw ShardMover.stuck(shard, "it has no leader");
  }

  /**
   * Changes the members of the cluster. A node that leaves or is drained gives up its shards first.
   */
  void changeNodes(NodeChange change, Runnable statement) {
    RaftLog first = host.first();
    if (change.drained() instanceof String node) {
      first.knownNodes().require(node);
      drain(node, statement); // Not in turn: a restart must not wait for a long copy.
      first.changeMembers(change, statement);
    } else if (change.dropped() instanceof String node) {
      var unused = first.knownNodes().after(change, false); // Refuses an invalid change.
      inTurn(
          statement,
          alive -> {
            if (change.added() != null) {
              first.changeMembers(
                  new NodeChange(null, change.added(), change.address(), null), alive);
              directory.survey();
            }
            for (int shard = 1; shard <= host.engines().groupCount(); shard++) {
              evacuate(shard, node, alive);
            }
            first.changeMembers(new NodeChange(node, null, "", null), alive);
          });
    } else {
      first.changeMembers(change, statement);
    }
  }

  private void evacuate(int shard, String node, Runnable alive) {
    while (awaitLeader(shard, alive).has(node)) {
      ClusterState state = survey.state(node);
      Step step = BalancePolicy.evacuate(state, state.shards().get(shard - 1), node);
      if (step == null) {
        throw ShardMover.stuck(shard, "the nodes that could take it are down or drained");
      }
      mover.run(step, alive);
    }
  }

  private void drain(String node, Runnable alive) {
    directory.survey();
    if (!directory.isUp(node)) {
      return;
    }
    directory.ask(node, new ShardRequest.Drain(), Duration.ofMillis(LEADER_WAIT_MILLIS), alive);
    directory.survey(); // A poll that overtook the request has hidden its reply.
    for (int shard = 1; shard <= host.engines().groupCount(); shard++) {
      ClusterState state = survey.state(null);
      ShardState led = state.shards().get(shard - 1);
      if (node.equals(led.leader())) {
        Step step = BalancePolicy.drain(state, led);
        if (step == null) {
          throw ShardMover.stuck(shard, "its other voters are down or drained");
        }
        mover.run(step, alive);
      }
    }
  }
}
