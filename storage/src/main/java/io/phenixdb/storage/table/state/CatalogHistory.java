package io.phenixdb.storage.table.state;

import io.phenixdb.storage.catalog.CatalogVersion;
import java.util.Map;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The catalogs that live snapshots may see, by the timestamps of their commits. Thread-safe. */
final class CatalogHistory {
  private final ConcurrentNavigableMap<Long, CatalogVersion> versions =
      new ConcurrentSkipListMap<>();

  /** Adds a catalog, and forgets those that no snapshot from {@code oldestSnapshot} on sees. */
  void add(long timestamp, CatalogVersion catalog, long oldestSnapshot) {
    versions.put(timestamp, catalog);
    if (versions.floorKey(oldestSnapshot) instanceof Long needed) {
      versions.headMap(needed).clear();
    }
  }

  @Nullable CatalogVersion at(long timestamp) {
    return versions.floorEntry(timestamp) instanceof Map.Entry<Long, CatalogVersion> entry
        ? entry.getValue()
        : null;
  }
}
