package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.DateTimes;
import io.phenixdb.storage.catalog.Distribution;
import io.phenixdb.storage.catalog.Sharding;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.report.ShardInfo;
import io.phenixdb.storage.report.ShardMove;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;

/** The rows of the system tables about shards. */
record ShardRows(StorageEngine engine) {
  void shards(Reading reading, RowSink sink) {
    Path directory = engine.directory();
    for (ShardInfo shard : engine.shards().list()) {
      sink.add(
          shard.shard(),
          shard.ringShare(),
          shard.rows(),
          shard.bytes(),
          directory == null ? null : Sharding.folder(directory, shard.shard()).toString());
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
            DateTimes.toLocal(move.lastMillis() * 1000, reading.execution().zone()));
      }
    }
  }
}
