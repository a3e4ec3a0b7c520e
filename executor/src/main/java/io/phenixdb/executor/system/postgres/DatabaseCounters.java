package io.phenixdb.executor.system.postgres;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.storage.catalog.TriggerDefinition.Event;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.error.SqlState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The counters of this node's statements since the database was opened, including work that was
 * rolled back. Thread-safe.
 */
public final class DatabaseCounters {
  private static final int MIN_PRUNED_SIZE = 1_000;

  private final StorageEngine engine;
  private final MeterRegistry meters;
  private final long startMillis;
  private final Map<Long, Writes> byTable = new ConcurrentHashMap<>();
  private final Writes ofDroppedTables = new Writes();
  private int pruneAtSize = MIN_PRUNED_SIZE;

  private static final class Writes {
    private final LongAdder[] rows =
        Stream.generate(LongAdder::new).limit(Event.values().length).toArray(LongAdder[]::new);

    LongAdder of(Event event) {
      return rows[event.ordinal()];
    }
  }

  /** Counters at zero. */
  public DatabaseCounters(StorageEngine engine, MeterRegistry meters, long startMillis) {
    this.startMillis = startMillis;
    this.engine = engine;
    this.meters = meters;
  }

  /** Counts rows that a statement has written. */
  public void add(long tableId, Event event, int rows) {
    Writes writes = byTable.get(tableId);
    (writes == null ? register(tableId) : writes).of(event).add(rows);
  }

  private synchronized Writes register(long tableId) {
    if (byTable.size() >= pruneAtSize) {
      byTable.forEach((id, writes) -> {
        if (engine.catalog().table(id) == null) {
          byTable.remove(id);
          for (Event event : Event.values()) {
            ofDroppedTables.of(event).add(writes.of(event).sum());
          }
        }
      });
      pruneAtSize = Math.max(MIN_PRUNED_SIZE, 2 * byTable.size());
    }
    return byTable.computeIfAbsent(tableId, _ -> new Writes());
  }

  long rows(long tableId, Event event) {
    return byTable.get(tableId) instanceof Writes writes ? writes.of(event).sum() : 0;
  }

  synchronized long rows(Event event) {
    return ofDroppedTables.of(event).sum()
        + byTable.values().stream().mapToLong(writes -> writes.of(event).sum()).sum();
  }

  long deadlocks() {
    return meters
        .find("phenix.errors")
        .tag("sqlstate", SqlState.DEADLOCK_DETECTED.code())
        .counters()
        .stream()
        .mapToLong(counter -> (long) counter.count())
        .sum();
  }

  long startMicros() {
    return 1000 * startMillis;
  }
}
