package io.phenixdb.executor.monitor.cost;

import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Samples the CPU time and the RAPL counters for all databases of a server. Thread-safe. */
public final class PowerSampler {
  private final RaplCounters rapl;
  private final Supplier<Duration> processCpu;
  private final Clock clock;

  // Guarded by this.
  private RaplCounters.@Nullable Reading lastReading;
  private @Nullable Duration lastCpu;
  private long lastMillis;

  private volatile double cores = Double.NaN;
  private volatile double wattsPerCore = Double.NaN;

  /** A sampler of this process. */
  public PowerSampler(Clock clock) {
    this(
        Path.of("/"),
        () -> ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO),
        clock);
  }

  /**
   * A sampler of other sources.
   *
   * @param root of the file system, which has {@code sys} and {@code proc}
   * @param processCpu returns the CPU time of the process so far
   */
  public PowerSampler(Path root, Supplier<Duration> processCpu, Clock clock) {
    this.rapl = new RaplCounters(root);
    this.processCpu = processCpu;
    this.clock = clock;
  }

  /** Ends a period of measuring. It must be short enough for a counter to wrap at most once. */
  public synchronized void sample() {
    RaplCounters.Reading reading = rapl.read();
    Duration cpu = processCpu.get();
    long millis = clock.millis();
    if (lastCpu != null && millis > lastMillis) {
      cores = (double) cpu.minus(lastCpu).toMillis() / (millis - lastMillis);
      wattsPerCore =
          reading == null || lastReading == null
              ? Double.NaN
              : reading.wattsPerBusyCore(lastReading);
    }
    lastReading = reading;
    lastCpu = cpu;
    lastMillis = millis;
  }

  /**
   * The mean number of cores that the process used in the last period; NaN before one has ended.
   */
  double cores() {
    return cores;
  }

  /** The power of a busy core in the last period; NaN unless RAPL measured it. */
  double wattsPerCore() {
    return wattsPerCore;
  }
}
