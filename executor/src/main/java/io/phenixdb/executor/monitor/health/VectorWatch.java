package io.phenixdb.executor.monitor.health;

import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.VectorIndexDefinition;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.vector.MeasuredRecall;
import io.phenixdb.storage.index.vector.VectorIndexStatus;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Examines the vector columns that have changed, and retrains the indexes whose recall has fallen.
 * Confined to one thread.
 */
final class VectorWatch {
  private static final Duration RETRAIN_AT_MOST_EVERY = Duration.ofDays(1);
  private static final Duration CALIBRATION_WAIT = Duration.ofHours(1);

  private final StorageEngine engine;
  private final VectorColumns columns;
  private final Actions actions;
  private final Clock clock;
  private final Map<VectorColumns.Found, Examined> examined = new HashMap<>();

  /** By the id of the index. */
  private final Map<Long, Long> retrainedMillis = new HashMap<>();

  /** The retrainings that have no verdict yet, by the id of the index. */
  private final Map<Long, Trial> trials = new HashMap<>();

  /** A result, which holds as long as the table's version and the index's status stay. */
  private record Examined(
      long version, @Nullable VectorIndexStatus status, @Nullable VectorHealth health) {}

  private record Trial(
      List<float[]> queries,
      double recall,
      long addedSinceTraining,
      List<Number> calibration,
      long endMillis) {}

  VectorWatch(StorageEngine engine, Actions actions, Clock clock) {
    this.engine = engine;
    this.columns = new VectorColumns(engine);
    this.actions = actions;
    this.clock = clock;
  }

  /** The health of all columns. A table that cannot be read is listed among the upkeep failures. */
  List<VectorHealth> run(Runnable check) {
    retrainedMillis.values().removeIf(at -> clock.millis() - at > RETRAIN_AT_MOST_EVERY.toMillis());
    trials.keySet().retainAll(retrainedMillis.keySet());
    try (Transaction transaction = engine.beginUnrecorded()) {
      List<VectorColumns.Found> all =
          VectorColumns.find(transaction.catalog()).stream().map(this::affordable).toList();
      examined.keySet().retainAll(Set.copyOf(all));
      for (VectorColumns.Found found : all) {
        engine
            .upkeep()
            .run(found.table(), "vector health", () -> examine(transaction, found, check));
      }
    }
    return examined.values().stream().map(Examined::health).filter(Objects::nonNull).toList();
  }

  /** Exact searches would download the rows in object stores, so their index is left out. */
  private VectorColumns.Found affordable(VectorColumns.Found found) {
    long tableId = found.table().id();
    boolean remote =
        engine.tierUsage(tableId).stream()
            .anyMatch(usage -> engine.remoteUsage(tableId, usage.place()) != null);
    return remote ? new VectorColumns.Found(found.table(), found.column(), null) : found;
  }

  /** Returns how many columns were examined. */
  private long examine(Transaction transaction, VectorColumns.Found found, Runnable check) {
    check.run();
    VectorIndexDefinition index = found.index();
    VectorIndexStatus status = index == null ? null : engine.derivedIndex(index.id()).vectors();
    if (status != null && status.state() != VectorIndexStatus.State.READY) {
      return 0;
    }
    boolean retrained = index != null && judge(transaction, index, check);
    VectorIndexStatus calibrated = status == null ? null : status.withSearches(MeasuredRecall.NONE);
    long version = transaction.read(found.table()).version();
    if (!retrained
        && version != TableReader.NO_VERSION
        && examined.get(found) instanceof Examined known
        && known.version() == version
        && Objects.equals(known.status(), calibrated)) {
      if (known.health() instanceof VectorHealth health) {
        examined.put(
            found,
            new Examined(
                version, calibrated, health.with(columns.searches(transaction.catalog(), found))));
      }
      return 0;
    }
    VectorColumnSample sample = columns.sample(transaction, found);
    List<TenantDrift> earlier =
        examined.get(found) instanceof Examined last && last.health() instanceof VectorHealth was
            ? was.tenants()
            : List.of();
    VectorHealth health =
        sample == null ? null : columns.health(transaction, found, sample, earlier, check);
    examined.put(found, new Examined(version, calibrated, health));
    if (index != null && sample != null && health != null && health.hasLowRecall()) {
      retrain(index, sample.newer(), Objects.requireNonNull(health.recall()));
    }
    return 1;
  }

  private void retrain(VectorIndexDefinition index, List<float[]> queries, double recall) {
    if (retrainedMillis.putIfAbsent(index.id(), clock.millis()) == null) {
      trials.put(
          index.id(),
          new Trial(
              queries,
              recall,
              columns.addedSinceTraining(index),
              calibration(index),
              clock.millis() + CALIBRATION_WAIT.toMillis()));
      engine.storageOf(index.tableId()).forEach(storage -> storage.retrain(index.id()));
      actions.countRetraining();
      actions.note(
          statement(index),
          "trying",
          String.format(
              Locale.ROOT,
              "recall for new vectors is %.2f, the target is %.2f",
              recall,
              index.targetAccuracyPercent() / 100.0));
    }
  }

  /** Repeats the queries of a retraining that has ended; returns whether there was one. */
  private boolean judge(Transaction transaction, VectorIndexDefinition index, Runnable check) {
    Trial trial = trials.get(index.id());
    if (trial == null
        || columns.addedSinceTraining(index) >= Math.max(1, trial.addedSinceTraining())) {
      return false;
    }
    boolean calibrated = !trial.calibration().equals(calibration(index));
    double recall = VectorHealth.recall(transaction, index, trial.queries(), check);
    if (VectorHealth.isLow(recall, index) && !calibrated && clock.millis() < trial.endMillis()) {
      return false; // The calibration comes after the build.
    }
    trials.remove(index.id());
    actions.note(
        statement(index),
        VectorHealth.isLow(recall, index) ? "failed" : "kept",
        String.format(
            Locale.ROOT, "recall for new vectors went from %.2f to %.2f", trial.recall(), recall));
    return true;
  }

  private List<Number> calibration(VectorIndexDefinition index) {
    return engine.derivedIndex(index.id()).vectors() instanceof VectorIndexStatus status
        ? List.of(status.measuredRecall(), status.effort())
        : List.of();
  }

  private static String statement(VectorIndexDefinition index) {
    return "REINDEX INDEX " + ObjectText.name(index.name());
  }
}
