package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardMap;
import io.phenixdb.storage.engine.report.CheckReport;
import io.phenixdb.storage.engine.report.ColumnCompression;
import io.phenixdb.storage.engine.report.EngineMetrics;
import io.phenixdb.storage.engine.report.RemoteUsage;
import io.phenixdb.storage.engine.report.ShardInfo;
import io.phenixdb.storage.engine.report.ShardUsage;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.index.vector.MeasuredRecall;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sums the statistics of the shards of a database. Stateless. */
final class ShardReports {
  private ShardReports() {}

  /** Counters of transactions are those of shard 0, which counts them for all shards. */
  static EngineMetrics metrics(List<EngineMetrics> shards) {
    EngineMetrics first = shards.getFirst();
    if (shards.size() == 1) {
      return first; // Every opening asks, and linking the lambdas below would delay it.
    }
    return new EngineMetrics(
        first.commits(),
        first.rollbacks(),
        sum(shards, EngineMetrics::conflicts),
        sum(shards, EngineMetrics::rejectedCommits),
        sum(shards, EngineMetrics::walBytes),
        sum(shards, EngineMetrics::walSyncs),
        sum(shards, EngineMetrics::rowsInserted),
        sum(shards, EngineMetrics::rowsDeleted),
        sum(shards, EngineMetrics::deltaRows),
        sum(shards, EngineMetrics::deltaBytes),
        sum(shards, EngineMetrics::derivedIndexBytes),
        first.activeTransactions(),
        (int) sum(shards, EngineMetrics::waitingTransactions),
        first.oldestSnapshotTimestamp(),
        first.commitTimes(),
        new EngineMetrics.HotUse(
            sum(shards, each -> each.hotUse().usedBytes()), first.hotUse().budgetBytes()),
        cacheUse(shards.stream().map(EngineMetrics::cacheUse).toList()),
        shards.stream().anyMatch(EngineMetrics::logFailed),
        sum(shards, EngineMetrics::backgroundFailures),
        new EngineMetrics.Checkpoints(
            sum(shards, each -> each.checkpoints().count()),
            sum(shards, each -> each.checkpoints().nanos())));
  }

  static EngineMetrics.CacheUse cacheUse(List<EngineMetrics.CacheUse> shards) {
    return new EngineMetrics.CacheUse(
        sum(shards, EngineMetrics.CacheUse::hits), sum(shards, EngineMetrics.CacheUse::misses));
  }

  /** All shards from 0 on, given the usage of each group; none for a database without shards. */
  static List<ShardInfo> list(ShardLayout layout, IntFunction<ShardUsage> usageOfGroup) {
    if (layout.groupCount() == 0) {
      return List.of();
    }
    Map<Integer, ShardUsage> usages = new HashMap<>();
    for (int group = 0; group <= layout.groups().count(); group++) {
      usages.putAll(usageOfGroup.apply(group).byShard(layout, group));
    }
    int[] groups = layout.groupsByShard();
    List<ShardInfo> shards = new ArrayList<>();
    for (int shard = 0; shard < groups.length; shard++) {
      ShardUsage usage = usages.getOrDefault(shard, ShardUsage.NONE);
      shards.add(
          new ShardInfo(
              shard,
              groups[shard],
              (double) layout.shards().positions(shard) / ShardMap.RING,
              usage.rows(),
              usage.bytes()));
    }
    return shards;
  }

  static CheckReport check(List<CheckReport> shards) {
    List<String> problems = new ArrayList<>(shards.getFirst().problems());
    for (int shard = 1; shard < shards.size(); shard++) {
      for (String problem : shards.get(shard).problems()) {
        problems.add("shard " + shard + ": " + problem);
      }
    }
    return new CheckReport(
        sum(shards, CheckReport::blocksVerified),
        sum(shards, CheckReport::rowsVerified),
        sum(shards, CheckReport::indexEntriesVerified),
        problems);
  }

  static List<ColumnCompression> compression(List<List<ColumnCompression>> shards) {
    Map<Integer, ColumnCompression> columns = new LinkedHashMap<>();
    shards.stream()
        .flatMap(List::stream)
        .forEach(column -> columns.merge(column.columnId(), column, ShardReports::both));
    return List.copyOf(columns.values());
  }

  private static ColumnCompression both(ColumnCompression left, ColumnCompression right) {
    List<String> codecs =
        Stream.concat(left.codecs().stream(), right.codecs().stream()).distinct().toList();
    return new ColumnCompression(
        left.columnId(), codecs, left.values() + right.values(), left.bytes() + right.bytes());
  }

  static @Nullable RemoteUsage remoteUsage(List<RemoteUsage> shards) {
    return shards.isEmpty()
        ? null
        : new RemoteUsage(
            sum(shards, RemoteUsage::storedBytes), sum(shards, RemoteUsage::waitingBytes));
  }

  /** The sizes of all shards' indexes, with the state of the least advanced or else the largest. */
  static DerivedIndexInfo derivedIndex(List<DerivedIndexInfo> shards) {
    DerivedIndexInfo shown =
        Collections.min(
            shards,
            Comparator.comparing((DerivedIndexInfo each) ->
                    each.vectors() == null ? VectorIndexStatus.State.READY : each.vectors().state())
                .thenComparingLong(each -> -each.entries()));
    VectorIndexStatus vectors = shown.vectors();
    long inStructure =
        sum(shards, each -> each.vectors() == null ? 0 : each.vectors().inStructure());
    return new DerivedIndexInfo(
        sum(shards, DerivedIndexInfo::entries),
        sum(shards, DerivedIndexInfo::memoryBytes),
        shown.state(),
        vectors == null
            ? null
            : new VectorIndexStatus(
                vectors.state(),
                inStructure,
                vectors.measuredRecall(),
                vectors.effort(),
                searches(shards)),
        shown.gpu(),
        sum(shards, DerivedIndexInfo::upkeepNanos));
  }

  private static MeasuredRecall searches(List<DerivedIndexInfo> shards) {
    return shards.stream()
        .flatMap(each -> Stream.ofNullable(each.vectors()))
        .flatMap(each -> Stream.ofNullable(each.searches()))
        .reduce(MeasuredRecall.NONE, MeasuredRecall::and);
  }

  private static <T> long sum(List<T> shards, ToLongFunction<T> figure) {
    return shards.stream().mapToLong(figure).sum();
  }
}
