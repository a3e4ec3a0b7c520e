package io.phenixdb.storage.shard.distributed;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.Conversation;
import io.phenixdb.storage.engine.LockWait;
import io.phenixdb.storage.engine.ShardTask;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.table.state.DatabaseState;
import io.phenixdb.storage.table.state.QuorumWait;
import io.phenixdb.storage.transaction.Branch;
import io.phenixdb.storage.transaction.BranchOperations;
import io.phenixdb.storage.transaction.Branches;
import io.phenixdb.storage.transaction.ConstraintRows;
import io.phenixdb.storage.transaction.LocalBranch;
import io.phenixdb.storage.transaction.ShardAccess;
import io.phenixdb.storage.transaction.SnapshotRead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One transaction's access to the shards of a cluster. */
final class ClusterAccess implements ShardAccess {

  private final ClusterNode node;
  private final boolean ordered;

  /** By shard. A branch that reads on a follower has none. */
  private final Map<Integer, BranchService> services = new ConcurrentHashMap<>();

  private final Queue<Conversation> conversations = new ConcurrentLinkedQueue<>();
  private final List<CompletableFuture<?>> ending = new ArrayList<>();
  private Object caller = Thread.currentThread();
  private LockWait wait = LockWait.SLEEPING;
  private boolean ofOneStatement;
  private boolean everTimed;
  private boolean committed;
  private boolean readsFollowers;
  private volatile boolean holdsLocks;

  /** Guarded by this object, since branches begin in parallel. */
  private CallerNames.@Nullable Name name;

  private final IdleBranches idle;

  ClusterAccess(ClusterNode node) {
    this.node = node;
    this.idle = new IdleBranches(node.threads());
    this.ordered = node.deadlocks().areWritersOrdered();
  }

  @Override
  public void orderWriters() {
    var _ = node.peers().askAll(PeerService::orderWriters);
  }

  @Override
  public void setIdle(boolean waiting) {
    idle.setIdle(waiting);
  }

  @Override
  public boolean isOrdered() {
    return ordered;
  }

  @Override
  public DatabaseState.Published snapshot(long staleMillis) {
    readsFollowers |= staleMillis > 0;
    return node.snapshots().take(staleMillis);
  }

  @Override
  public Branch begin(int shard, BranchOperations.Start start, Branches transaction) {
    if (readsFollowers
        && start.readOnly()
        && node.followerReads().begin(shard, start) instanceof Branch follower) {
      return follower;
    }
    node.demand().countRequest(shard);
    Branch branch =
        node.peers()
            .atLeader(
                shard,
                leader ->
                    leader.equals(node.nodes().self())
                        ? beginHere(shard, start, transaction, false)
                        : beginAt(leader, shard, start, transaction));
    return start.readOnly() ? branch : forWriting(branch);
  }

  @Override
  public List<SnapshotRead.@Nullable Answer> read(
      BranchOperations.Snapshot snapshot, List<SnapshotRead> reads) {
    return readsFollowers
        ? ShardAccess.super.read(snapshot, reads)
        : node.reads().ask(snapshot, reads);
  }

  @Override
  public boolean runsAlone(int shard) {
    return !readsFollowers && node.reads().isElsewhere(node.nodes().leader(shard));
  }

  @Override
  public BatchCursor runAlone(
      int shard,
      BranchOperations.Start start,
      Catalog catalog,
      ShardTask task,
      Supplier<BatchCursor> otherwise) {
    node.demand().countRequest(shard);
    Supplier<BatchCursor> atLeader = () -> runAtLeader(shard, start, catalog, task, otherwise);
    return task.isShort()
        ? node.shortTasks().start(shard, start, catalog, task, atLeader)
        : atLeader.get();
  }

  private BatchCursor runAtLeader(
      int shard,
      BranchOperations.Start start,
      Catalog catalog,
      ShardTask task,
      Supplier<BatchCursor> otherwise) {
    String leader = node.nodes().leader(shard);
    if (leader == null || !node.reads().isElsewhere(leader)) {
      return otherwise.get();
    }
    byte[] encoded = task.encode(catalog);
    Conversation conversation = node.rpc().open(leader, PeerService.class);
    try {
      PeerService peer = conversation.service(PeerService.class);
      return new LoneTask(
          conversation,
          new RemoteTask(conversation, task, unwanted -> peer.run(shard, start, encoded, unwanted)),
          otherwise);
    } catch (DatabaseException lost) {
      conversation.close();
      return otherwise.get();
    }
  }

  private Branch forWriting(Branch branch) {
    holdsLocks = true;
    tellCaller(service(branch));
    return branch;
  }

  @Override
  public void countRows(int shard, int rows) {
    node.demand().countRows(shard, rows);
  }

  @Override
  public boolean snapshotsWait() {
    return true;
  }

  @Override
  public Branch beginForWrite(
      int shard, BranchOperations.Start start, Branches transaction, boolean mayLag) {
    String leader = node.nodes().leader(shard);
    Branch branch = null;
    if (node.nodes().self().equals(leader)) {
      branch = beginHere(shard, start, transaction, mayLag);
    } else if (leader != null) {
      branch = beginWithWrite(leader, shard, start, transaction, mayLag);
    }
    if (branch == null) {
      return begin(shard, start, transaction);
    }
    node.demand().countRequest(shard);
    return forWriting(branch);
  }

  private @Nullable Branch beginHere(
      int shard, BranchOperations.Start start, Branches transaction, boolean mayLag) {
    HostedBranch hosted = new HostedBranch(node);
    if (!hosted.begin(shard, start, transaction.scope(shard).rows(), this::awaitLock, mayLag)) {
      return null;
    }
    services.put(shard, hosted);
    return hosted.branch();
  }

  private @Nullable Branch beginAt(
      String leader, int shard, BranchOperations.Start start, Branches transaction) {
    ConstraintRows rows = transaction.scope(shard).rows();
    return connect(
        leader,
        transaction,
        conversation ->
            conversation.service(BranchService.class).begin(shard, start, rows, this::awaitLock)
                ? new RemoteBranch(shard, conversation, transaction::catalog, true)
                : null);
  }

  /** Sends nothing yet. */
  private @Nullable Branch beginWithWrite(
      String leader,
      int shard,
      BranchOperations.Start start,
      Branches transaction,
      boolean mayLag) {
    ConstraintRows rows = transaction.scope(shard).rows();
    return connect(
        leader,
        transaction,
        conversation -> {
          RemoteBranch branch = new RemoteBranch(shard, conversation, transaction::catalog, false);
          branch.service().beginForWrite(shard, start, rows, this::awaitLock, mayLag);
          return branch;
        });
  }

  /**
   * The branch that a function begins on another node; null if it does not, or the node is lost.
   */
  private @Nullable Branch connect(
      String leader, Branches transaction, Function<Conversation, @Nullable RemoteBranch> begin) {
    Conversation conversation = node.rpc().open(leader, BranchService.class);
    conversation.useCatalog(transaction::catalog);
    RemoteBranch branch = null;
    try {
      branch = begin.apply(conversation);
      if (branch != null) {
        services.put(branch.shard(), branch.service());
        conversations.add(conversation);
        idle.add(branch);
      }
    } catch (DatabaseException e) {
      if (!conversation.hasEnded() || e.state() != SqlState.SERIALIZATION_FAILURE) {
        throw e;
      }
    } finally {
      if (branch == null) {
        conversation.close();
      }
    }
    return branch;
  }

  private BranchService service(Branch branch) {
    return requireNonNull(services.get(branch.shard()));
  }

  private void awaitLock(CompletableFuture<Void> granted) {
    node.deadlocks().await(name(), granted, wait);
  }

  private synchronized String name() {
    if (name == null) {
      name = node.callers().acquire(caller);
    }
    return name.text + NamedCaller.suffix(caller);
  }

  private synchronized void releaseName() {
    if (name != null) {
      node.callers().release(name, committed);
      name = null;
    }
  }

  @Override
  public void forEach(int[] shards, IntConsumer step) {
    node.peers()
        .inParallel(
            Arrays.stream(shards).boxed().toList(),
            shard -> {
              step.accept(shard);
              return shard;
            });
  }

  @Override
  public void setCaller(Object driving, LockWait waiting, boolean single) {
    boolean changed =
        !driving.equals(caller) || single != ofOneStatement || isTimed(waiting) != isTimed(wait);
    if (!driving.equals(caller)) {
      releaseName();
    }
    caller = driving;
    wait = waiting;
    everTimed |= isTimed(waiting);
    ofOneStatement = single;
    if (changed) {
      services.values().forEach(this::tellCaller);
      conversations.forEach(
          Conversation::flush); // Their locks are in the wait-for graph under that name.
    }
  }

  private static boolean isTimed(LockWait wait) {
    return wait instanceof LockWait.Timed timed && timed.hasTimeout();
  }

  private void tellCaller(BranchService service) {
    try {
      service.setCaller(name(), ofOneStatement);
      if (everTimed) {
        service.operations().setWaitsTimed(isTimed(wait));
      }
    } catch (DatabaseException lost) {
      // The branch fails at its next use.
    }
  }

  /** A branch waits for the ceilings of sequences when it takes their values. */
  @Override
  public boolean commitsSequences() {
    return false;
  }

  @Override
  public long commit(Commit commit) {
    long timestamp = new ClusterCommit(node, commit, this::service).run();
    commit.participants().forEach(branch -> committed(branch, timestamp));
    return timestamp;
  }

  @Override
  public void committed(Branch branch, long timestamp) {
    node.snapshots().committed(timestamp);
    committed = true;
    services.remove(branch.shard());
  }

  @Override
  public void end(Branch branch) {
    BranchService service = services.remove(branch.shard());
    if (!(branch instanceof RemoteBranch remote)) {
      if (service != null) {
        ending.add(service.end());
      } else if (branch.transaction().readOnly()) {
        ((LocalBranch) branch).end();
      }
    } else if (service != null && holdsLocks) {
      ending.add(
          CommitProtocol.started(service::end)
              .whenCompleteAsync((_, _) -> remote.conversation().close(), node.threads()));
    } else if (service == null) {
      remote.conversation().closeLater(); // Its commit has released it.
    } else {
      remote.conversation().close();
    }
  }

  @Override
  public void finish() {
    releaseName();
    ending.forEach(ended -> QuorumWait.completes(ended, QuorumWait.LIMIT_MILLIS));
  }
}
