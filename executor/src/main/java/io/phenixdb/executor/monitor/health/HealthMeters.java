package io.phenixdb.executor.monitor.health;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.storage.engine.report.ColumnProfile;
import io.phenixdb.storage.index.vector.MeasuredRecall;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/**
 * The results of the last inspection as gauges, which are NaN before the first. They sum over all
 * tables and name none, because metrics need no login. Thread-safe.
 */
final class HealthMeters {
  private final MeterRegistry registry;
  private final List<Consumer<Findings>> updates = new ArrayList<>();

  /** What an inspection has found. */
  record Findings(List<TableHealth> tables, List<VectorHealth> vectors) {
    List<ColumnProfile> columns() {
      return tables.stream().flatMap(table -> table.columns().stream()).toList();
    }
  }

  HealthMeters(MeterRegistry registry) {
    this.registry = registry;
    tables();
    vectors();
  }

  void show(Findings findings) {
    updates.forEach(update -> update.accept(findings));
  }

  private void tables() {
    gauge(
        "compression.ratio",
        "Decoded size of local segments divided by their stored size",
        all -> Objects.requireNonNullElse(TableHealth.compressionRatio(all.columns()), Double.NaN));
    gauge(
        "entropy.bits",
        "Mean entropy of a value in local segments",
        all -> meanEntropy(all.columns()));
    gauge(
        "unread.bytes",
        "Data that nobody has read for 90 days",
        all -> all.tables().stream().mapToDouble(table -> table.unread().bytes()).sum());
    gauge(
        "unclustered.tables",
        "Tables in which clustering would pay",
        all -> all.tables().stream().filter(table -> table.advice() != null).count());
  }

  private static double meanEntropy(List<ColumnProfile> columns) {
    double bits = 0;
    double values = 0;
    for (ColumnProfile column : columns) {
      if (column.entropyBits() instanceof Double entropy) {
        bits += entropy * column.values();
        values += (double) column.values();
      }
    }
    return bits / values;
  }

  private void vectors() {
    gauge(
        "vector.drift",
        "Largest drift of a vector column",
        all ->
            all.vectors().stream()
                .mapToDouble(health -> health.drift().score())
                .max()
                .orElse(Double.NaN));
    gauge(
        "vector.recall",
        "Lowest recall of a vector index for new vectors",
        all ->
            all.vectors().stream()
                .map(VectorHealth::recall)
                .filter(Objects::nonNull)
                .min(Double::compare)
                .orElse(Double.NaN));
    gauge(
        "vector.search.recall",
        "Lowest recall of a vector index for the searches that it has checked",
        all ->
            all.vectors().stream()
                .map(VectorHealth::searches)
                .filter(each -> each.searches() > 0)
                .mapToDouble(MeasuredRecall::mean)
                .min()
                .orElse(Double.NaN));
    gauge(
        "vector.checked.searches",
        "Searches on which that recall is based, in all vector indexes",
        all -> all.vectors().stream().mapToInt(health -> health.searches().searches()).sum());
    gauge(
        "vector.near.duplicates",
        "Largest share of near-duplicates in a vector column",
        all ->
            all.vectors().stream()
                .mapToDouble(VectorHealth::nearDuplicates)
                .max()
                .orElse(Double.NaN));
    warnings("drift", health -> health.drift().drifted());
    warnings("mixed_models", health -> health.drift().mixture() != null);
    warnings("low_recall", VectorHealth::hasLowRecall);
  }

  private void warnings(String kind, Predicate<VectorHealth> warned) {
    gauge(
        "vector.warnings",
        "Vector columns with a warning",
        all -> all.vectors().stream().filter(warned).count(),
        "kind",
        kind);
  }

  private void gauge(
      String name, String description, ToDoubleFunction<Findings> value, String... tags) {
    AtomicReference<Double> last = new AtomicReference<>(Double.NaN);
    updates.add(findings -> last.set(value.applyAsDouble(findings)));
    Gauge.builder("phenix.health." + name, last::get)
        .description(description)
        .tags(tags)
        .register(registry);
  }
}
