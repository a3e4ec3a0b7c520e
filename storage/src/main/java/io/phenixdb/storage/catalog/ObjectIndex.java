package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of one kind by id, by name, and by the objects that they refer to. Lookups and
 * updates are logarithmic. Immutable.
 *
 * @param <K> the name, unique among the definitions
 */
record ObjectIndex<K extends Comparable<K>, T>(
    Keys<K, T> keys,
    PersistentMap<Long, T> byId,
    PersistentMap<K, T> byName,
    Map<Link.Kind, PersistentMap<Long, PersistentMap<K, T>>> byLink) {
  /** How a definition gives its keys. */
  record Keys<K, T>(Function<T, Long> id, Function<T, K> name, Function<T, Set<Link>> links) {}

  ObjectIndex(Function<T, Long> id, Function<T, K> name, Function<T, Set<Link>> links) {
    this(
        new Keys<>(id, name, links),
        PersistentMap.empty(),
        PersistentMap.empty(),
        new EnumMap<>(Link.Kind.class));
  }

  @Nullable T get(long id) {
    return byId.get(id);
  }

  @Nullable T get(K name) {
    return byName.get(name);
  }

  @Nullable Long idOf(K name) {
    T object = get(name);
    return object == null ? null : keys.id.apply(object);
  }

  /** All definitions in the order of their names. */
  List<T> values() {
    return byName.valueList();
  }

  /** The definitions that refer to an object, in the order of their names. */
  List<T> linked(Link.Kind kind, long target) {
    var targets = byLink.get(kind);
    PersistentMap<K, T> group = targets == null ? null : targets.get(target);
    return group == null ? List.of() : group.valueList();
  }

  List<T> ofTable(long tableId) {
    return linked(Link.Kind.TABLE, tableId);
  }

  /** Whether any definition has a link of a kind. */
  boolean has(Link.Kind kind) {
    return byLink.containsKey(kind);
  }

  long maxId() {
    return byId.isEmpty() ? 0 : byId.lastKey();
  }

  List<PersistentMap.Change<Long, T>> changesSince(ObjectIndex<K, T> earlier) {
    return byId.changesSince(earlier.byId);
  }

  /** With a definition in the place of those that have its id or its name. */
  ObjectIndex<K, T> with(T object) {
    ObjectIndex<K, T> rest = without(byId.get(keys.id.apply(object)));
    return rest.without(rest.byName.get(keys.name.apply(object))).update(object, object);
  }

  ObjectIndex<K, T> withAll(List<T> objects) {
    ObjectIndex<K, T> all = this;
    for (T object : objects) {
      all = all.with(object);
    }
    return all;
  }

  ObjectIndex<K, T> without(@Nullable T object) {
    return object == null ? this : update(object, null);
  }

  /** Without the definitions that belong to a table. */
  ObjectIndex<K, T> withoutTable(long tableId) {
    ObjectIndex<K, T> rest = this;
    for (T object : ofTable(tableId)) {
      rest = rest.without(object);
    }
    return rest;
  }

  /** Sets or removes the value under all keys of an object. */
  private ObjectIndex<K, T> update(T object, @Nullable T value) {
    K name = keys.name.apply(object);
    var links = new EnumMap<>(byLink);
    for (Link link : keys.links.apply(object)) {
      var targets = links.getOrDefault(link.kind(), PersistentMap.empty());
      var group = targets.getOrDefault(link.target(), PersistentMap.empty()).with(name, value);
      links.put(link.kind(), targets.with(link.target(), group.isEmpty() ? null : group));
    }
    links.values().removeIf(Map::isEmpty);
    return new ObjectIndex<>(
        keys, byId.with(keys.id.apply(object), value), byName.with(name, value), links);
  }
}
