package io.phenixdb.executor.monitor.cost;

import io.phenixdb.executor.setting.SystemSettings;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The power that this process draws. With readable RAPL counters it is the energy of the processors
 * and their memory, shared among all processes by CPU time. Otherwise it is an estimate: the
 * process's CPU time at {@code cpu_watts_per_core}. Thread-safe.
 */
public final class EnergyMeter {
  private final RaplCounters rapl;
  private final NumberSetting wattsPerCore;
  private final Supplier<Duration> processCpu;
  private final Clock clock;

  // Guarded by this.
  private RaplCounters.@Nullable Reading lastReading;
  private @Nullable Duration lastCpu;
  private long lastMillis;

  private volatile double cores = Double.NaN;

  /** NaN unless the last period was measured. */
  private volatile double measuredWattsPerCore = Double.NaN;

  /** Where a figure comes from. */
  public enum Source {
    RAPL,
    ESTIMATE;

    /** As tables and metrics show it. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * Adds {@code cpu_watts_per_core} to the settings.
   *
   * @param root of the file system, which has {@code sys} and {@code proc}
   * @param processCpu tells the CPU time of this process so far
   */
  public EnergyMeter(
      Path root, SystemSettings settings, Supplier<Duration> processCpu, Clock clock) {
    this.rapl = new RaplCounters(root);
    this.processCpu = processCpu;
    this.clock = clock;
    this.wattsPerCore =
        new NumberSetting(
            settings,
            "cpu_watts_per_core",
            "5",
            "Power of a busy core, for estimates where RAPL cannot be read.");
  }

  /** Ends a period of measuring. It must be short enough for a counter to wrap at most once. */
  public synchronized void sample() {
    RaplCounters.Reading reading = rapl.read();
    Duration cpu = processCpu.get();
    long millis = clock.millis();
    if (lastCpu != null && millis > lastMillis) {
      cores = (double) cpu.minus(lastCpu).toMillis() / (millis - lastMillis);
      measuredWattsPerCore =
          reading == null || lastReading == null
              ? Double.NaN
              : reading.wattsPerBusyCore(lastReading);
    }
    lastReading = reading;
    lastCpu = cpu;
    lastMillis = millis;
  }

  /** Where the figures of the last period come from. */
  public Source source() {
    return Double.isNaN(measuredWattsPerCore) ? Source.ESTIMATE : Source.RAPL;
  }

  /** The power of this many busy cores. */
  public double watts(double busyCores) {
    double measured = measuredWattsPerCore;
    return busyCores * (Double.isNaN(measured) ? wattsPerCore.value() : measured);
  }

  /** The mean power of this process in the last period; NaN before one has ended. */
  public double processWatts() {
    return watts(cores);
  }
}
