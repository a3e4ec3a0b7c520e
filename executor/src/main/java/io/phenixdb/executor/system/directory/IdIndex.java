package io.phenixdb.executor.system.directory;

import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.stream.Stream;

/** A sorted multimap from keys to object ids, whose versions share structure. Immutable. */
record IdIndex(PersistentMap<String, PersistentMap<Long, Long>> groups) {
  static final IdIndex EMPTY = new IdIndex(PersistentMap.empty());

  /** With or without one pair. */
  IdIndex with(String key, long id, boolean present) {
    PersistentMap<Long, Long> group = groups.getOrDefault(key, PersistentMap.empty());
    if (group.containsKey(id) == present) {
      return this;
    }
    group = present ? group.with(id, id) : group.without(id);
    return new IdIndex(groups.with(key, group.isEmpty() ? null : group));
  }

  Stream<Long> get(String key) {
    return groups.getOrDefault(key, PersistentMap.empty()).values().stream();
  }

  Stream<Long> select(ScanKeys.Names keys) {
    return keys.select(groups::tailMap, key -> key)
        .flatMap(entry -> entry.getValue().values().stream());
  }
}
