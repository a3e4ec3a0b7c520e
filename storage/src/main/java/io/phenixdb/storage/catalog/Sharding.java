package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.protocol.WireName;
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
 * @param groups with {@code grouping}, the {@link #layout}
 * @param distributions in ascending order of their table ids
 * @param settings the {@link ShardSetting}s that were set, by their labels
 */
public record Sharding(
    @WireName("map") ShardMap groups,
    List<Distribution> distributions,
    Map<String, String> settings,
    ShardLayout.@Nullable Grouping grouping) {
  /** A database without shards. */
  public static final Sharding NONE = new Sharding(ShardMap.NONE, List.of(), Map.of(), null);

  /** The folder of a database, a backup or a log archive that has one folder for each group. */
  public static final String FOLDER = "shards";

  public Sharding {
    settings = Map.copyOf(settings);
    distributions =
        distributions.stream().sorted(Comparator.comparingLong(Distribution::tableId)).toList();
  }

  /** The folder of a group, given the corresponding folder of shard 0. */
  public static Path folder(Path root, int shard) {
    return shard == 0 ? root : root.resolve(FOLDER).resolve(Integer.toString(shard));
  }

  /** Whether shards were added to the database. */
  public boolean hasShards() {
    return !groups.ranges().isEmpty();
  }

  /** The shards and their groups. */
  public ShardLayout layout() {
    return new ShardLayout(groups, grouping);
  }

  /** The number of groups besides group 0. */
  public int groupCount() {
    return layout().groupCount();
  }

  /** Whether rows of some table may be in the wrong group. */
  public boolean isMoving() {
    return distributions.stream().anyMatch(each -> each.moving() != null);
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
    return new Sharding(groups, all, settings, grouping);
  }

  Sharding without(long tableId) {
    return new Sharding(
        groups,
        distributions.stream().filter(each -> each.tableId() != tableId).toList(),
        settings,
        grouping);
  }

  /** Older nodes mark the tables after any change, so only one with a grouping may skip that. */
  Sharding with(ShardLayout other, String reason) {
    boolean rowsStay = other.grouping() != null && other.groups().equals(groups);
    return new Sharding(
        other.groups(),
        rowsStay
            ? distributions
            : distributions.stream().map(each -> each.movingFor(reason)).toList(),
        settings,
        other.grouping());
  }

  Sharding with(ShardSetting setting, int value) {
    Map<String, String> all = new HashMap<>(settings);
    all.put(setting.label(), setting.text(value));
    return new Sharding(groups, distributions, all, grouping);
  }
}
