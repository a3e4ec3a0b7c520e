package io.phenixdb.cluster;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The replicas of this node, and its report about them. Thread-safe. */
final class HostedReplicas {
  private static final long MEASURE_PAUSE_NANOS = 1_000_000_000;

  /** A drained node that is not restarted may lead shards again after this time. */
  private static final Duration DRAINED_FOR = Duration.ofMinutes(10);

  private final ShardHost host;
  private final Map<Integer, ReplicaKeeper> keepers = new ConcurrentHashMap<>();
  private final Map<Integer, GroupState.Invitation> invitations = new ConcurrentHashMap<>();
  private final Map<Integer, ShardUsage> usages = new ConcurrentHashMap<>();
  private volatile long measuredNanos = System.nanoTime();
  private volatile long drainedUntilNanos = System.nanoTime();
  private volatile boolean closed;

  HostedReplicas(ShardHost host) {
    this.host = host;
  }

  /** Opens the replicas on disk, also those of shards whose creation is still in doubt. */
  void start() {
    if (Files.isDirectory(host.folder(0).resolve(Sharding.FOLDER))) {
      IntStream.rangeClosed(1, ShardMap.MAX_SHARDS)
          .filter(shard -> Files.exists(host.folder(shard)))
          .forEach(this::keeper);
    }
  }

  /** Starts keepers for the groups that want a replica here, and stops those of removed groups. */
  void adoptWanted() {
    stopUnused();
    for (int shard = host.engines().groupCount(); shard > 0; shard--) {
      if (host.directory().group(shard) instanceof GroupState group
          && (group.has(host.self()) || group.invitationFor(host.self()) != null)) {
        keeper(shard);
      }
    }
  }

  private synchronized void stopUnused() {
    for (Iterator<ReplicaKeeper> all = keepers.values().iterator(); all.hasNext(); ) {
      ReplicaKeeper keeper = all.next();
      if (keeper.stopIfUnused()) {
        keeper.awaitStop();
        all.remove();
      }
    }
  }

  synchronized ReplicaKeeper keeper(int shard) {
    requireOpen();
    if (shard < 1 || shard > ShardMap.MAX_SHARDS) {
      throw new IllegalArgumentException("no shard " + shard);
    }
    ReplicaKeeper keeper = keepers.get(shard);
    if (keeper == null) {
      keeper = new ReplicaKeeper(host, shard);
      keepers.put(shard, keeper);
      keeper.start();
    }
    var _ = keeper.want();
    return keeper;
  }

  /** Founds a replica, with a new keeper if that of a removed group stops just now. */
  void create(ShardRequest.Create request) throws IOException {
    boolean created = false;
    while (!created) {
      created = keeper(request.shard()).tryCreate(request);
    }
  }

  private void requireOpen() {
    if (closed) {
      throw new DatabaseException(
          SqlState.SHUTTING_DOWN, "node " + host.self() + " is closing its database");
    }
  }

  boolean isEmpty() {
    return keepers.isEmpty();
  }

  /** The log of an open replica, from shard 0 on, or null. */
  @Nullable RaftLog log(int shard) {
    if (shard == 0) {
      return host.first();
    }
    return keepers.get(shard) instanceof ReplicaKeeper keeper ? keeper.log() : null;
  }

  boolean hasProblem(int shard) {
    return keepers.get(shard) instanceof ReplicaKeeper keeper && keeper.problem() != null;
  }

  void invite(int shard, GroupState.Invitation invitation) {
    invitations.put(shard, invitation);
  }

  void endInvitation(int shard) {
    invitations.remove(shard);
  }

  void drain() {
    drainedUntilNanos = System.nanoTime() + DRAINED_FOR.toNanos();
  }

  /** The state of a shard's group, if its replica is open. */
  @Nullable GroupState group(int shard) {
    return log(shard) instanceof RaftLog log ? GroupState.of(log, invitations.get(shard)) : null;
  }

  /** The states of all groups from shard 1 on that are open here. */
  List<GroupState> groups() {
    return keepers.keySet().stream().map(this::group).filter(Objects::nonNull).toList();
  }

  /** The report. Without {@code measure}, its sizes and counters may be a second old. */
  NodeReport report(boolean measure) {
    long now = System.nanoTime();
    if (measure || now - measuredNanos > MEASURE_PAUSE_NANOS) {
      measuredNanos = now;
      usages.clear();
    }
    Map<Integer, NodeReport.Replica> replicas = new TreeMap<>();
    replicas.put(0, replica(0, 0, null));
    keepers.forEach((shard, keeper) ->
        replicas.put(shard, replica(shard, keeper.invitationId(), keeper.problem())));
    return new NodeReport(
        host.first().membership().options().zone(), now - drainedUntilNanos < 0, replicas);
  }

  private NodeReport.Replica replica(int shard, long invitationId, @Nullable String problem) {
    return new NodeReport.Replica(
        group(shard),
        host.engines().mayWrite(shard),
        log(shard) instanceof RaftLog log ? log.lastApplied() : -1,
        usages.computeIfAbsent(shard, host.engines()::usage),
        invitationId,
        problem);
  }

  void close() {
    synchronized (this) {
      closed = true;
    }
    keepers.values().forEach(ReplicaKeeper::stop);
    keepers.values().forEach(ReplicaKeeper::awaitStop);
  }
}
