package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.ShardLayout;
import io.phenixdb.storage.catalog.ShardSetting;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.ShardDecision;
import io.phenixdb.storage.engine.report.ShardInfo;
import io.phenixdb.storage.engine.report.ShardMove;
import io.phenixdb.storage.engine.report.ShardReplica;
import io.phenixdb.storage.engine.report.ShardUsage;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The rows of the system tables about shards. */
record ShardRows(StorageEngine engine) {
  void shards(Reading reading, RowSink sink) {
    Path directory = engine.directory();
    for (ShardInfo shard : engine.shards().list()) {
      List<String> nodes = shard.group() < 0 ? List.of() : engine.shards().replicas(shard.group());
      boolean here =
          shard.group() >= 0
              && (!(engine.shards().self() instanceof String self) || nodes.contains(self));
      sink.add(
          shard.shard(),
          shard.ringShare(),
          shard.rows(),
          shard.bytes(),
          directory == null || !here ? null : Sharding.folder(directory, shard.group()).toString(),
          shard.group() < 0 ? null : engine.shards().leader(shard.group()),
          nodes.isEmpty() ? null : String.join(", ", nodes),
          shard.group() < 0 ? null : shard.group());
    }
  }

  void replicas(Reading reading, RowSink sink) {
    ShardLayout layout = engine.catalog().sharding().layout();
    for (ShardReplica replica : engine.shards().survey()) {
      Map<Integer, ShardUsage> shards = replica.usage().byShard(layout, replica.shard());
      shards.forEach((shard, usage) -> add(shard, usage, replica, sink));
      if (shards.isEmpty()) {
        add(null, replica.usage(), replica, sink);
      }
    }
  }

  private static void add(
      @Nullable Integer shard, ShardUsage usage, ShardReplica replica, RowSink sink) {
    sink.add(
        shard,
        replica.node(),
        replica.zone().isEmpty() ? null : replica.zone(),
        replica.role(),
        replica.appliedIndex(),
        usage.rows(),
        usage.bytes(),
        replica.problem(),
        replica.shard());
  }

  void settings(Reading reading, RowSink sink) {
    for (ShardSetting setting : ShardSetting.values()) {
      sink.add(
          setting.label(),
          setting.text(setting.in(reading.catalog().sharding().settings())),
          setting.text(setting.in(Map.of())));
    }
  }

  void tables(Reading reading, RowSink sink) {
    for (Distribution distribution : reading.catalog().sharding().distributions()) {
      if (reading.catalog().table(distribution.tableId()) instanceof TableDefinition table) {
        String key =
            Arrays.stream(distribution.ordinals(table))
                .mapToObj(ordinal -> table.columns().get(ordinal).name())
                .collect(Collectors.joining(", "));
        sink.add(
            table.name().schema(),
            table.name().name(),
            distribution.kind().name(),
            key.isEmpty() ? null : key,
            distribution.moving());
      }
    }
  }

  void moves(Reading reading, RowSink sink) {
    for (ShardMove move : engine.shards().moves()) {
      if (reading.catalog().table(move.tableId()) instanceof TableDefinition table) {
        sink.add(
            table.name().schema(),
            table.name().name(),
            move.fromShard(),
            move.toShard(),
            move.rows(),
            move.reason(),
            DateTimes.toLocal(move.firstMillis() * 1000, reading.execution().zone()),
            DateTimes.toLocal(move.lastMillis() * 1000, reading.execution().zone()),
            "move rows",
            null,
            null,
            null);
      }
    }
    for (ShardDecision decision : engine.shards().decisions()) {
      sink.add(
          null,
          null,
          decision.shard(),
          null,
          null,
          decision.reason(),
          DateTimes.toLocal(decision.startMillis() * 1000, reading.execution().zone()),
          DateTimes.toLocal(decision.endMillis() * 1000, reading.execution().zone()),
          decision.action(),
          decision.fromNode(),
          decision.toNode(),
          decision.failure());
    }
  }
}
