package io.phenixdb.storage.catalog;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The shards of a database, and the groups that store them.
 *
 * <p>A shard is a part of the hash ring. A group is one storage engine, and in a cluster one Raft
 * group. It stores the rows of its shards together, so transactions, row ids and the protocol
 * between nodes know only groups. They call them shards, as users do while each shard has its own.
 *
 * <p>A group goes away in three steps: it loses its shards, it is {@link #drained}, and it is
 * {@link #withoutDrained removed}. Until the last step it can get shards again.
 *
 * @param groups the group of each position; a shard lies in one group
 * @param grouping null while each shard is stored by the group with its number
 */
public record ShardLayout(ShardMap groups, @Nullable Grouping grouping) {
  /** The layout of a database without shards. */
  public static final ShardLayout NONE = new ShardLayout(ShardMap.NONE, null);

  /**
   * Shards that are numbered apart from their groups. The groups with shards come first.
   *
   * @param usedGroups the groups above this number have no rows but copies of replicated tables
   * @param groupCount the groups that exist, besides group 0
   * @param plannedNodes the number of voting nodes that the groups were chosen for, or 0
   * @param drainedAt a timestamp at or after the last change of a drained group's own rows
   * @param feedStart the change feed lacks the changes of removed groups up to this timestamp
   */
  public record Grouping(
      ShardMap shards,
      int usedGroups,
      int groupCount,
      int plannedNodes,
      long drainedAt,
      long feedStart) {}

  /**
   * How many groups there should be, if there are enough shards.
   *
   * @param nodes the number of voting nodes, or 0 outside a cluster
   */
  public record Target(int groups, int nodes) {
    /**
     * The target of a cluster. Unless it is set, there is a group for each node, and more if one
     * would have over half of the size at which it is split.
     */
    public static Target of(int setGroups, int nodes, long bytes, Map<String, String> settings) {
      long bySize = Math.ceilDiv(2 * bytes, (long) ShardSetting.SHARD_SPLIT_MIB.in(settings) << 20);
      return new Target(
          setGroups > 0 ? setGroups : Math.clamp(Math.max(nodes, bySize), 1, ShardMap.MAX_SHARDS),
          nodes);
    }
  }

  public ShardLayout {
    if (grouping != null
        && (groups.count() > grouping.usedGroups()
            || grouping.usedGroups() > grouping.groupCount())) {
      throw new IllegalArgumentException("invalid groups " + groups + " of " + grouping);
    }
  }

  /** The shard of each position. */
  public ShardMap shards() {
    return grouping == null ? groups : grouping.shards();
  }

  /** The number of groups besides group 0. */
  public int groupCount() {
    return grouping == null ? groups.count() : grouping.groupCount();
  }

  /** As {@link Grouping#usedGroups}. */
  public int usedGroups() {
    return grouping == null ? groups.count() : grouping.usedGroups();
  }

  /** As {@link Grouping#plannedNodes}. */
  public int plannedNodes() {
    return grouping == null ? 0 : grouping.plannedNodes();
  }

  /** As {@link Grouping#drainedAt}; 0 if no group was ever drained. */
  public long drainedAt() {
    return grouping == null ? 0 : grouping.drainedAt();
  }

  /** As {@link Grouping#feedStart}. */
  public long feedStart() {
    return grouping == null ? 0 : grouping.feedStart();
  }

  /** Whether some group has several shards. */
  public boolean sharesGroups() {
    return groups.owners().length < shards().owners().length;
  }

  /** The group of each shard, from shard 0 on; -1 for one that a merge has left without any. */
  public int[] groupsByShard() {
    if (grouping == null) {
      return IntStream.rangeClosed(0, groups.count()).toArray();
    }
    int[] byShard = new int[shards().count() + 1];
    Arrays.fill(byShard, 1, byShard.length, -1);
    shards().ranges().forEach(range -> byShard[range.shard()] = groups.ownerAt(range.first()));
    return byShard;
  }

  /** The shards of a group, in ascending order. */
  public int[] shardsIn(int group) {
    int[] byShard = groupsByShard();
    return IntStream.range(0, byShard.length).filter(shard -> byShard[shard] == group).toArray();
  }

  /**
   * The layout with other shards, spread evenly over the groups.
   *
   * @param target null if each shard keeps a group of its own
   */
  public ShardLayout spreading(ShardMap shards, @Nullable Target target) {
    if (target == null) {
      return new ShardLayout(shards, null);
    }
    int count = Math.min(target.groups(), shards.owners().length);
    return with(shards, new ShardSpread(shards, groups, count).groupsByShard(), target.nodes());
  }

  /**
   * The layout in which a new shard has half of another one. It stays in that one's group, unless
   * there are too few groups.
   *
   * @param target as for {@link #spreading}
   */
  public ShardLayout splitting(int shard, @Nullable Target target) {
    ShardMap shards = shards().splitting(shard);
    if (target == null) {
      return new ShardLayout(shards, null);
    }
    int[] byShard = Arrays.copyOf(groupsByShard(), shards.count() + 1);
    int added = IntStream.of(shards.owners()).filter(each -> shards().positions(each) == 0).sum();
    byShard[added] = groups.owners().length < target.groups() ? firstEmptyGroup() : byShard[shard];
    return withoutGaps(shards, byShard, target);
  }

  /**
   * The layout in which a new group has half of another one's shards. A single shard is split.
   *
   * @param target as for {@link #spreading}
   */
  public ShardLayout splittingGroup(int group, @Nullable Target target) {
    int[] shards = shardsIn(group);
    if (shards.length == 0) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "group " + group + " cannot be split: it has no shards");
    }
    if (target == null) {
      return splitting(shards[0], null);
    }
    ShardLayout split =
        shards.length == 1 ? splitting(shards[0], new Target(0, target.nodes())) : this;
    int[] byShard = split.groupsByShard();
    int[] both = split.shardsIn(byShard[shards[0]]);
    for (int i = 1; i < both.length; i += 2) {
      byShard[both[i]] = split.firstEmptyGroup();
    }
    return withoutGaps(split.shards(), byShard, target);
  }

  /** The layout in which a shard is in another group, or in the {@link #firstEmptyGroup}. */
  public ShardLayout moving(int shard, int group, Target target) {
    int[] byShard = groupsByShard();
    byShard[shard] = group;
    return withoutGaps(shards(), byShard, target);
  }

  /** The lowest number of a group that has no shard, and may not exist. */
  public int firstEmptyGroup() {
    int[] owners = groups.owners();
    return IntStream.range(0, owners.length)
            .filter(i -> owners[i] != i + 1)
            .findFirst()
            .orElse(owners.length)
        + 1;
  }

  /** Gives the shards of the last groups to those that have none. */
  private ShardLayout withoutGaps(ShardMap shards, int[] byShard, Target target) {
    int[] owners = shards.owners();
    TreeSet<Integer> taken = new TreeSet<>();
    IntStream.of(owners).forEach(shard -> taken.add(byShard[shard]));
    for (int gap = 1; gap < taken.last(); gap++) {
      if (taken.add(gap)) {
        int last = taken.removeLast();
        for (int shard : owners) {
          byShard[shard] = byShard[shard] == last ? gap : byShard[shard];
        }
      }
    }
    boolean wasOnTarget =
        groups.owners().length == Math.min(target.groups(), shards().owners().length);
    return with(shards, byShard, wasOnTarget ? target.nodes() : plannedNodes());
  }

  private ShardLayout with(ShardMap shards, int[] byShard, int nodes) {
    ShardMap owners = shards.renumbered(byShard);
    return new ShardLayout(
        owners,
        new Grouping(
            shards,
            Math.max(usedGroups(), owners.count()),
            Math.max(groupCount(), owners.count()),
            nodes,
            drainedAt(),
            feedStart()));
  }

  /** The layout once the groups without shards have had no rows of their own since a timestamp. */
  public ShardLayout drained(long timestamp) {
    return new ShardLayout(
        groups,
        new Grouping(
            shards(), groups.count(), groupCount(), plannedNodes(), timestamp, feedStart()));
  }

  /** The layout without the drained groups. */
  public ShardLayout withoutDrained() {
    return new ShardLayout(
        groups,
        new Grouping(
            shards(), usedGroups(), usedGroups(), plannedNodes(), drainedAt(), drainedAt()));
  }
}
