package io.phenixdb.executor.operator;

import io.phenixdb.storage.engine.read.RowIdSet;
import org.jspecify.annotations.Nullable;

/**
 * What a top-N wants of one of its sources.
 *
 * @param candidates the only rows that a search need return, all of which pass its filter; or null
 */
public record RowGoal(long rows, @Nullable RowIdSet candidates) {
  /** Outside of a top-N. */
  static final RowGoal ALL = new RowGoal(Long.MAX_VALUE, null);
}
