package io.phenixdb.cluster.balance;

import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.catalog.ShardSetting;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The steps that follow the size and the load of shards. Confined to one thread. */
final class LoadRules {
  private static final long READ_HOT_MILLIS = 10_000;
  private static final long QUIET_MILLIS = 600_000;
  private static final long SPLIT_MILLIS = 60_000;

  /** A listener goes only if the others would stay below this part of their capacity. */
  private static final double QUIET_SHARE = 0.7;

  /**
   * A shard with less than this part of the average ring share is not split. If it is still hot or
   * large, a few keys cause that, and no split would part them.
   */
  private static final double MIN_RELATIVE_SHARE = 0.49;

  private final Streaks<Integer> readHot = new Streaks<>();
  private final Streaks<Integer> quiet = new Streaks<>();
  private final Streaks<Integer> overloaded = new Streaks<>();

  void observe(ClusterState state, long nowMillis) {
    double capacity = ShardSetting.SHARD_COPY_READS.in(state.settings());
    readHot.observe(
        those(state, shard -> shard.load().readsPerSecond() > capacity * shard.members().size()),
        nowMillis);
    quiet.observe(
        those(
            state,
            shard ->
                shard.load().readsPerSecond()
                    < QUIET_SHARE * capacity * (shard.members().size() - 1)),
        nowMillis);
    double hot = hotWrites(state);
    overloaded.observe(
        those(
            state,
            shard ->
                !state.rowsAreMoving()
                    && state.shards().size() < ShardMap.MAX_SHARDS
                    && shard.load().ringShare() * state.shards().size() >= MIN_RELATIVE_SHARE
                    && (isLarge(shard, state) || shard.load().writesPerSecond() > hot)),
        nowMillis);
  }

  /** Once there is a shard for every node, more shards help only against uneven load. */
  private static double hotWrites(ClusterState state) {
    double limit = ShardSetting.SHARD_SPLIT_WRITES.in(state.settings());
    double mean =
        state.shards().stream()
            .mapToDouble(shard -> shard.load().writesPerSecond())
            .average()
            .orElse(0);
    return state.shards().size() < state.votingNodes() ? limit : Math.max(limit, 2 * mean);
  }

  private static Stream<Integer> those(ClusterState state, Predicate<ShardState> condition) {
    return state.shards().stream().filter(condition).map(ShardState::shard);
  }

  private static boolean isLarge(ShardState shard, ClusterState state) {
    return shard.load().bytes() > (long) ShardSetting.SHARD_SPLIT_MIB.in(state.settings()) << 20;
  }

  /** Adds a listener on one of some nodes, or removes one. */
  Optional<Step> copy(ShardState shard, int maxCopies, Occupancy occupancy, List<String> targets) {
    List<String> members = shard.members();
    if (members.size() > maxCopies || quiet.hasLasted(shard.shard(), QUIET_MILLIS)) {
      return shard.listeners().stream()
          .max(Comparator.comparingInt(occupancy::replicas))
          .map(from ->
              new Step(
                  Step.Action.DROP_REPLICA,
                  shard.shard(),
                  from,
                  null,
                  members.size() > maxCopies ? "max_copies is " + maxCopies : reads(shard)));
    }
    if (members.size() == maxCopies || !readHot.hasLasted(shard.shard(), READ_HOT_MILLIS)) {
      return Optional.empty();
    }
    return targets.stream()
        .filter(node -> !shard.has(node))
        .min(Comparator.comparingInt(occupancy::replicas).thenComparing(occupancy.suiting(members)))
        .map(to -> new Step(Step.Action.ADD_LISTENER, shard.shard(), null, to, reads(shard)));
  }

  private static String reads(ShardState shard) {
    return "%s replicas serve %s reads a second"
        .formatted(shard.members().size(), Math.round(shard.load().readsPerSecond()));
  }

  /** Splits the widest of the shards that have stayed too large or too busy. */
  Optional<Step> split(List<ShardState> shards, ClusterState state) {
    return shards.stream()
        .filter(shard -> overloaded.hasLasted(shard.shard(), SPLIT_MILLIS))
        .max(Comparator.comparingDouble(shard -> shard.load().ringShare()))
        .filter(_ -> Occupancy.hasRoom(state, 1))
        .map(shard ->
            new Step(
                Step.Action.SPLIT,
                shard.shard(),
                null,
                null,
                isLarge(shard, state)
                    ? "shard %s holds %s MiB".formatted(shard.shard(), shard.load().bytes() >> 20)
                    : "shard %s writes %s row versions a second"
                        .formatted(shard.shard(), Math.round(shard.load().writesPerSecond()))));
  }
}
