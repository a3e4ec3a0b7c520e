package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.report.EngineMetrics.CacheUse;
import io.phenixdb.storage.engine.report.SegmentHeat;
import io.phenixdb.storage.engine.report.TierMove;

/** Rows about how tables are read, and where that has put their rows. */
final class HeatRows {
  private final StorageEngine engine;

  HeatRows(StorageEngine engine) {
    this.engine = engine;
  }

  void segments(Reading reading, RowSink sink) {
    for (SegmentHeat segment : engine.heat()) {
      TableDefinition table = reading.catalog().table(segment.tableId());
      if (table != null) {
        sink.add(
            table.name().schema(),
            table.name().name(),
            segment.segmentId(),
            segment.tier().name(),
            segment.rows(),
            segment.bytes(),
            segment.lookups(),
            segment.scans(),
            EngineRows.localMicros(segment.lastReadMillis(), reading),
            segment.heat().name());
      }
    }
  }

  void moves(Reading reading, RowSink sink) {
    for (TierMove move : engine.tierMoves()) {
      TableDefinition table = reading.catalog().table(move.tableId());
      if (table != null) {
        sink.add(
            EngineRows.localMicros(move.atMillis(), reading),
            table.name().schema(),
            table.name().name(),
            move.from().name(),
            move.to().name(),
            move.rows(),
            move.bytes(),
            move.reason(),
            move.expectedSaving(),
            move.observedSaving());
      }
    }
  }

  void cacheUse(Reading reading, RowSink sink) {
    for (TableDefinition table : reading.catalog().tables().values()) {
      CacheUse use = engine.cacheUse(table.id());
      sink.add(table.name().schema(), table.name().name(), use.hits(), use.misses());
    }
  }
}
