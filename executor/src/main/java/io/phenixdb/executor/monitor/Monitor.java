package io.phenixdb.executor.monitor;

import io.micrometer.core.instrument.MeterRegistry;
import io.phenixdb.executor.monitor.cost.Accounting;
import io.phenixdb.executor.monitor.cost.CostForecast;
import io.phenixdb.executor.monitor.cost.CostMeters;
import io.phenixdb.executor.monitor.cost.CostPlacement;
import io.phenixdb.executor.monitor.cost.EnergyMeter;
import io.phenixdb.executor.monitor.cost.PowerSampler;
import io.phenixdb.executor.monitor.cost.Prices;
import io.phenixdb.executor.monitor.cost.UsageHistory;
import io.phenixdb.executor.monitor.cost.UsageSample;
import io.phenixdb.executor.monitor.hardware.Hardware;
import io.phenixdb.executor.monitor.hardware.ProcessSettings;
import io.phenixdb.executor.monitor.health.DataHealth;
import io.phenixdb.executor.monitor.tuning.DecisionLog;
import io.phenixdb.executor.setting.SystemSetting;
import io.phenixdb.executor.setting.SystemSettings;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.schedule.Activity;
import io.phenixdb.storage.runtime.schedule.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Monitors the health, costs and hardware of a database. Thread-safe. */
public final class Monitor implements AutoCloseable {
  private static final long PAUSE_MILLIS = 60_000;
  private static final Path ROOT = Path.of("/");

  private final StorageOptions options;
  private final SystemSettings settings;
  private final Accounting accounting;
  private final Prices prices;
  private final UsageHistory history;
  private final PowerSampler power;
  private final EnergyMeter energy;
  private final CostPlacement placement;
  private final CostMeters costMeters;
  private final DataHealth health;
  private final Hardware hardware;
  private final Scheduler scheduler;

  /** Null unless this is the main database, whose settings hold for the process. */
  private @Nullable ProcessSettings process;

  /** Adds the settings and the metrics of a database. */
  public Monitor(
      Accounting accounting,
      StorageOptions options,
      SystemSettings settings,
      DecisionLog decisions,
      PowerSampler power,
      MeterRegistry meters) {
    StorageEngine engine = accounting.engine();
    Path directory = engine.directory();
    this.options = options;
    this.settings = settings;
    this.accounting = accounting;
    this.prices = new Prices(engine, settings);
    this.history =
        new UsageHistory(
            accounting,
            () -> directory == null ? UsageSample.NO_DISK : directory.toFile().getUsableSpace());
    this.power = power;
    this.energy = new EnergyMeter(power, settings);
    this.placement = new CostPlacement(engine, prices, settings);
    this.costMeters = new CostMeters(meters, prices, energy);
    this.health = new DataHealth(engine, decisions, meters, options.clock());
    this.hardware = new Hardware(ROOT, options.readOnly() ? null : directory);
    this.scheduler = new Scheduler(() -> engine.upkeep().countFailure());
  }

  /**
   * Starts the background work, if the options ask for it.
   *
   * @param main whether this is the main database of its server
   */
  public synchronized void start(boolean main, Activity activity) {
    if (main) {
      process = new ProcessSettings(ROOT, settings, options.background() ? scheduler : null);
    }
    if (options.background()) {
      if (main) {
        scheduler.repeat("power", PAUSE_MILLIS, power::sample);
      }
      scheduler.poll("costs", PAUSE_MILLIS, activity, () -> costMeters.show(history.forecast()));
      scheduler.repeat("health", PAUSE_MILLIS, () -> health.step(tunesItself(), this::checkOpen));
    }
  }

  private boolean tunesItself() {
    return settings.find("auto_tune") instanceof SystemSetting setting
        && setting.current().get().equals("on");
  }

  private void checkOpen() {
    if (scheduler.isClosed()) {
      throw new DatabaseException(SqlState.SHUTTING_DOWN, "the database is closing");
    }
  }

  /** Attributes storage and statements to accounts and tenants. */
  public Accounting accounting() {
    return accounting;
  }

  /** The prices that are set. */
  public Prices prices() {
    return prices;
  }

  /** The usage now and its trend. */
  public CostForecast forecast() {
    return history.forecast();
  }

  /** The power of the process. */
  public EnergyMeter energy() {
    return energy;
  }

  /** Placement by cost or latency. */
  public CostPlacement placement() {
    return placement;
  }

  /** The properties of the machine, and the settings that hold for the process. */
  public synchronized List<Hardware.Fact> facts() {
    List<Hardware.Fact> facts = new ArrayList<>(hardware.facts());
    facts.addAll(process == null ? List.of() : process.facts());
    return facts;
  }

  @Override
  public synchronized void close() {
    scheduler.close();
    if (process != null) {
      process.close();
    }
  }
}
