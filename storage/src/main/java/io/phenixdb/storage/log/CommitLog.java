package io.phenixdb.storage.log;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * An ordered, durable sequence of records. Thread-safe.
 *
 * <p>Batches are written in the order of the calls of {@link #append} and become durable in that
 * order. Their futures complete soon after, in that order if they share a sync. A caller that needs
 * a total order checks the oldest first. Callbacks of a future run on the thread that wrote the
 * log, and should be brief. Roles and epochs are here for logs that several machines share: a local
 * log is always the leader.
 */
public interface CommitLog extends AutoCloseable {

  /** Whether records can be read again; when not, {@link #append} ignores payloads. */
  boolean keepsRecords();

  /**
   * Appends records next to each other.
   *
   * @return completes with the position of the last one as soon as the durability setting allows to
   *     acknowledge it; fails with 58030 when the log cannot be trusted any more, 53100 when the
   *     disk is full (nothing was written; later appends may succeed)
   */
  CompletableFuture<LogPosition> append(List<LogRecord> batch);

  /**
   * Appends like {@link #append}, with the request of a single commit. The write may be deferred
   * until {@link #await} is called with the future, or until another append.
   *
   * @param durability when the future completes: stronger or weaker than the log's own setting
   */
  default CompletableFuture<LogPosition> enqueue(List<LogRecord> batch, Durability durability) {
    return append(batch);
  }

  /**
   * Enqueues the records of one commit that is too large for the memory: each is made when it is
   * about to be written. If that fails, the log may hold parts of it without their COMMIT, which
   * count for nothing.
   */
  default CompletableFuture<LogPosition> enqueueLarge(
      Iterator<LogRecord> commit, Durability durability) {
    List<LogRecord> all = new ArrayList<>();
    commit.forEachRemaining(all::add);
    return enqueue(all, durability);
  }

  /**
   * Writes and syncs what was enqueued, unless another thread is about to: then it returns at once,
   * and the futures complete later.
   *
   * @param durability what was asked of {@link #enqueue}
   */
  default void advance(Durability durability) {}

  /**
   * Allocates disk space for the records that are enqueued next, so that a full disk cannot refuse
   * them. No other thread may enqueue in between.
   *
   * @throws DatabaseException 53100 if there is none; nothing was written then
   */
  default void reserve(Iterator<LogRecord> records) {}

  /** Has what was enqueued written and synced, by another thread if the log has one. */
  default void handOver() {
    advance(Durability.ON);
  }

  /**
   * Waits until an append is complete, well or not; the calling thread may write and sync the log
   * meanwhile, for itself and for others.
   *
   * @param durability what was asked of {@link #enqueue}
   */
  default void await(CompletableFuture<LogPosition> appended, Durability durability) {
    appended.handle((position, error) -> 0).join();
  }

  /**
   * Reads every record after a position in order; called before the first append.
   *
   * @throws io.phenixdb.storage.error.DatabaseException XX001, naming file and offset, when a
   *     record that was once durable is missing or damaged
   */
  void readAfter(LogPosition position, LogConsumer consumer);

  /** Releases the files that hold no record after the position. */
  void truncateBefore(LogPosition position);

  /** Ends the file that is being written, so that it can be released like the ones before. */
  default void endFile() {}

  /** The last position that is known to survive a power failure. */
  LogPosition durable();

  /** The last position that was written. */
  LogPosition last();

  /** Makes everything written so far durable. */
  void sync();

  /** Whether several machines append to it, one after the other, and all apply what is in it. */
  default boolean isShared() {
    return false;
  }

  /** Whether every node that reads the log is known to speak a revision of the protocol. */
  default boolean isReadWith(int revision) {
    return true;
  }

  /** Nothing comes from other machines any more, or goes to them. */
  default void stopSharing() {}

  /**
   * Whether what was appended here will be applied, however long that takes. A leader that loses
   * its quorum steps down, so only its role and the other shards of a commit can stop that.
   */
  default boolean makesProgress() {
    return isLeading();
  }

  /** Whether {@link #notLeading} would return null. It builds no error. */
  default boolean isLeading() {
    return notLeading() == null;
  }

  /** The reason why appends are currently refused, or null. */
  default @Nullable DatabaseException notLeading() {
    return null;
  }

  /** The part that this process plays. */
  Role role();

  /** Calls the listener at each change of the role; a local log never does. */
  void onRoleChange(RoleListener listener);

  /** What it has done since opening. */
  Counters counters();

  @Override
  void close();

  /** The role of the node, which decides whether it may write. */
  enum Role {
    LEADER,
    FOLLOWER
  }

  /** Is told of a new role and its epoch. */
  @FunctionalInterface
  interface RoleListener {
    void changed(Role role, long epoch);
  }

  /** Receives records in order. */
  @FunctionalInterface
  interface LogConsumer {
    void accept(LogPosition position, LogRecord logRecord);
  }

  /** Sums since opening. */
  record Counters(long bytesWritten, long syncs, boolean failed) {}
}
