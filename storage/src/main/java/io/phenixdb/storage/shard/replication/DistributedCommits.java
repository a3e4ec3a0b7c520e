package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.log.LogRecordType;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.table.state.QuorumWait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The part that one replica's Raft log plays in commits and snapshots across shards. Thread-safe.
 */
public final class DistributedCommits {
  private static final String FILE = "distributed-commits";

  private final ReplicatedLog log;
  private final CommitLedger ledger = new CommitLedger();
  private final ApplyQueue queue = new ApplyQueue();
  private final Map<Long, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();

  private volatile Runnable onElection = () -> {};
  private volatile boolean stalled;

  DistributedCommits(ReplicatedLog log) {
    this.log = log;
  }

  /** The error of a commit that a participant has not logged. */
  public static DatabaseException aborted() {
    return new DatabaseException(
        SqlState.SERIALIZATION_FAILURE,
        "nothing was committed, because a shard failed during the commit; run the transaction again");
  }

  /** What the log has said so far. */
  public CommitLedger ledger() {
    return ledger;
  }

  ApplyQueue queue() {
    return queue;
  }

  /** The term in which this replica accepts transactions, or 0. */
  public long leadingTerm() {
    return log.leadingTerm();
  }

  /**
   * Whether this replica is the Raft leader. It accepts transactions once earlier intents are
   * decided.
   */
  public boolean isElected() {
    return log.isElected();
  }

  /** Says whether a commit has long been in doubt, because another participant is unavailable. */
  public void setStalled(boolean value) {
    stalled = value;
  }

  /** What {@link #setStalled} has said. */
  public boolean isStalled() {
    return stalled;
  }

  /** Whether this replica applies something now, or has done so within the limit of a wait. */
  public boolean isApplying() {
    return queue.hasAppliedWithin(QuorumWait.LIMIT_MILLIS);
  }

  /** Names an action that runs whenever this replica is elected. It must not wait. */
  public void onElection(Runnable action) {
    onElection = action;
  }

  void elected() {
    onElection.run();
  }

  /**
   * Completes a future when a quorum has an intent and the part behind it. The caller fails it
   * otherwise.
   */
  public void completeWhenLogged(Intent intent, CompletableFuture<Void> logged) {
    awaited.put(intent.id(), logged);
    var unused = logged.whenComplete((_, _) -> awaited.remove(intent.id()));
  }

  /**
   * Logs a decision. A commit takes effect here at once. An abort waits for the log, because a
   * deposed leader may have asked about an intent that the others have committed and forgotten.
   */
  public CompletableFuture<?> decide(Intent intent, boolean committed) {
    byte[] outcome = {(byte) (committed ? 1 : 0)};
    CompletableFuture<?> logged =
        log.control(
            new LogRecord(LogRecordType.DECISION, intent.id(), intent.timestamp(), 0, outcome),
            !committed);
    if (committed) {
      queue.decide(intent.timestamp(), true, false);
    }
    return logged;
  }

  /**
   * Logs that later leaders must commit above a timestamp.
   *
   * @param isUrgent false if it may wait briefly for an entry with commits
   */
  public CompletableFuture<?> raiseCeiling(long timestamp, boolean isUrgent) {
    return log.control(
        new LogRecord(LogRecordType.CEILING, 0, timestamp, 0, new byte[0]), isUrgent);
  }

  /** Completes if this replica still leads, when all its earlier proposals have come back. */
  public CompletableFuture<?> barrier() {
    return raiseCeiling(0, true);
  }

  /**
   * Waits until the intents that the log has so far are decided; 55000 if that makes no progress.
   */
  public void awaitDecided() {
    QuorumWait.await(
        queue.passed(),
        () -> log.makesProgress() || isApplying(),
        "the decision on a commit across shards");
  }

  /** Stops leading and applying, so that nothing waits for a decision while the engine closes. */
  public void abandon() {
    log.follow();
    queue.close();
  }

  /** An intent and its part were read from the log. */
  void logged(Intent intent) {
    ledger.add(intent);
    if (awaited.get(intent.id()) instanceof CompletableFuture<Void> logged) {
      logged.complete(null);
    }
  }

  /** Takes a DECISION or CEILING record from the log. */
  void accept(LogRecord control) {
    if (control.type() == LogRecordType.CEILING) {
      ledger.raiseCeiling(control.commitTimestamp());
      return;
    }
    boolean committed =
        new ByteReader(control.payload(), "a DECISION record of the log").getByte() != 0;
    ledger.decide(control.commitTimestamp(), committed);
    queue.decide(control.commitTimestamp(), committed, true);
  }

  /** Reads the ledger of a replica, if it has one. */
  void load(Path directory, long logId) {
    Path file = directory.resolve(FILE);
    try {
      if (Files.exists(file)) {
        ledger.load(Files.readAllBytes(file), logId, file);
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot read " + file, e);
    }
  }

  /** Writes the ledger into a folder. A database without shards gets no file. */
  void save(Path folder, long logId) {
    try {
      if (ledger.ceiling() > 0) {
        DurableFiles.replace(new LocalDisk(), folder.resolve(FILE), ledger.encode(logId));
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + folder.resolve(FILE), e);
    }
  }
}
