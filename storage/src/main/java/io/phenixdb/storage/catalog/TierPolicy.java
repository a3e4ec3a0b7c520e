package io.phenixdb.storage.catalog;

import org.jspecify.annotations.Nullable;

/**
 * A rule by which rows of a table move to another tier, again and again.
 *
 * @param name unique for its table
 * @param target where rows go that are nearer
 * @param afterMonths months part of the time after which they go
 * @param afterMicros microseconds part of it
 * @param ofNoAccess whether that time is counted from when a row was last read, rather than written
 * @param condition canonical text over the table's columns that chooses rows, or null for all
 */
public record TierPolicy(
    long tableId,
    String name,
    TierPlace target,
    long afterMonths,
    long afterMicros,
    boolean ofNoAccess,
    @Nullable String condition) {

  /** The policy with another condition. */
  public TierPolicy withCondition(@Nullable String other) {
    return new TierPolicy(tableId, name, target, afterMonths, afterMicros, ofNoAccess, other);
  }

  /** The same policy for another table. */
  public TierPolicy ofTable(long id) {
    return new TierPolicy(id, name, target, afterMonths, afterMicros, ofNoAccess, condition);
  }
}
