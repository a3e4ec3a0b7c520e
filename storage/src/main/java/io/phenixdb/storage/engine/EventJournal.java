package io.phenixdb.storage.engine;

import io.phenixdb.storage.column.batch.Batch;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The optional journals of a database: the audit trail, the change feed and the access log.
 * Thread-safe.
 */
public interface EventJournal {

  /** Whether there is a change feed. */
  boolean feeding();

  /**
   * Appends to the audit trail, if there is one. Definitions get there by themselves.
   *
   * @param kind of event, in upper case: {@code SETTING}
   * @param actor who did it
   */
  void audit(String kind, String actor, String detail);

  /** The audit trail, oldest first; definitions committed before the call are in it. */
  List<AuditEvent> auditTrail();

  /** The audit trail as the other databases of the server write to it; null if there is none. */
  @Nullable ServerAudit serverAudit();

  /**
   * Gives every commit that changed a table to the consumer, oldest first; those before the call
   * are in it.
   *
   * @param sinceMillis commits before this moment are left out, in milliseconds since 1970
   * @throws io.phenixdb.storage.error.DatabaseException 55000 when there is no change feed
   */
  default void changes(long tableId, long sinceMillis, ChangeConsumer consumer) {
    changes(new FeedRequest(tableId, sinceMillis, 0, false, () -> false), consumer);
  }

  /**
   * Gives some commits of some tables to the consumer, with one call for each changed table.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 55000 also when the commit to resume after
   *     is not in the feed: changes could be missing
   */
  void changes(FeedRequest request, ChangeConsumer consumer);

  /** The part of the change feed that logical replication reads; null if there is no feed. */
  @Nullable PublicationFeed publications();

  /** A number that is another one once a commit has changed a table. */
  long lastChange(long tableId);

  /** Waits for at most some time until {@link #lastChange} is not what it was; false when it is. */
  boolean awaitChange(long tableId, long seen, long nanos);

  /** Gives what was read to the consumer, oldest first; nothing when it is not recorded. */
  void accesses(Consumer<AccessEvent> consumer);

  /** Access events that were lost since the opening because too many came at once. */
  long droppedAccesses();

  /**
   * An entry of the audit trail.
   *
   * @param number from 1 on, without gaps
   * @param hash SHA-256 of the entry in hexadecimal; the next entry contains it
   * @param database where it happened; empty for the main database
   */
  record AuditEvent(
      long number,
      long atMillis,
      String kind,
      String actor,
      String detail,
      String hash,
      String database) {}

  /** Receives commits in order. */
  @FunctionalInterface
  interface ChangeConsumer {
    /**
     * A commit.
     *
     * @param logIndex grows with each commit; with shards it is the timestamp
     * @param timestamp milliseconds since 1970 shifted left by 20 bits, plus a counter
     */
    void commit(long logIndex, long timestamp, TableChanges changes);
  }

  /**
   * Rows that a commit removed from a table, as they were, and those that it added. The lists are
   * unmodifiable. Those of a large commit read a batch on each access, and must not be copied.
   */
  record TableChanges(long tableId, List<ChangedRows> removed, List<ChangedRows> added) {}

  /**
   * Rows.
   *
   * @param columnIds ids of the columns of {@code rows}, not to be changed
   */
  record ChangedRows(int[] columnIds, Batch rows) {}
}
