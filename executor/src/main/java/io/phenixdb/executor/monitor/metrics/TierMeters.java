package io.phenixdb.executor.monitor.metrics;

import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.engine.report.TierUsage;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The rows and bytes of each tier. Collecting them asks every shard about every table, so the
 * gauges of one scrape share a sample. Thread-safe.
 */
final class TierMeters implements MeterBinder {
  private static final long MAX_AGE_NANOS = 1_000_000_000;

  private final Supplier<List<TierUsage>> source;

  /** The gauges that have read the sample. One that comes again belongs to the next scrape. */
  private final Set<String> readers = new HashSet<>();

  private @Nullable List<TierUsage> sample;
  private long sampledNanos;

  TierMeters(Supplier<List<TierUsage>> source) {
    this.source = source;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    bind(registry, "phenix.tier.rows", "Rows in a tier", TierUsage::rows);
    bind(registry, "phenix.tier.bytes", "Bytes in a tier", TierUsage::bytes);
  }

  private void bind(
      MeterRegistry registry, String name, String description, ToDoubleFunction<TierUsage> value) {
    for (Tier tier : Tier.values()) {
      Gauge.builder(
              name,
              () ->
                  sampleFor(name + tier, registry.config().clock()).stream()
                      .filter(usage -> usage.tier() == tier)
                      .mapToDouble(value)
                      .sum())
          .description(description)
          .tag("tier", tier.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }

  private synchronized List<TierUsage> sampleFor(String gauge, Clock clock) {
    if (sample == null
        || readers.contains(gauge)
        || clock.monotonicTime() - sampledNanos > MAX_AGE_NANOS) {
      sample = source.get();
      sampledNanos = clock.monotonicTime();
      readers.clear();
    }
    readers.add(gauge);
    return sample;
  }
}
