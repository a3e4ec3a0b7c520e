package io.phenixdb.executor.system.directory;

import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The OIDs of {@link NamedObject}s, in both directions. Of two objects with one hash, the second is
 * hashed again. The result depends on the set of objects alone, so all nodes agree on it.
 * Immutable.
 *
 * @param collisions the entries of {@code byHash} with two objects of one system table
 */
record NamedOids(
    PersistentMap<Long, List<NamedObject>> byHash,
    PersistentMap<Long, List<NamedObject>> collisions) {
  static final NamedOids EMPTY = new NamedOids(PersistentMap.empty(), PersistentMap.empty());

  private static final Comparator<NamedObject> ORDER =
      Comparator.comparingLong(NamedObject::ownerId)
          .thenComparing(NamedObject::name)
          .thenComparing(NamedObject::kind);

  /** With or without an object. */
  NamedOids with(NamedObject object, boolean present) {
    long hash = object.hash(0);
    List<NamedObject> group = new ArrayList<>(byHash.getOrDefault(hash, List.of()));
    group.remove(object);
    if (present) {
      group.add(object);
      group.sort(ORDER);
    }
    boolean collides =
        group.stream().map(each -> each.kind().table).distinct().count() < group.size();
    return new NamedOids(
        byHash.with(hash, group.isEmpty() ? null : group),
        collisions.with(hash, collides ? group : null));
  }

  long oid(NamedObject object) {
    int attempt = 0;
    for (NamedObject other : collisions.getOrDefault(object.hash(0), List.of())) {
      if (other.kind().table.equals(object.kind().table) && ORDER.compare(other, object) < 0) {
        do {
          attempt++;
        } while (byHash.containsKey(object.hash(attempt)));
      }
    }
    return object.hash(attempt);
  }

  Stream<NamedObject> find(long oid) {
    List<NamedObject> group = byHash.get(oid);
    return (group != null ? group.stream() : collisions.values().stream().flatMap(List::stream))
        .filter(each -> oid(each) == oid);
  }
}
