package io.phenixdb.storage.table.state;

import io.phenixdb.storage.engine.spi.DerivedIndex;
import io.phenixdb.storage.table.StoredIndex;
import java.util.List;
import java.util.Map;

/**
 * Indexes that were built for a commit before it was logged.
 *
 * @param timestamp of the commit
 * @param ofTables all key indexes of a table, by its id
 * @param derived vector indexes and graphs, by the ids of their definitions
 */
record PreparedIndexes(
    long timestamp, Map<Long, List<StoredIndex>> ofTables, Map<Long, DerivedIndex> derived) {
  static final PreparedIndexes NONE = new PreparedIndexes(-1, Map.of(), Map.of());

  /** Discards what was built for a commit that the log has refused. */
  void discard() {
    derived.values().forEach(DerivedIndex::close);
  }
}
