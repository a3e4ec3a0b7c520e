package io.phenixdb.cluster;

import io.phenixdb.storage.engine.SharedLog;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageImpl;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.apache.ratis.util.ProtoUtils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the entries of Ratis's log to a {@link SharedLog.Reader}. A Ratis snapshot is only a marker
 * of the entry up to which the database is durable on this node.
 */
final class RaftStateMachine extends BaseStateMachine {
  private static final Logger LOGGER = LoggerFactory.getLogger(RaftStateMachine.class);

  /** The most log that other nodes can reserve. Beyond it, they must copy the database again. */
  private static final long MAX_KEPT_BYTES = 8L << 30;

  /** The interval between warnings about an unresponsive node. */
  private static final long SILENCE_NANOS = 600_000_000_000L;

  /** A node that is being added gets one notice, or some when it is slow to answer. */
  private static final int MOST_NOTICES = 10;

  private static final long SNAPSHOT_TIMEOUT_MILLIS = 10_000;
  private static final int DISCARD_ATTEMPTS = 100;
  private static final long DISCARD_PAUSE_NANOS = 100_000_000;

  private final SimpleStateMachineStorage notes = new SimpleStateMachineStorage();
  private final SharedLog.Reader reader;
  private final Membership membership;
  private final Fate fate;
  private final Map<RaftPeerId, Long> lastTold = new ConcurrentHashMap<>();
  private final EntriesInUse inUse = new EntriesInUse();
  private final AppliedTimes times = new AppliedTimes();
  private final LeaderPatience patience;

  /** Since an entry was last applied. */
  private final AtomicInteger notices = new AtomicInteger();

  private volatile RaftServer.@Nullable Division division;
  private volatile boolean failed;
  private volatile boolean hasNote;
  private long bytesSinceNote;
  private final RetainedEntries retention;

  /** What Ratis takes for the index of the latest snapshot, which must not fall. */
  private volatile long purgeIndex = RaftLog.INVALID_LOG_INDEX;

  private volatile String nodes = "";

  /** Receives the events that change the state of the node. */
  interface Fate {
    /**
     * The other nodes have purged entries that this one lacks.
     *
     * @param firstIndex the first that they have
     */
    void tooFarBehind(long firstIndex);

    /** No further entry can be stored or applied. */
    void failed(DatabaseException why);

    /** The group has another leader or other members. */
    void groupChanged();

    /** An entry was applied. */
    void follows();

    /** A list of nodes with this one has been committed. */
    void admitted();

    /** Ratis has closed the log, because this node is not in the list of nodes. */
    void notListed();
  }

  RaftStateMachine(
      SharedLog.Reader reader, Membership membership, Fate fate, LeaderPatience patience) {
    this.patience = patience;
    this.reader = reader;
    this.membership = membership;
    this.fate = fate;
    this.retention = new RetainedEntries(membership.options().keptEntries());
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage)
      throws IOException {
    super.initialize(server, group, storage);
    division = server.getDivision(group);
    notes.init(storage);
    TermIndex copied = membership.copied();
    if (notes.getLatestSnapshot() == null && copied != null && copied.getIndex() >= 0) {
      // So that this node votes for nobody who lacks what the copy has.
      note(copied);
      // The entry with the nodes may lie before the copy, and never come.
      ((RaftStorageImpl) storage)
          .writeRaftConfiguration(
              LogEntryProto.newBuilder()
                  .setTerm(copied.getTerm())
                  .setIndex(copied.getIndex())
                  .setConfigurationEntry(
                      RaftConfigurationProto.newBuilder()
                          .addAllPeers(ProtoUtils.toRaftPeerProtos(membership.begun().peers()))
                          .addAllListeners(
                              ProtoUtils.toRaftPeerProtos(membership.begun().listeners())))
                  .build());
    }
    SnapshotInfo latest = notes.getLatestSnapshot();
    if (latest != null) {
      setLastAppliedTermIndex(latest.getTermIndex());
      purgeIndex = latest.getIndex();
      hasNote = true;
    }
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return notes;
  }

  @Override
  public @Nullable SnapshotInfo getLatestSnapshot() {
    // Ratis asks several times for each request, and would list the folder while it is empty.
    return hasNote ? notes.getLatestSnapshot() : null;
  }

  /** Releases the files of a group that failed to start, which Ratis would keep locked. */
  void abandon() {
    failed = true;
    if (division != null) {
      division.close();
    }
  }

  /** What other nodes need of the log. */
  EntriesInUse inUse() {
    return inUse;
  }

  ByteBuffer emptyEntry(long claimedTerm, int paddingBytes) {
    return reader.emptyEntry(claimedTerm, paddingBytes);
  }

  /**
   * Retains no entry before the one that is being applied. A snapshot is refused in the middle of a
   * commit, so it is asked for until it has been taken.
   */
  void discardBefore(long index) {
    retention.discardUpTo(index - 1);
    Thread.startVirtualThread(() -> {
      for (int i = 0; i < DISCARD_ATTEMPTS && purgeIndex < index - 1 && !failed; i++) {
        LockSupport.parkNanos(DISCARD_PAUSE_NANOS);
        requestSnapshot();
      }
    });
  }

  AppliedTimes times() {
    return times;
  }

  /** Called for entries that hold nothing for the database. */
  @Override
  public void notifyTermIndexUpdated(long term, long index) {
    if (failed) {
      return; // Commits before it are missing here, and must not be taken for lost.
    }
    super.notifyTermIndexUpdated(term, index);
    notices.set(0);
    times.applied(index);
    if (callReader(() -> reader.begin(term))) {
      fate.follows();
    }
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    if (failed) {
      return refusal(); // What comes after something missing must not be applied.
    }
    LogEntryProto entry = transaction.getLogEntry();
    ByteBuffer data = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
    if (!callReader(() -> reader.accept(entry.getTerm(), entry.getIndex(), data))) {
      return refusal();
    }
    notices.set(0);
    times.applied(entry.getIndex());
    patience.applied(entry.getSerializedSize());
    bytesSinceNote += entry.getSerializedSize();
    updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
    if (retention.applied(entry.getIndex(), entry.getSerializedSize())) {
      Thread.startVirtualThread(this::requestSnapshot);
    }
    fate.follows();
    return CompletableFuture.completedFuture(Message.EMPTY);
  }

  /** The time for which the leader of this follower may still be silent. */
  long patienceMillis(RaftServer.Division follower) {
    return patience.remainingMillis(
        membership.options().electionMillis(),
        follower
            .getInfo()
            .getRoleInfoProto()
            .getFollowerInfo()
            .getLeaderInfo()
            .getLastRpcElapsedTimeMs());
  }

  /** Whether this replica waits for its leader for longer than Ratis's timers would. */
  boolean awaitsBusyLeader() {
    return patience.isExtended()
        && division instanceof RaftServer.Division own
        && own.getInfo().isFollower()
        && own.getInfo().getLeaderId() != null
        && patienceMillis(own) >= 0;
  }

  /**
   * Runs a call of the reader. If it fails, the replica is taken out of service and the result is
   * false. The exception must not reach Ratis, which would repeat the call forever in a group that
   * is closing, and so block the replica's recovery.
   */
  private boolean callReader(Runnable call) {
    try {
      call.run();
      return true;
    } catch (RuntimeException | Error e) {
      fail(e);
      return false;
    }
  }

  private void fail(Throwable cause) {
    failed = true;
    if (cause instanceof DatabaseException known) {
      fate.failed(known);
    } else {
      LOGGER.error("the database cannot follow the log", cause);
      fate.failed(new DatabaseException(SqlState.INTERNAL_ERROR, cause.toString(), cause));
    }
  }

  /** Without a trace: Ratis prints one for each entry that comes until the log is closed. */
  private static CompletableFuture<Message> refusal() {
    IOException refusal = new IOException("this node does not follow any more");
    refusal.setStackTrace(new StackTraceElement[0]);
    return CompletableFuture.failedFuture(refusal);
  }

  /** Ratis stores nothing after that, but would continue leading. */
  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
    IOException reason = new IOException(NodeServer.rootOf(cause).getMessage(), cause);
    fate.failed(DiskFailure.of("cannot write the log of the cluster", reason));
  }

  /** A read barrier: it completes when this node has applied all committed entries. */
  @Override
  public CompletableFuture<Message> query(Message request) {
    return failed ? refusal() : CompletableFuture.completedFuture(Message.EMPTY);
  }

  private void requestSnapshot() {
    RaftServer server = getServer().join();
    try {
      server.snapshotManagement(
          SnapshotManagementRequest.newCreate(
              ClientId.randomId(), server.getId(), getGroupId(), 0, SNAPSHOT_TIMEOUT_MILLIS, 1));
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("the log is purged with the next snapshot: {}", e.toString());
    }
  }

  /** Ratis purges the log up to the result, so that is before the entries that are retained. */
  @Override
  public long takeSnapshot() throws IOException {
    long noted = noteDurableEntries();
    long dispensable =
        getLastAppliedTermIndex() instanceof TermIndex last
            ? Math.min(noted, retention.lastDispensable(last.getIndex()))
            : purgeIndex;
    if (dispensable <= purgeIndex) {
      return RaftLog.INVALID_LOG_INDEX;
    }
    purgeIndex = dispensable;
    return dispensable;
  }

  private long noteDurableEntries() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    SnapshotInfo before = notes.getLatestSnapshot();
    long noted = before == null ? RaftLog.INVALID_LOG_INDEX : before.getIndex();
    if (failed || last == null || last.getIndex() < 0 || isNeeded(last)) {
      return noted;
    }
    TermIndex durable = syncUpTo(last, noted);
    if (durable == null) {
      return noted;
    }
    bytesSinceNote = 0;
    note(durable);
    return durable.getIndex();
  }

  /**
   * Syncs the database, and returns the last entry that it then has on disk; null if none is new.
   */
  private @Nullable TermIndex syncUpTo(TermIndex last, long noted) {
    AtomicReference<@Nullable TermIndex> durable = new AtomicReference<>();
    callReader(() -> {
      if (reader.keep()) {
        durable.set(last);
      } else if (reader.keepDecided(noted) instanceof SharedLog.EntryId earlier) {
        durable.set(TermIndex.valueOf(earlier.term(), earlier.index()));
      }
    });
    return durable.get();
  }

  /** A snapshot would let Ratis purge the entries up to it. */
  private boolean isNeeded(TermIndex last) {
    return inUse.first() <= last.getIndex() && bytesSinceNote < MAX_KEPT_BYTES;
  }

  private void note(TermIndex safe) throws IOException {
    File note = notes.getSnapshotFile(safe.getTerm(), safe.getIndex());
    PrivateFiles.createFolders(Objects.requireNonNull(note.toPath().toAbsolutePath().getParent()));
    Files.writeString(
        PrivateFiles.createFile(note.toPath()), "the database has everything up to this entry\n");
    MD5Hash digest = MD5FileUtil.computeAndSaveMd5ForFile(note);
    notes.updateLatestSnapshot(
        new SingleFileSnapshotInfo(
            new FileInfo(note.toPath(), digest), safe.getTerm(), safe.getIndex()));
    hasNote = true;
  }

  @Override
  public CompletableFuture<TermIndex> notifyInstallSnapshotFromLeader(
      RoleInfoProto role, TermIndex first) {
    long missing = first.getIndex() - 1;
    TermIndex last = getLastAppliedTermIndex();
    if (last != null && missing <= last.getIndex()) {
      return CompletableFuture.completedFuture(null); // Nothing is missing, nothing installed.
    }
    fate.tooFarBehind(first.getIndex());
    return new CompletableFuture<>();
  }

  /**
   * The leader says that it lacks entries for this node. If its log begins just where this one
   * ends, Ratis answers here that nothing is missing; but the leader cannot name the entry before
   * its first one, and says the same for ever in place of sending any.
   */
  void noticed(long firstIndex) {
    if (notices.incrementAndGet() == MOST_NOTICES) {
      fate.tooFarBehind(firstIndex);
    }
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto changed) {
    List<String> ids =
        Stream.concat(changed.getPeersList().stream(), changed.getListenersList().stream())
            .map(peer -> peer.getId().toStringUtf8())
            .toList();
    if (ids.contains(membership.options().nodeId())) {
      fate.admitted();
    }
    fate.groupChanged();
    String now = String.join(", ", ids);
    if (!now.equals(nodes)) {
      nodes = now;
      LOGGER.info("{} has the nodes {}", membership.site().group(), now);
    }
  }

  @Override
  public void notifyServerShutdown(RoleInfoProto role, boolean allLogs) {
    if (!allLogs) {
      fate.notListed();
    }
  }

  /** Called every few seconds while a node does not answer. */
  @Override
  public void notifyFollowerSlowness(RoleInfoProto role, RaftPeer silent) {
    long now = System.nanoTime();
    Long told = lastTold.get(silent.getId());
    if (membership.site().shard() == 0 && (told == null || now - told > SILENCE_NANOS)) {
      lastTold.put(silent.getId(), now);
      LOGGER.warn(
          "node {} ({}) does not answer; the cluster stays available while a majority answers",
          silent.getId(),
          silent.getAddress());
    }
  }

  @Override
  public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
    fate.groupChanged();
  }

  @Override
  public void notifyLeaderReady() {
    if (failed) {
      return;
    }
    long term;
    try {
      term = getServer().join().getDivision(getGroupId()).getInfo().getCurrentTerm();
    } catch (IOException e) {
      throw new IllegalStateException("the log of the cluster has gone", e);
    }
    if (callReader(() -> reader.lead(term))) {
      LOGGER.info("this node leads {} (term {})", membership.site().group(), term);
    }
  }

  @Override
  public void notifyNotLeader(Collection<TransactionContext> pending) {
    callReader(reader::follow);
    fate.groupChanged();
    LOGGER.info("this node does not lead {} any more", membership.site().group());
  }
}
