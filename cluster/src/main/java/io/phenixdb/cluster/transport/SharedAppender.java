package io.phenixdb.cluster.transport;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;

/**
 * Replicates one group's log to one follower. While that is up to date, Ratis's thread sleeps and
 * the {@link Replicator} sends for it. Ratis takes over again for a large request, after any reply
 * but a success, and when the shared stream ends.
 *
 * <p>The follower's next index moves only with a reply, so a request that is lost needs no undoing.
 */
final class SharedAppender extends GrpcLogAppender {
  /** A larger request would delay the heartbeats of other groups. */
  private static final int MAX_SHARED_BYTES = 256 << 10;

  /** Without a pause, Ratis's thread for a node that is down takes a core from the failover. */
  private static final long LOST_PAUSE_MILLIS = 50;

  private final Replicator replicator;
  private final AtomicLong callIds = new AtomicLong();
  private volatile @Nullable Attachment attachment;
  private volatile long attachableNanos = System.nanoTime();

  SharedAppender(
      RaftServer.Division server, LeaderState state, FollowerInfo follower, Replicator replicator) {
    super(server, state, follower);
    this.replicator = replicator;
  }

  /** Ratis's thread calls this between two requests, and stays here while it is attached. */
  @Override
  public long getWaitTimeMs() {
    if (isUpToDate()
        && replicator.streamTo(getFollower().getPeer()) instanceof AppendStream stream) {
      Attachment current = new Attachment();
      attachment = current;
      try {
        replicator.attach(current, stream);
        current.ended.await();
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
      } finally {
        current.end();
        attachment = null;
      }
    } else {
      if (hasLostFollower()) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(LOST_PAUSE_MILLIS));
      }
      repeatUnacknowledgedEntry();
    }
    return super.getWaitTimeMs();
  }

  /**
   * After a broken stream, Ratis sends only heartbeats until there is a new entry, and their
   * replies acknowledge nothing. A new leader takes no entry before its first is committed, so it
   * would wait forever.
   */
  private void repeatUnacknowledgedEntry() {
    FollowerInfo follower = getFollower();
    long last = follower.getNextIndex() - 1;
    if (!hasPendingDataRequests()
        && !hasAppendEntries()
        && follower.getMatchIndex() < last
        && getRaftLog().getLastCommittedIndex() < last) {
      follower.setNextIndex(last);
    }
  }

  private boolean hasLostFollower() {
    return getFollower().getLastRpcResponseTime().elapsedTimeMs() > LOST_PAUSE_MILLIS
        && replicator.isUnreachable(getFollower().getPeer());
  }

  private boolean isUpToDate() {
    FollowerInfo follower = getFollower();
    return isRunning()
        && System.nanoTime() - attachableNanos >= 0
        && follower.getMatchIndex() + 1 == follower.getNextIndex()
        && !hasAppendEntries()
        && !hasPendingDataRequests()
        && !getLeaderState().isFollowerBootstrapping(follower)
        && follower.getLastRpcResponseTime().elapsedTimeMs() < electionMillis();
  }

  private int electionMillis() {
    return getServer().properties().minRpcTimeoutMs();
  }

  /** Ratis would send a heartbeat that is due instead of entries. The replicator times its own. */
  @Override
  public long getHeartbeatWaitTimeMs() {
    return attachment == null ? super.getHeartbeatWaitTimeMs() : electionMillis();
  }

  /**
   * Linearizable reads compare call ids, so both ways to the follower take them from one counter.
   */
  @Override
  public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(
      long unusedCallId, boolean heartbeat) throws RaftLogIOException {
    return super.newAppendEntriesRequest(callIds.getAndIncrement(), heartbeat);
  }

  @Override
  public long getCallId() {
    return callIds.get();
  }

  @Override
  public void notifyLogAppender() {
    if (attachment instanceof Attachment current && current.hasEntries()) {
      replicator.wake();
    }
    super.notifyLogAppender();
  }

  @Override
  public void triggerHeartbeat() {
    super.triggerHeartbeat();
    if (attachment instanceof Attachment current) {
      current.owesHeartbeat = true;
      replicator.wake();
    }
  }

  /** One period on a shared stream. Only the replicator's thread sends and takes replies. */
  final class Attachment {
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean awaitsEntries;
    private volatile boolean owesHeartbeat = true;

    boolean hasEnded() {
      return ended.getCount() == 0;
    }

    /** Gives the follower back to Ratis's thread. */
    void end() {
      ended.countDown();
    }

    /** Has Ratis ask the follower itself, and deal with the answer. */
    void fail() {
      attachableNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(electionMillis());
      triggerHeartbeat();
      end();
    }

    private boolean hasEntries() {
      return !awaitsEntries && hasAppendEntries();
    }

    /**
     * The next request with entries, or a heartbeat that Ratis has asked for; null if none is due.
     */
    @Nullable AppendEntriesRequestProto nextRequest() {
      if (hasEntries()) {
        return request(false);
      }
      return owesHeartbeat ? heartbeat() : null;
    }

    /** Null if the attachment ends instead. */
    @Nullable AppendEntriesRequestProto heartbeat() {
      return request(true);
    }

    private @Nullable AppendEntriesRequestProto request(boolean heartbeat) {
      AppendEntriesRequestProto request;
      try {
        owesHeartbeat = false;
        resetHeartbeatTrigger();
        request = newAppendEntriesRequest(0, heartbeat);
      } catch (RaftLogIOException e) {
        fail();
        return null;
      }
      // After a step-down, the entries may be those of a later leader.
      if (request == null || !isRunning() || request.getSerializedSize() > MAX_SHARED_BYTES) {
        end();
        return null;
      }
      awaitsEntries |= request.getEntriesCount() > 0;
      getFollower().updateLastRpcSendTime(heartbeat);
      return request;
    }

    /** Takes the reply to a request, which is null if the follower refused it. */
    void accept(@Nullable AppendEntriesReplyProto reply, Timestamp sent) {
      if (reply == null || reply.getResult() != AppendEntriesReplyProto.AppendResult.SUCCESS) {
        fail();
        return;
      }
      FollowerInfo follower = getFollower();
      follower.updateLastRespondedAppendEntriesSendTime(sent);
      follower.updateLastRpcResponseTime();
      getLeaderState().onFollowerCommitIndex(follower, reply.getFollowerCommit());
      if (!reply.getIsHearbeat()) {
        follower.updateMatchIndex(reply.getMatchIndex());
        follower.updateNextIndex(reply.getMatchIndex() + 1);
        awaitsEntries = false;
        getLeaderState().onFollowerSuccessAppendEntries(follower);
      }
      getLeaderState().onAppendEntriesReply(SharedAppender.this, reply);
    }
  }
}
