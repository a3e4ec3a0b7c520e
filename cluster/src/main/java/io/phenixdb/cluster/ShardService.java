package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.ratis.protocol.RaftPeerId;

/** Carries out the {@link ShardRequest}s that this node receives. Thread-safe. */
final class ShardService {
  private static final int TIMEOUT_MILLIS = 10_000;
  private static final int KEPT_DECISIONS = 1_000;
  private static final long PAUSE_NANOS = 50_000_000;

  /** A leader refuses writes while it transfers its leadership, so it does not try for long. */
  private static final int TRANSFER_MILLIS = 900;

  private final ShardHost host;
  private final HostedReplicas replicas;
  private final ServiceChannels channels;
  private final Deque<ShardDecision> decisions = new ArrayDeque<>();

  /** The shards whose members this node is changing. */
  private final Set<Integer> changing = ConcurrentHashMap.newKeySet();

  ShardService(ShardHost host, HostedReplicas replicas, ServiceChannels channels) {
    this.host = host;
    this.replicas = replicas;
    this.channels = channels;
  }

  ServiceChannels channels() {
    return channels;
  }

  /** Answers a request without blocking. It is carried out even if the caller goes away. */
  void answer(byte[] bytes, Consumer<byte[]> to) {
    ShardRequest request = ShardWire.decode(ShardRequest.class, bytes);
    Runnable work = () -> to.accept(ShardWire.encode(ShardRequest.Reply.class, reply(request)));
    if (request instanceof ShardRequest.Poll || request instanceof ShardRequest.Announce) {
      work.run();
    } else {
      host.first().changes().touch();
      Thread.ofPlatform().daemon().name("phenix-shard-request").start(work);
    }
  }

  private ShardRequest.Reply reply(ShardRequest request) {
    DatabaseException failure;
    try {
      carryOut(request);
      return new ShardRequest.Reply(
          replicas.report(request instanceof ShardRequest.Poll poll && poll.measure()), null, "");
    } catch (DatabaseException e) {
      failure = e;
    } catch (IOException e) {
      failure = DiskFailure.of("node " + host.self() + " cannot store a shard", e);
    } catch (RuntimeException e) {
      failure = new DatabaseException(SqlState.INTERNAL_ERROR, e.toString(), e);
    }
    return new ShardRequest.Reply(
        replicas.report(false), failure.state().name(), String.valueOf(failure.getMessage()));
  }

  private void carryOut(ShardRequest request) throws IOException {
    switch (request) {
      case ShardRequest.Poll _ -> {}
      case ShardRequest.Announce(String node) ->
          host.directory().tell(node, new ShardRequest.Poll(false));
      case ShardRequest.Create create -> replicas.create(create);
      case ShardRequest.Confirm(int shard) -> confirm(shard);
      case ShardRequest.Change change -> change(change);
      case ShardRequest.Transfer(int shard, String to) -> transfer(shard, to);
      case ShardRequest.Drain _ -> replicas.drain();
      case ShardRequest.Decided(ShardDecision decision) -> remember(decision);
    }
  }

  private synchronized void remember(ShardDecision decision) {
    decisions.add(decision);
    if (decisions.size() > KEPT_DECISIONS) {
      decisions.remove();
    }
  }

  synchronized List<ShardDecision> decisions() {
    return List.copyOf(decisions);
  }

  /** The log of a shard that this node leads; else 40001. */
  private RaftLog led(int shard) {
    if (replicas.log(shard) instanceof RaftLog log
        && replicas.group(shard) instanceof GroupState group
        && group.leads()) {
      return log;
    }
    throw notLeading(shard);
  }

  private DatabaseException notLeading(int shard) {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE, "node " + host.self() + " does not lead shard " + shard);
  }

  private void confirm(int shard) {
    if (led(shard)
        .catchUp()
        .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
        .handle((_, failure) -> failure != null)
        .join()) {
      throw notLeading(shard);
    }
  }

  private void transfer(int shard, String to) throws IOException {
    Throwable refusal =
        led(shard)
            .client()
            .handOver(RaftPeerId.valueOf(to), TRANSFER_MILLIS)
            .handle(LogClient::refusal)
            .join();
    if (refusal != null) {
      throw new DatabaseException(
          SqlState.SERIALIZATION_FAILURE,
          "node %s did not take over shard %s: %s".formatted(to, shard, refusal.getMessage()),
          refusal);
    }
  }

  private void change(ShardRequest.Change change) {
    int shard = change.shard();
    RaftLog log = led(shard);
    if (!changing.add(shard)) {
      throw new DatabaseException(
          SqlState.OBJECT_IN_USE, "the replicas of shard " + shard + " are being changed already");
    }
    try {
      String address = "";
      if (change.added() instanceof String added) {
        host.first()
            .catchUp()
            .orTimeout(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
            .handle((_, _) -> true)
            .join(); // The node may be new.
        NodeList nodes = host.first().knownNodes();
        nodes.require(added);
        address = Objects.requireNonNull(nodes.find(added)).address();
        awaitCopy(
            shard,
            new GroupState.Invitation(
                ThreadLocalRandom.current().nextLong() | 1, added, change.listener()));
      }
      log.change(
          new NodeChange(change.dropped(), change.added(), address, null),
          () -> requireProgress(change));
    } finally {
      replicas.endInvitation(shard);
      changing.remove(shard);
    }
  }

  private void requireProgress(ShardRequest.Change change) {
    led(change.shard());
    if (change.added() instanceof String added
        && host.directory().report(added).replica(change.shard()).problem()
            instanceof String problem) {
      throw copyFailed(change.shard(), added, problem);
    }
  }

  private void awaitCopy(int shard, GroupState.Invitation invitation) {
    String node = invitation.node();
    replicas.invite(shard, invitation);
    while (!led(shard).knownNodes().contains(node)) {
      NodeReport.Replica copy = host.directory().report(node).replica(shard);
      if (host.directory().isSilent(node)) {
        throw copyFailed(shard, node, "it does not respond");
      } else if (copy.invitationId() == invitation.id() && copy.group() != null) {
        return;
      } else if (copy.invitationId() == invitation.id() && copy.problem() != null) {
        throw copyFailed(shard, node, copy.problem());
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static DatabaseException copyFailed(int shard, String node, String why) {
    return new DatabaseException(
        SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
        "shard %s stays where it is, because node %s got no replica: %s"
            .formatted(shard, node, why));
  }
}
