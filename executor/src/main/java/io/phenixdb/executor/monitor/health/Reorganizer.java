package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.TableStorage;
import io.phenixdb.storage.engine.report.ClusteringAdvice;
import io.phenixdb.storage.engine.report.ClusteringTrial;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Clusters segments where the recent scans show that this pays. Confined to one thread. */
final class Reorganizer {
  private static final Duration RETRY_AFTER = Duration.ofDays(1);

  private final StorageEngine engine;
  private final Actions actions;
  private final Clock clock;

  /** When a clustering was undone, by the id of the table. */
  private final Map<Long, Long> revertedMillis = new HashMap<>();

  Reorganizer(StorageEngine engine, Actions actions, Clock clock) {
    this.engine = engine;
    this.actions = actions;
    this.clock = clock;
  }

  /** Rewrites at most one group of segments in each table. */
  void run(Runnable check) {
    revertedMillis.values().removeIf(at -> clock.millis() - at > RETRY_AFTER.toMillis());
    for (TableDefinition table : engine.catalog().tables().values()) {
      for (TableStorage storage : engine.storageOf(table.id())) {
        check.run();
        if (!revertedMillis.containsKey(table.id())) {
          engine.upkeep().run(table, "clustering", () -> reorganize(table, storage));
        }
      }
    }
  }

  /** Returns the rows that were rewritten. */
  private long reorganize(TableDefinition table, TableStorage storage) {
    ClusteringAdvice advice = storage.clusteringAdvice();
    if (advice == null
        || !advice.pays()
        || !table.columns().contains(advice.column())
        || !(storage.tryClustering(advice.column().id()) instanceof ClusteringTrial trial)) {
      return 0;
    }
    if (!trial.kept()) {
      revertedMillis.put(table.id(), clock.millis());
    }
    actions.countClustering();
    actions.note(
        TableHealth.statement(table, advice),
        trial.kept() ? "kept" : "reverted",
        String.format(
            Locale.ROOT,
            "of %d rows, a recent scan read %d before and would read %d after",
            trial.rows(),
            trial.readBefore(),
            trial.readAfter()));
    return trial.rows();
  }
}
