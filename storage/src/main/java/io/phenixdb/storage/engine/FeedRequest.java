package io.phenixdb.storage.engine;

import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * A request to read the change feed.
 *
 * @param sinceMillis commits before this moment are left out, in milliseconds since 1970
 * @param afterIndex so are this commit and those before it; 0 for none
 * @param kept whether that commit was kept in the database, so that other nodes find it, too
 * @param enough called after each delivered commit; returns whether to stop
 */
public record FeedRequest(
    Set<Long> tableIds, long sinceMillis, long afterIndex, boolean kept, BooleanSupplier enough) {
  /** A request for one table. */
  public FeedRequest(
      long tableId, long sinceMillis, long afterIndex, boolean kept, BooleanSupplier enough) {
    this(Set.of(tableId), sinceMillis, afterIndex, kept, enough);
  }
}
