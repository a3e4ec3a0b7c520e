package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.ReplicationSlot;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of published tables in the change feed of a database without shards. Positions are
 * commit timestamps, which all nodes of a cluster share. Thread-safe.
 */
public interface PublicationFeed {
  /** The changes of a commit to one table. */
  record Table(PublishedTable definition, EventJournal.TableChanges changes) {}

  /**
   * A commit that has changed published tables.
   *
   * @param previous the timestamp of the database's commit before it
   */
  record Commit(long logIndex, long timestamp, long previous, List<Table> tables) {}

  /**
   * Consecutive commits.
   *
   * @param end the position up to which no commit is missing
   * @param more whether the feed may have later commits already
   */
  record Portion(List<Commit> commits, long end, boolean more) {}

  /** Identifies the database or its cluster. A restored backup and a branch have another origin. */
  String origin();

  /** The timestamp of the newest commit. */
  long newest();

  /** The least position from which no commit is missing. All commits so far are then durable. */
  long oldest();

  /** Whether it has all commits that a slot needs. */
  default boolean serves(ReplicationSlot slot) {
    return slot.origin().equals(origin()) && slot.position() >= oldest();
  }

  /** How much the feed can grow until retention by size removes the commits after a position. */
  long safeBytes(long position);

  /** The next durable commits after a position, or null if some of them are missing. */
  @Nullable Portion after(long position);
}
