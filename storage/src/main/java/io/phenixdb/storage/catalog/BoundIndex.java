package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of one level in the order of their bounds, without the default partition.
 * Immutable.
 *
 * @param byValue by each value of a list, by the start of a range, or by modulus and remainder
 * @param runStarts the ranges that do not begin where the previous one ends
 * @param unordered the partitions without {@link BoundKey}s, by the ids of their views
 */
record BoundIndex(
    PersistentMap<BoundKey, Partition> byValue,
    PersistentMap<BoundKey, Partition> runStarts,
    PersistentMap<Long, Partition> unordered) {
  static final BoundIndex EMPTY =
      new BoundIndex(PersistentMap.empty(), PersistentMap.empty(), PersistentMap.empty());

  /** With or without a partition. */
  BoundIndex with(Partition partition, boolean present) {
    if (partition.isDefault()) {
      return this;
    }
    Partition value = present ? partition : null;
    List<BoundKey> keys = keys(partition, partition.values());
    if (keys.isEmpty()) {
      return new BoundIndex(byValue, runStarts, unordered.with(partition.viewId(), value));
    }
    PersistentMap<BoundKey, Partition> values = byValue;
    for (BoundKey key : keys) {
      values = values.with(key, value);
    }
    PersistentMap<BoundKey, Partition> starts = runStarts.without(keys.getFirst());
    if (!partition.to().isEmpty()) {
      for (var next : values.tailMap(keys.getFirst()).entrySet().stream().limit(2).toList()) {
        boolean follows =
            last(values.headMap(next.getKey())) instanceof Partition previous
                && previous.to().equals(next.getValue().values());
        starts = starts.with(next.getKey(), follows ? null : next.getValue());
      }
    }
    return new BoundIndex(values, starts, unordered);
  }

  /** The keys of some values of a bound; empty if one has none. Only a list has several. */
  private static List<BoundKey> keys(Partition partition, List<String> values) {
    List<BoundKey> keys =
        values.stream().flatMap(sql -> Stream.ofNullable(BoundKey.of(sql))).toList();
    if (keys.size() < values.size()) {
      return List.of();
    }
    boolean list = partition.to().isEmpty() && !BoundKey.isOfHash(values.getFirst());
    return list ? keys : List.of(BoundKey.joined(keys));
  }

  private static @Nullable Partition last(SortedMap<BoundKey, Partition> map) {
    return map.isEmpty() ? null : map.get(map.lastKey());
  }

  /** Partitions of which a new bound overlaps one if it overlaps any; null if it has no keys. */
  @Nullable List<Partition> neighbours(Partition added) {
    boolean list = added.to().isEmpty();
    List<BoundKey> keys = keys(added, list ? added.values() : added.to());
    Stream<Partition> near =
        keys.stream()
            .flatMap(
                key -> Stream.ofNullable(list ? byValue.get(key) : last(byValue.headMap(key))));
    // Under a collation, texts have another order. Then the start of the range has no key either.
    return keys.isEmpty() || keys(added, added.values()).isEmpty()
        ? null
        : Stream.concat(near, unordered.values().stream()).distinct().toList();
  }

  /** The first hash partition of each modulus, and those that may share rows with a new one. */
  List<Partition> hashedNear(Partition added) {
    long modulus = Long.parseLong(added.values().getFirst());
    long remainder = Long.parseLong(added.values().getLast());
    List<Partition> near = new ArrayList<>();
    for (SortedMap<BoundKey, Partition> rest = byValue; !rest.isEmpty(); ) {
      Partition first = requireNonNull(byValue.get(rest.firstKey()));
      long other = Long.parseLong(first.values().getFirst());
      BoundKey next = BoundKey.ofHash(other + 1, 0);
      near.add(first);
      if (other > modulus) {
        near.addAll(rest.headMap(next).values());
      } else if (byValue.get(BoundKey.ofHash(other, remainder % other)) instanceof Partition same) {
        near.add(same);
      }
      rest = byValue.tailMap(next);
    }
    return near;
  }

  /** The ranges, with the first of each run of adjacent ones extended over that run. */
  List<Partition> runs() {
    List<Partition> runs = new ArrayList<>(unordered.values());
    List<BoundKey> starts = List.copyOf(runStarts.keySet());
    for (int i = 0; i < starts.size(); i++) {
      Partition first = requireNonNull(byValue.get(starts.get(i)));
      Partition end =
          requireNonNull(
              last(i + 1 < starts.size() ? byValue.headMap(starts.get(i + 1)) : byValue));
      runs.add(first.withBound(first.values(), end.to()));
    }
    return runs;
  }
}
