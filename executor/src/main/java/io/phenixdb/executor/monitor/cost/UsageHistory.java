package io.phenixdb.executor.monitor.cost;

import io.phenixdb.storage.engine.AdvisoryFile;
import io.phenixdb.storage.engine.EngineSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Samples of a database's usage over the last 30 days, which survive a restart. Thread-safe. */
public final class UsageHistory {
  private static final Duration SAMPLE_EVERY = Duration.ofHours(1);
  private static final Duration KEPT = Duration.ofDays(30);
  private static final int MAX_SAMPLES = 64;

  private final Accounting accounting;
  private final LongSupplier freeBytes;

  /** The oldest first; null until the file is read. Guarded by this. */
  private @Nullable List<UsageSample> samples;

  /**
   * The history of a database.
   *
   * @param freeBytes tells the free space of its disk, or {@link UsageSample#NO_DISK}
   */
  public UsageHistory(Accounting accounting, LongSupplier freeBytes) {
    this.accounting = accounting;
    this.freeBytes = freeBytes;
  }

  /** The forecast from the present usage, which is also recorded if a sample is due. */
  public synchronized CostForecast forecast() {
    EngineSettings store = accounting.engine().settings();
    if (samples == null) {
      samples = new ArrayList<>(UsageFormat.read(store.read(AdvisoryFile.USAGE)));
    }
    long millis = accounting.clock().millis();
    UsageSample now = new UsageSample(millis, freeBytes.getAsLong(), accounting.usage());
    samples.removeIf(old -> old.atMillis() > millis || millis - old.atMillis() > KEPT.toMillis());
    if (samples.isEmpty() || millis - samples.getLast().atMillis() >= SAMPLE_EVERY.toMillis()) {
      samples.add(now);
      thin(samples);
      store.write(AdvisoryFile.USAGE, UsageFormat.write(samples));
    }
    return new CostForecast(List.copyOf(samples), now);
  }

  /** Drops the sample whose neighbours are closest, so that the others stay evenly spread. */
  private static void thin(List<UsageSample> samples) {
    if (samples.size() > MAX_SAMPLES) {
      int crowded =
          IntStream.range(1, samples.size() - 1)
              .boxed()
              .min(
                  Comparator.comparingLong(
                      i -> samples.get(i + 1).atMillis() - samples.get(i - 1).atMillis()))
              .orElseThrow();
      samples.remove(crowded);
    }
  }
}
