package io.phenixdb.cluster;

import io.phenixdb.storage.engine.NodeChange;
import io.phenixdb.storage.engine.NodeChannel;
import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.schedule.Activity;
import io.phenixdb.storage.shard.replication.ClusterOptions;
import io.phenixdb.storage.shard.replication.ClusterOptions.Node;
import java.io.IOException;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.LeaderSteppingDownException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log of one shard of a cluster, kept by Apache Ratis. Thread-safe. */
final class RaftLog implements SharedLog, Recovery.Subject {
  private static final Logger LOGGER = LoggerFactory.getLogger(RaftLog.class);

  private static final int PAUSE_MILLIS = 20;
  private static final Duration MAX_BACKOFF = Duration.ofMillis(1_500);
  private static final int STEP_DOWN_MILLIS = 10_000;

  /** Ratis closes the log of a node that was dropped, and tells why a moment later. */
  private static final long DYING_NANOS = 1_000_000_000;

  private final Membership membership;
  private final LeaderPatience patience = new LeaderPatience(System::nanoTime);
  private final Recovery recovery;

  /** Null from shard 1 on. */
  private final @Nullable RaftShards shards;

  private final Activity changes;
  private final RaftMetadataBackup spare;
  private final CommitWatchdog watchdog;
  private final NodeRevisions revisions = new NodeRevisions(this::statusOf);
  private volatile @Nullable LogClient log;
  private volatile @Nullable RaftStateMachine reading;

  /** While this node does not follow yet. */
  private volatile @Nullable LogReservation reservation;

  /** Whether the others have removed this node while it ran. */
  private volatile boolean left;

  /** Whether this node has been a member since its log was opened. */
  private volatile boolean admitted;

  private volatile boolean closed;
  private volatile NodeList knownNodes;

  /** When the log was last seen to be open. */
  private volatile long aliveNanos = System.nanoTime();

  /** The log of a cluster that this node is, or is to be, a member of. */
  RaftLog(Membership membership, Recovery.Past past) {
    this.recovery = new Recovery(membership.site(), past, this);
    this.spare = new RaftMetadataBackup(membership.logFolder());
    this.watchdog = new CommitWatchdog(membership.options().electionMillis(), System::nanoTime);
    this.knownNodes = membership.nodes();
    this.membership = membership;
    this.reservation = membership.reservation();
    this.changes =
        membership.site().host() instanceof ShardHost host
            ? host.first().changes()
            : new Activity(MAX_BACKOFF);
    this.shards = membership.site().shard() == 0 ? new RaftShards(this) : null;
  }

  /** Touched when a group or a node changes. Between changes, this node polls them less often. */
  Activity changes() {
    return changes;
  }

  Membership membership() {
    return membership;
  }

  @Override
  public @Nullable RaftShards hosting() {
    return shards;
  }

  private ClusterOptions options() {
    return membership.options();
  }

  private String self() {
    return options().nodeId();
  }

  @Override
  public long id() {
    return membership.clusterId().getMostSignificantBits();
  }

  @Override
  public boolean allNodesHave(int revision) {
    return knownNodes().all().stream()
        .allMatch(node -> node.id().equals(self()) || revisions.of(node) >= revision);
  }

  private @Nullable NodeStatus statusOf(ClusterOptions.Node node) {
    try (PeerClient peer = membership.site().connect(node)) {
      return peer.status();
    }
  }

  @Override
  public boolean isNew() {
    return membership.server() != null && membership.copied() == null;
  }

  @Override
  public int maxEntryBytes() {
    return NodeServer.MAX_ENTRY_BYTES;
  }

  @Override
  public void start(Reader reader) {
    Fate fate = new Fate();
    RaftStateMachine machine = new RaftStateMachine(reader, membership, fate, patience());
    reading = machine;
    LogClient opened;
    try {
      opened = open(machine, reader.appliedIndex());
    } catch (IOException e) {
      throw DiskFailure.of("cannot begin the log of the cluster", e);
    }
    NodeServer server = opened.server();
    server
        .service()
        .serve(new NodeSource(membership, opened, machine.inUse(), reader, () -> left, fate::left));
    if (isMember()) {
      fate.admitted();
    }
    recovery.opened();
    if (shards != null) {
      tellNodes();
      shards.start();
    }
    if (reservation == null && !isMember()) {
      reservation = new LogReservation(membership.site(), nodes(), lastApplied() + 1);
    }
  }

  /** The groups of a node share it, because a pause of a process affects all that it leads. */
  private LeaderPatience patience() {
    return membership.site().host() instanceof ShardHost host ? host.first().patience : patience;
  }

  private LogClient open(RaftStateMachine machine, long appliedIndex) throws IOException {
    NodeServer server = membership.server();
    if (server == null) {
      spare.restore();
      TornTail.remove(membership.logFolder(), appliedIndex);
      server =
          membership.site().host() instanceof ShardHost host
              ? host.server()
              : NodeServer.start(options(), machine);
    } else {
      server.give(machine);
    }
    LogClient opened = new LogClient(server, membership);
    log = opened;
    if (shards == null) {
      server.openShard(opened, machine);
    } else if (!opened.exists()) {
      opened.begin(membership.begun());
    }
    spare.keep();
    membership.restrictLogFiles();
    server
        .gate()
        .open(opened.group(), machine::noticed, opened::isUnsyncedFrom, machine::awaitsBusyLeader);
    return opened;
  }

  /** What becomes of this node, as its log tells. */
  private final class Fate implements RaftStateMachine.Fate {
    @Override
    public void tooFarBehind(long firstIndex) {
      recovery.tooFarBehind(firstIndex);
      groupChanged();
    }

    @Override
    public void failed(DatabaseException why) {
      recovery.halt(why);
      groupChanged();
    }

    @Override
    public void groupChanged() {
      changes.touch();
    }

    @Override
    public void follows() {
      LogReservation open = reservation;
      if (open != null && isMember()) {
        open.release();
        reservation = null;
      }
    }

    @Override
    public void admitted() {
      admitted = true;
    }

    @Override
    public void notListed() {
      if (admitted) {
        left();
      } else {
        recovery.copyAnew("its addition to the cluster was interrupted");
      }
    }

    /** The others have removed this node. */
    synchronized void left() {
      if (membership.site().host() instanceof ShardHost host) {
        host.directory().refresh(); // Its keeper deletes the replica once the leader confirms it.
        return;
      }
      if (left) {
        return;
      }
      left = true;
      membership.copyAgain();
      LOGGER.warn(
          "this node has been removed from the cluster; until it is stopped it answers queries from"
              + " the state of then");
    }
  }

  /** The list in the log counts, whatever this node was started with. */
  private void tellNodes() {
    NodeList known = nodes();
    if (!known.contains(self())) {
      LOGGER.warn(
          "this node is no part of the cluster, which has the nodes {}; add it where one leads:"
              + " ALTER DATABASE ADD NODE '{}' AT '{}'",
          known,
          self(),
          options().self().address());
    } else if (options().replica() != known.replicas().stream().anyMatch(this::isSelf)) {
      LOGGER.warn(
          "this node was added {}, which counts, not its --cluster-role; to change that drop it and"
              + " add it again",
          options().replica() ? "to vote" : "as a replica");
    } else if (options().replica() && isForgotten(known)) {
      new Fate().left();
    } else if (!options().replica() && !known.hasSame(new NodeList(options().nodes()))) {
      LOGGER.warn("the cluster has the nodes {}, which counts, not the list given", known);
    }
  }

  private boolean isSelf(Node node) {
    return node.id().equals(self());
  }

  /** Whether a replica was dropped while it was down, of which it would never be notified. */
  private boolean isForgotten(NodeList known) {
    boolean forgotten = false;
    for (Node node : known.nodes()) {
      try (PeerClient client = new PeerClient(node, log().server().tls())) {
        NodeStatus status = client.status();
        if (status != null && status.nodes().contains(self())) {
          return false;
        }
        forgotten |= status != null && !status.nodes().nodes().isEmpty();
      }
    }
    return forgotten;
  }

  private LogClient log() {
    LogClient opened = log;
    if (opened == null) {
      throw new IllegalStateException("the log has not been started");
    }
    return opened;
  }

  private NodeList nodes() {
    LogClient opened = log;
    try {
      return opened == null ? membership.nodes() : opened.nodes(opened.division().getRaftConf());
    } catch (IOException e) {
      return new NodeList(List.of()); // It is being closed, or has been ended.
    }
  }

  // ---- Getting well ----

  @Override
  public Recovery recovery() {
    return recovery;
  }

  @Override
  public NodeList knownNodes() {
    NodeList now = nodes();
    if (!now.nodes().isEmpty()) {
      knownNodes = now;
    }
    return knownNodes;
  }

  @Override
  public void examine() throws IOException {
    if (closed || left) {
      return;
    }
    spare.keep();
    if (!log().isClosed()) {
      aliveNanos = System.nanoTime();
      watchCommits();
    } else if (System.nanoTime() - aliveNanos > DYING_NANOS && !left) {
      throw new IOException("it has closed itself");
    }
  }

  private void watchCommits() {
    CommitWatchdog.Remedy remedy;
    try {
      RaftServer.Division division = log().division();
      DivisionInfo info = division.getInfo();
      long oldest = division.getRaftLog().getLastCommittedIndex() + 1;
      boolean waits = info.isLeader() && oldest < division.getRaftLog().getNextIndex();
      remedy = watchdog.check(waits ? oldest : -1, info.isLeaderReady());
    } catch (IOException | IllegalStateException e) {
      return; // The log is being closed.
    }
    switch (remedy) {
      case NONE -> {}
      case APPEND_EMPTY_ENTRY -> {
        ByteString empty = ByteString.copyFrom(Objects.requireNonNull(reading).emptyEntry(0, 0));
        var unused = log().write(Message.valueOf(empty));
      }
      case STEP_DOWN -> stepDown();
    }
  }

  /** What asks Ratis about this log. */
  LogClient client() {
    return log();
  }

  // ---- Entries ----

  @Override
  public CompletableFuture<?> append(ByteBuffer entry) {
    Message message = Message.valueOf(ByteString.copyFrom(entry));
    CompletableFuture<@Nullable Throwable> refusal = log().write(message);
    // Ratis refuses at once, so no later entry overtakes one that is repeated.
    while (isTemporary(refusal.getNow(null))) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MILLIS));
      refusal = log().write(message);
    }
    return refusal.thenAccept(refused -> {
      if (refused != null) {
        stepDown();
        throw new CompletionException(refused);
      }
    });
  }

  @Override
  public boolean erase(Runnable check) {
    try {
      return new LogErasure(log(), Objects.requireNonNull(reading), check).run();
    } catch (IOException e) {
      return false; // It is being closed.
    }
  }

  @Override
  public void discardBefore(long index) {
    Objects.requireNonNull(reading).discardBefore(index);
  }

  /** Retries until there is a leader, or the caller stops waiting. */
  @Override
  public CompletableFuture<?> catchUp() {
    return log().catchUp();
  }

  /** Whether a refusal says that the entry is not in the log, and may be accepted soon. */
  private static boolean isTemporary(@Nullable Throwable refusal) {
    return refusal instanceof LeaderNotReadyException
        || refusal instanceof LeaderSteppingDownException
        || refusal instanceof ResourceUnavailableException;
  }

  /** With the next term everybody knows again what is in the log and what is not. */
  private void stepDown() {
    try {
      if (log().division().getInfo().isLeader()) {
        var unused = log().handOver(null, STEP_DOWN_MILLIS);
      }
    } catch (IOException e) {
      // Without the log this node does not lead.
      return;
    }
  }

  // ---- Nodes ----

  @Override
  public String leader() {
    RaftPeerId leader = leaderId();
    if (leader == null) {
      return "";
    }
    Node node = nodes().find(leader.toString());
    return node == null ? "node " + leader : "node " + node.id() + " on " + node.host();
  }

  @Override
  public @Nullable NodeChannel callLeader(NodeChannel.Receiver receiver) {
    return log().callLeader(receiver);
  }

  @Override
  public void answerCalls(Function<NodeChannel, NodeChannel.Receiver> answerer) {
    log().server().service().answerCalls(answerer);
  }

  @Nullable RaftPeerId leaderId() {
    LogClient opened = log;
    try {
      return opened == null ? null : opened.division().getInfo().getLeaderId();
    } catch (IOException e) {
      return null;
    }
  }

  @Override
  public boolean isMember() {
    return !left && nodes().contains(self());
  }

  @Override
  public List<Member> members() {
    Map<String, Long> lastIndexes = new HashMap<>();
    try {
      RaftServer.Division division = log().division();
      for (CommitInfoProto info : division.getCommitInfos()) {
        lastIndexes.put(info.getServer().getId().toStringUtf8(), info.getCommitIndex());
      }
    } catch (IOException e) {
      return List.of(); // It is being closed.
    }
    RaftPeerId leader = leaderId();
    List<Member> members = new ArrayList<>();
    NodeList nodes = nodes();
    for (Node node : nodes.all()) {
      boolean leads = leader != null && node.id().equals(leader.toString());
      MemberRole reading =
          nodes.replicas().contains(node) ? MemberRole.REPLICA : MemberRole.FOLLOWER;
      members.add(
          new Member(
              node.id(),
              node.address(),
              node.id().equals(self()),
              leads ? MemberRole.LEADER : reading,
              lastIndexes.getOrDefault(node.id(), -1L)));
    }
    if (!isMember()) {
      members.removeIf(Member::self);
      members.add(
          new Member(self(), options().self().address(), true, MemberRole.OUTSIDE, lastApplied()));
    }
    return members;
  }

  @Override
  public List<Progress> progress() {
    RaftStateMachine machine = reading;
    try {
      return machine == null ? List.of() : NodeProgress.of(log().division(), machine.times());
    } catch (IOException e) {
      return List.of(); // It is being closed.
    }
  }

  @Override
  public void change(NodeChange change, Runnable alive) {
    if (shards != null && shards.hasShards()) {
      shards.changeNodes(change, alive);
    } else {
      changeMembers(change, alive);
    }
  }

  /** Changes the members of this log's group alone. */
  void changeMembers(NodeChange change, Runnable alive) {
    NodeList before = nodes();
    try {
      String drained = change.drained();
      if (drained == null) {
        new NodeListChange(log(), membership.clusterId().toString(), before, change).run(alive);
      } else {
        Draining.drain(drained, log(), before, progress());
      }
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
          "it is not known yet whether the nodes are changed, see sys.nodes: " + e.getMessage(),
          e);
    }
  }

  /** The index of the last applied entry; -1 once the log is closed. */
  long lastApplied() {
    try {
      return log().division().getInfo().getLastAppliedIndex();
    } catch (IOException e) {
      return -1; // It is being closed.
    }
  }

  @Override
  public void close() {
    var unused = knownNodes();
    closed = true;
    LogReservation open = reservation;
    if (open != null) {
      open.close();
    }
    LogClient opened = log;
    if (shards == null) {
      if (opened != null) {
        opened.closeShard();
      }
    } else {
      shards.close();
      NodeServer server = opened == null ? membership.server() : opened.server();
      if (server != null) {
        server.close();
      }
    }
    membership.restrictLogFiles();
  }
}
