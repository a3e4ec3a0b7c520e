package io.phenixdb.storage.catalog;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The shards of a database and the tables that are distributed over them.
 *
 * @param distributions in ascending order of their table ids
 * @param settings the {@link ShardSetting}s that were set, by their labels
 */
public record Sharding(
    ShardMap map, List<Distribution> distributions, Map<String, String> settings) {
  /** A database without shards. */
  public static final Sharding NONE = new Sharding(ShardMap.NONE, List.of(), Map.of());

  /** The folder of a database, a backup or a log archive that has one folder for each shard. */
  public static final String FOLDER = "shards";

  public Sharding {
    settings = Map.copyOf(settings);
    distributions =
        distributions.stream().sorted(Comparator.comparingLong(Distribution::tableId)).toList();
  }

  /** The folder of a shard, given the corresponding folder of shard 0. */
  public static Path folder(Path root, int shard) {
    return shard == 0 ? root : root.resolve(FOLDER).resolve(Integer.toString(shard));
  }

  /** Whether shards were added to the database. */
  public boolean hasShards() {
    return !map.ranges().isEmpty();
  }

  /** The distribution of a table, or null if shard 0 holds it alone. */
  public @Nullable Distribution of(long tableId) {
    for (Distribution distribution : distributions) {
      if (distribution.tableId() == tableId) {
        return distribution;
      }
    }
    return null;
  }

  /** Whether different shards hold different rows of a table. */
  public boolean isPartitioned(long tableId) {
    return of(tableId) instanceof Distribution distribution && distribution.isPartitioned();
  }

  Sharding with(Distribution distribution) {
    List<Distribution> all = new ArrayList<>(without(distribution.tableId()).distributions);
    all.add(distribution);
    return new Sharding(map, all, settings);
  }

  Sharding without(long tableId) {
    return new Sharding(
        map, distributions.stream().filter(each -> each.tableId() != tableId).toList(), settings);
  }

  Sharding with(ShardMap other, String reason) {
    return new Sharding(
        other, distributions.stream().map(each -> each.movingFor(reason)).toList(), settings);
  }

  Sharding with(ShardSetting setting, int value) {
    Map<String, String> all = new HashMap<>(settings);
    all.put(setting.label(), setting.text(value));
    return new Sharding(map, distributions, all);
  }
}
