package io.phenixdb.executor.system;

import io.phenixdb.executor.system.SystemRows.Reading;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TableUpkeep;
import java.time.ZoneId;

/** Rows about the upkeep of tables. */
final class UpkeepRows {
  private final StorageEngine engine;

  UpkeepRows(StorageEngine engine) {
    this.engine = engine;
  }

  /** The tasks whose last run failed. */
  void failures(Reading reading, RowSink sink) {
    ZoneId zone = reading.execution().zone();
    for (TableUpkeep.Failure failure : engine.upkeep().failures()) {
      sink.add(
          failure.table().name().schema(),
          failure.table().name().name(),
          failure.task(),
          failure.state().code(),
          failure.message(),
          failure.attempts(),
          DateTimes.toLocal(failure.sinceMillis() * 1_000, zone),
          DateTimes.toLocal(failure.lastMillis() * 1_000, zone));
    }
  }
}
