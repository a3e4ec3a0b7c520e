package io.phenixdb.executor.monitor.cost;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * Costs, their forecast and the power as gauges. A scrape reads the last {@link #show}, and NaN
 * before the first. They name no schema or role, because metrics need no login. Thread-safe.
 */
public final class CostMeters {
  private final MeterRegistry registry;
  private volatile @Nullable Figures last;

  /** The totals now and at the horizon, which has none without a trend. */
  private record Figures(Usage now, @Nullable Usage ahead, double diskFullSeconds) {}

  /** Registers the gauges. */
  public CostMeters(MeterRegistry registry, Prices prices, EnergyMeter energy) {
    this.registry = registry;
    for (Prices.Resource resource : Prices.Resource.values()) {
      gauge(
          "phenix.cost.hourly",
          "Cost of an hour",
          figures -> prices.hourly(figures.now(), resource),
          "resource",
          resource.name().toLowerCase(Locale.ROOT));
    }
    gauge("phenix.cost.bytes", "Bytes that are charged", figures -> figures.now().bytes());
    gauge(
        "phenix.forecast.bytes",
        "Bytes that will be charged in 30 days",
        figures -> figures.ahead() instanceof Usage ahead ? (double) ahead.bytes() : Double.NaN);
    gauge(
        "phenix.forecast.hourly.cost",
        "Cost of an hour in 30 days",
        figures -> figures.ahead() instanceof Usage ahead ? prices.hourly(ahead) : Double.NaN);
    gauge(
        "phenix.forecast.disk.full.seconds",
        "Time until the disk is full; infinite if it does not fill",
        Figures::diskFullSeconds);
    for (EnergyMeter.Source source : EnergyMeter.Source.values()) {
      Gauge.builder(
              "phenix.power.watts",
              () -> energy.source() == source ? energy.processWatts() : Double.NaN)
          .description("Power of this process, measured by RAPL or estimated from its CPU time")
          .tag("source", source.label())
          .register(registry);
    }
  }

  /** Makes the gauges show a forecast. */
  public void show(CostForecast forecast) {
    Usage now = forecast.now().total();
    if (!forecast.hasTrend()) {
      last = new Figures(now, null, Double.NaN);
      return;
    }
    last =
        new Figures(
            now,
            Usage.sum(forecast.projection().apply(CostForecast.HORIZON).values()),
            forecast.diskFullMillis() instanceof Long millis
                ? (millis - forecast.now().atMillis()) / 1000.0
                : Double.POSITIVE_INFINITY);
  }

  private void gauge(
      String name, String description, ToDoubleFunction<Figures> value, String... tags) {
    Gauge.builder(
            name, () -> last instanceof Figures figures ? value.applyAsDouble(figures) : Double.NaN)
        .description(description)
        .tags(tags)
        .register(registry);
  }
}
