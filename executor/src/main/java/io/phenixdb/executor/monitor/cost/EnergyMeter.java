package io.phenixdb.executor.monitor.cost;

import io.phenixdb.executor.setting.SystemSettings;
import java.util.Locale;

/**
 * The power that this process draws. With readable RAPL counters it is the energy of the processors
 * and their memory, shared among all processes by CPU time. Otherwise it is an estimate: the
 * process's CPU time at {@code cpu_watts_per_core}. Thread-safe.
 */
public final class EnergyMeter {
  private final PowerSampler sampler;
  private final NumberSetting wattsPerCore;

  /** Where a figure comes from. */
  public enum Source {
    RAPL,
    ESTIMATE;

    /** As tables and metrics show it. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Adds {@code cpu_watts_per_core} to the settings. */
  public EnergyMeter(PowerSampler sampler, SystemSettings settings) {
    this.sampler = sampler;
    this.wattsPerCore =
        new NumberSetting(
            settings,
            "cpu_watts_per_core",
            "5",
            "Power of a busy core, for estimates where RAPL cannot be read.");
  }

  /** Where the figures of the last period come from. */
  public Source source() {
    return Double.isNaN(sampler.wattsPerCore()) ? Source.ESTIMATE : Source.RAPL;
  }

  /** The power of this many busy cores. */
  public double watts(double busyCores) {
    double measured = sampler.wattsPerCore();
    return busyCores * (Double.isNaN(measured) ? wattsPerCore.value() : measured);
  }

  /** The mean power of this process in the last period; NaN before one has ended. */
  public double processWatts() {
    return watts(sampler.cores());
  }
}
