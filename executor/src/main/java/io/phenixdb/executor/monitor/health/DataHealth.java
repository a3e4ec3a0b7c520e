package io.phenixdb.executor.monitor.health;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The background work for the health of data. It inspects the database for the metrics, retrains
 * vector indexes whose recall has fallen, and clusters tables. Confined to one thread.
 */
public final class DataHealth {
  private static final Duration INSPECT_EVERY = Duration.ofMinutes(5);

  /** A pause lasts so many times the work before it, which limits that to 1% of a core. */
  private static final int PAUSE_PER_WORK = 100;

  /** A clock that jumps during a step must not stop the work permanently. */
  private static final Duration MAX_PAUSE = Duration.ofDays(1);

  private final StorageEngine engine;
  private final Clock clock;
  private final VectorWatch vectors;
  private final Reorganizer reorganizer;
  private final HealthMeters meters;
  private long inspectedMillis;
  private long restsUntilMillis;

  /** Registers the metrics. */
  public DataHealth(StorageEngine engine, DecisionLog log, MeterRegistry registry, Clock clock) {
    Actions actions = new Actions(log, registry, clock);
    this.engine = engine;
    this.clock = clock;
    this.vectors = new VectorWatch(engine, actions, clock);
    this.reorganizer = new Reorganizer(engine, actions, clock);
    this.meters = new HealthMeters(registry);
    this.inspectedMillis = clock.millis();
  }

  /**
   * Does what is due.
   *
   * @param mayCluster whether tables may be rewritten
   * @param check throws 57P01 when the database closes
   */
  public void step(boolean mayCluster, Runnable check) {
    long start = clock.millis();
    if (start < restsUntilMillis) {
      return;
    }
    try {
      if (mayCluster) {
        reorganizer.run(check);
      }
      if (start - inspectedMillis >= INSPECT_EVERY.toMillis()) {
        inspectedMillis = start;
        inspect(check);
      }
    } finally {
      long end = clock.millis();
      restsUntilMillis = end + Math.min((end - start) * PAUSE_PER_WORK, MAX_PAUSE.toMillis());
    }
  }

  private void inspect(Runnable check) {
    List<TableHealth> tables = new ArrayList<>();
    for (TableDefinition table : engine.catalog().tables().values()) {
      engine
          .upkeep()
          .run(
              table,
              "table health",
              () -> {
                tables.add(TableHealth.of(engine, table, clock.millis(), check));
                return 1;
              });
    }
    meters.show(new HealthMeters.Findings(tables, vectors.run(check)));
  }
}
