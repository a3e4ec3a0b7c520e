package io.phenixdb.cluster;

import io.phenixdb.storage.engine.SharedLog;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * Deletes the entries so far from the Raft log of every node. It runs on the leader.
 *
 * <ol>
 *   <li>Append empty entries until the open file has ended, because Ratis deletes only closed ones.
 *   <li>Wait until all nodes have stored them. A node that lacks a deleted entry would have to copy
 *       the database.
 *   <li>Append an entry with {@link SharedLog#DISCARDING_TERM}. Each node that applies it takes a
 *       snapshot, and retains no entry before it.
 * </ol>
 *
 * @param check throws when the caller is cancelled
 */
record LogErasure(LogClient log, RaftStateMachine machine, Runnable check) {
  private static final int PADDING_BYTES = NodeServer.MAX_ENTRY_BYTES / 2;
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private interface Condition {
    boolean holds() throws IOException;
  }

  /** False if this node does not lead, another one is away, or the entries are still needed. */
  boolean run() throws IOException {
    RaftServer.Division division = log.division();
    long last = division.getRaftLog().getNextIndex() - 1;
    if (!division.getInfo().isLeader()
        || !NodeProgress.of(division, machine.times()).stream()
            .allMatch(SharedLog.Progress::isStreaming)) {
      return false;
    }
    for (long bytes = 0; bytes <= NodeServer.FILE.getSize(); bytes += PADDING_BYTES) {
      if (!append(0, PADDING_BYTES)) {
        return false;
      }
    }
    long padded = division.getRaftLog().getLastCommittedIndex();
    return await(() -> areStored(division, padded))
        && append(SharedLog.DISCARDING_TERM, 0)
        && await(() -> division.getRaftLog().getStartIndex() > last);
  }

  private boolean areStored(RaftServer.Division division, long index) throws IOException {
    return NodeProgress.of(division, machine.times()).stream()
        .allMatch(node -> node.storedIndex() >= index);
  }

  private boolean append(long claimedTerm, int paddingBytes) throws IOException {
    var refusal =
        log.write(
            Message.valueOf(ByteString.copyFrom(machine.emptyEntry(claimedTerm, paddingBytes))));
    return await(refusal::isDone) && refusal.join() == null;
  }

  private boolean await(Condition condition) throws IOException {
    long deadline = System.nanoTime() + PATIENCE_NANOS;
    while (!condition.holds()) {
      if (System.nanoTime() - deadline >= 0) {
        return false;
      }
      check.run();
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }
}
