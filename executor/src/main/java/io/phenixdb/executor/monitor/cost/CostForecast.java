package io.phenixdb.executor.monitor.cost;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Continues the present sizes with the trend of their history. The trend is the median of the
 * slopes between all pairs of samples (the Theil-Sen estimator), so a few outliers do not bend it.
 * CPU time and requests stay as they are.
 *
 * @param history the oldest first, at different times
 */
public record CostForecast(List<UsageSample> history, UsageSample now) {
  /** How far {@code sys.costs} and the metrics look ahead. */
  public static final Duration HORIZON = Duration.ofDays(30);

  private static final int MIN_SAMPLES = 3;

  /** A disk that lasts longer is not said to fill. */
  private static final Duration FAR = Duration.ofDays(3650);

  /** Whether there are enough samples for a trend. */
  public boolean hasTrend() {
    return history.size() >= MIN_SAMPLES;
  }

  /** The usage of each account after some time; empty without a trend. */
  public Function<Duration, Map<Account, Usage>> projection() {
    Map<Account, Function<Duration, Usage>> trends = new LinkedHashMap<>();
    if (hasTrend()) {
      now.accounts().forEach((account, usage) -> trends.put(account, trend(account, usage)));
    }
    return ahead -> {
      Map<Account, Usage> all = new LinkedHashMap<>();
      trends.forEach((account, trend) -> all.put(account, trend.apply(ahead)));
      return all;
    };
  }

  private Function<Duration, Usage> trend(Account account, Usage present) {
    Function<UsageSample, Usage> own = past -> past.accounts().getOrDefault(account, Usage.NONE);
    double memory = slope(past -> own.apply(past).memoryBytes());
    double disk = slope(past -> own.apply(past).diskBytes());
    double objects = slope(past -> own.apply(past).objectBytes());
    return ahead ->
        new Usage(
            continued(present.memoryBytes(), memory, ahead),
            continued(present.diskBytes(), disk, ahead),
            continued(present.objectBytes(), objects, ahead),
            present.requestsPerHour(),
            present.cores());
  }

  /** The free bytes of the disk after some time; null without a trend or a disk. */
  public @Nullable Long freeBytes(Duration ahead) {
    return hasTrend() && now.freeBytes() != UsageSample.NO_DISK
        ? continued(now.freeBytes(), slope(UsageSample::freeBytes), ahead)
        : null;
  }

  /** When no space is left on the disk; null if the trend says never, or there is none. */
  public @Nullable Long diskFullMillis() {
    double slope = hasTrend() ? slope(UsageSample::freeBytes) : 0;
    double millis = now.freeBytes() / -slope;
    return slope < 0 && millis <= FAR.toMillis() ? now.atMillis() + Math.round(millis) : null;
  }

  private static long continued(long bytes, double slope, Duration ahead) {
    return Math.max(0, Math.round(bytes + slope * ahead.toMillis()));
  }

  /** Per millisecond. */
  private double slope(ToLongFunction<UsageSample> figure) {
    long[] values = history.stream().mapToLong(figure).toArray();
    if (Arrays.stream(values).allMatch(value -> value == values[0])) {
      return 0;
    }
    double[] slopes = new double[values.length * (values.length - 1) / 2];
    int next = 0;
    for (int late = 1; late < values.length; late++) {
      for (int early = 0; early < late; early++) {
        long millis = history.get(late).atMillis() - history.get(early).atMillis();
        slopes[next++] = (double) (values[late] - values[early]) / millis;
      }
    }
    Arrays.sort(slopes);
    return (slopes[(slopes.length - 1) / 2] + slopes[slopes.length / 2]) / 2;
  }
}
