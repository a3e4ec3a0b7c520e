package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.VectorCells;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The decoded cells of the tables that are distributed by similarity. Thread-safe. */
final class CellIndexes {
  private final Map<Long, Decoded> latest = new ConcurrentHashMap<>();

  private record Decoded(VectorCells cells, ShardMap map, CellIndex index) {}

  /** The cells of a distribution, or null if it has none. */
  @Nullable CellIndex of(Distribution distribution, ShardMap map) {
    VectorCells cells = distribution.cells();
    if (cells == null) {
      return null;
    }
    Decoded known = latest.get(distribution.tableId());
    if (known == null || !known.map().equals(map) || !known.cells().equals(cells)) {
      known = new Decoded(cells, map, new CellIndex(cells, map.owners()));
      latest.put(distribution.tableId(), known);
    }
    return known.index();
  }

  /** Releases the cells of the tables that a catalog no longer has. */
  void retain(Catalog catalog) {
    latest.keySet().removeIf(tableId -> catalog.table(tableId) == null);
  }
}
