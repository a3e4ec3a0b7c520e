package io.phenixdb.storage.state;

import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.effects.CommitEffects;
import io.phenixdb.storage.effects.TableEffects;
import io.phenixdb.storage.indexing.DerivedIndex;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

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

  /** Builds what a commit that changes the catalog needs of the rows that are there. */
  static PreparedIndexes build(
      DatabaseState state,
      CommitEffects effects,
      CatalogVersion before,
      CatalogVersion after,
      boolean following,
      IndexingCount count) {
    Map<Long, List<StoredIndex>> ofTables = new HashMap<>();
    for (TableDefinition table : after.storedTables()) {
      TableStore store = state.table(table.id());
      if (store != null && DatabaseState.isChanged(table, before, after)) {
        ofTables.put(
            table.id(),
            store.keys().needed(table, after.indexesOf(table.id()), count::expect, count::read));
      }
    }
    // Those over rows of the commit itself are built with them, when it is applied.
    Set<Long> written =
        effects.tables().stream().map(TableEffects::tableId).collect(Collectors.toSet());
    return new PreparedIndexes(
        effects.commitTimestamp(),
        ofTables,
        following
            ? state.followers().buildMissing(after, state.published().timestamp(), written, count)
            : Map.of());
  }

  /** Gives up what was built for a commit that the log has refused. */
  void discard() {
    derived.values().forEach(DerivedIndex::close);
  }
}
