package io.phenixdb.executor.system;

import io.phenixdb.executor.monitor.Monitor;
import io.phenixdb.executor.monitor.cost.Account;
import io.phenixdb.executor.monitor.cost.Accounting;
import io.phenixdb.executor.monitor.cost.CostForecast;
import io.phenixdb.executor.monitor.cost.PlacementPlan;
import io.phenixdb.executor.monitor.cost.Prices;
import io.phenixdb.executor.monitor.cost.Usage;
import io.phenixdb.executor.monitor.cost.UsageSample;
import io.phenixdb.storage.engine.report.SegmentLoad;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rows about costs, placement and the hardware. */
record CostRows(Monitor monitor) {

  void costs(SystemRows.Reading reading, RowSink sink) {
    CostForecast forecast = monitor.forecast();
    Map<Account, Usage> future = forecast.projection().apply(CostForecast.HORIZON);
    Long diskFull =
        forecast.diskFullMillis() instanceof Long millis
            ? EngineRows.localMicros(millis, reading)
            : null;
    forecast
        .now()
        .accounts()
        .forEach((account, usage) -> {
          Usage ahead = future.get(account);
          sink.add(
              account.schema(),
              account.role(),
              usage.memoryBytes(),
              usage.diskBytes(),
              usage.objectBytes(),
              usage.requestsPerHour(),
              usage.cores(),
              monitor.prices().hourly(usage),
              ahead == null ? null : ahead.bytes(),
              ahead == null ? null : monitor.prices().hourly(ahead),
              diskFull,
              monitor.energy().watts(usage.cores()),
              monitor.energy().source().label());
        });
  }

  void tenants(SystemRows.Reading reading, RowSink sink) {
    for (Accounting.TenantShare share :
        monitor.accounting().tenantShares(reading.execution()::checkCancelled)) {
      sink.add(
          share.table().name().schema(),
          share.table().name().name(),
          share.tenant(),
          share.rows(),
          share.usage().memoryBytes(),
          share.usage().diskBytes(),
          share.usage().objectBytes(),
          share.usage().cores(),
          monitor.prices().hourly(share.usage()));
    }
  }

  void forecast(SystemRows.Reading reading, RowSink sink) {
    CostForecast forecast = monitor.forecast();
    long now = forecast.now().atMillis();
    Stream.concat(
            forecast.history().stream().filter(sample -> sample.atMillis() < now),
            Stream.of(forecast.now()))
        .forEach(sample -> add(sample, "measured", reading, sink));
    Function<Duration, Map<Account, Usage>> projection = forecast.projection();
    for (int days = 1; days <= CostForecast.HORIZON.toDays() && forecast.hasTrend(); days++) {
      Duration ahead = Duration.ofDays(days);
      long free = Objects.requireNonNullElse(forecast.freeBytes(ahead), UsageSample.NO_DISK);
      UsageSample day = new UsageSample(now + ahead.toMillis(), free, projection.apply(ahead));
      add(day, "forecast", reading, sink);
    }
  }

  private void add(UsageSample sample, String kind, SystemRows.Reading reading, RowSink sink) {
    Usage total = sample.total();
    sink.add(
        EngineRows.localMicros(sample.atMillis(), reading),
        kind,
        total.memoryBytes(),
        total.diskBytes(),
        total.objectBytes(),
        sample.freeBytes() == UsageSample.NO_DISK ? null : sample.freeBytes(),
        monitor.prices().hourly(total));
  }

  void tierPrices(SystemRows.Reading reading, RowSink sink) {
    for (Prices.TierPrice tier : monitor.prices().ofTiers(reading.catalog())) {
      sink.add(tier.place().name(), tier.hourlyPerGib(), tier.perRead(), tier.readMillis());
    }
  }

  /** A row for each move of each plan, and one for a plan that moves nothing. */
  void placement(RowSink sink) {
    monitor
        .placement()
        .plans()
        .forEach((goal, plan) -> {
          double cost = plan.hourlyCost();
          if (plan.moves().isEmpty()) {
            sink.add(goal, cost, plan.readMillis(), plan.feasible(), null, null, null, 0L, 0L);
          }
          for (PlacementPlan.Move move : plan.moves()) {
            sink.add(
                goal,
                cost,
                plan.readMillis(),
                plan.feasible(),
                move.table().name().toString(),
                move.from().name(),
                move.to().name(),
                move.segments().stream().mapToLong(SegmentLoad::rows).sum(),
                move.segments().stream().mapToLong(SegmentLoad::bytes).sum());
          }
        });
  }

  void hardware(RowSink sink) {
    monitor.facts().forEach(fact -> sink.add(fact.name(), fact.value(), fact.effect()));
  }
}
