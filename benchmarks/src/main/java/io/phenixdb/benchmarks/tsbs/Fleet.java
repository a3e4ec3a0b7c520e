package io.phenixdb.benchmarks.tsbs;

import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * The generated data: hosts that report ten CPU figures, and half as many trucks that report their
 * readings and diagnostics. All values are bounded random walks over 28 hours. Immutable.
 *
 * @param steps how often each of them reports
 */
record Fleet(int hosts, int steps) {
  static final LocalDateTime START = LocalDateTime.of(2026, 1, 1, 0, 0);
  static final int SPAN_SECONDS = 100_000;
  static final List<String> FLEETS = List.of("East", "West", "North", "South");
  static final List<String> METRICS =
      List.of(
          "usage_user",
          "usage_system",
          "usage_idle",
          "usage_nice",
          "usage_iowait",
          "usage_irq",
          "usage_softirq",
          "usage_steal",
          "usage_guest",
          "usage_guest_nice");

  private static final int MAX_STEPS = 10_000;
  private static final int MIN_HOSTS = 20;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss", Locale.ROOT);

  /** About this many rows in all, half of them of hosts. */
  static Fleet ofRows(long rows) {
    int steps = (int) Math.min(MAX_STEPS, rows / 2 / MIN_HOSTS);
    return new Fleet((int) (rows / 2 / steps), steps);
  }

  int trucks() {
    return hosts / 2;
  }

  /** A time after the start, as all engines read it. */
  static String time(long seconds) {
    return START.plusSeconds(seconds).format(TIME);
  }

  /** Writes a CSV file without a header for each table into a folder. */
  void write(Path folder) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    try (BufferedWriter out = Files.newBufferedWriter(folder.resolve("trucks.csv"))) {
      for (int truck = 0; truck < trucks(); truck++) {
        out.write(
            "truck_%s,%s,driver_%s,model_%s,%s,%s\n"
                .formatted(
                    truck,
                    FLEETS.get(truck % FLEETS.size()),
                    random.nextInt(9),
                    truck % 3,
                    List.of(1_500, 2_000, 5_000).get(truck % 3),
                    List.of(12, 15, 19).get(truck % 3)));
      }
    }
    Walk percent = new Walk(100, 1, 1);
    write(folder.resolve("cpu.csv"), "host_", hosts, METRICS.stream().map(_ -> percent).toList());
    Walk degrees = new Walk(90, 0.005, 100_000);
    write(
        folder.resolve("readings.csv"),
        "truck_",
        trucks(),
        List.of(
            degrees,
            degrees,
            new Walk(5_000, 10, 1),
            new Walk(20, 0.6, 1),
            new Walk(360, 5, 1),
            new Walk(100, 5, 1),
            new Walk(50, 5, 10)));
    write(
        folder.resolve("diagnostics.csv"),
        "truck_",
        trucks(),
        List.of(new Walk(1, 0.01, 10), new Walk(5_000, 50, 1), new Walk(5, 0.2, 1)));
  }

  /**
   * A value between 0 and a maximum.
   *
   * @param deviation of its steps
   * @param scale it is rounded to multiples of the inverse of this
   */
  private record Walk(double most, double deviation, int scale) {
    double next(double value, SplittableRandom random) {
      return Math.clamp(value + deviation * random.nextGaussian(), 0, most);
    }

    String text(double value) {
      long rounded = Math.round(value * scale);
      return scale == 1 ? Long.toString(rounded) : Double.toString((double) rounded / scale);
    }
  }

  private void write(Path file, String prefix, int series, List<Walk> walks) throws IOException {
    SplittableRandom random = new SplittableRandom(walks.size());
    double[] values = new double[series * walks.size()];
    for (int i = 0; i < values.length; i++) {
      values[i] = random.nextDouble(walks.get(i % walks.size()).most());
    }
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      for (int step = 0; step < steps; step++) {
        String time = time((long) step * SPAN_SECONDS / steps);
        for (int each = 0, i = 0; each < series; each++) {
          out.append(time).append(',').append(prefix).append(Integer.toString(each));
          for (Walk walk : walks) {
            values[i] = walk.next(values[i], random);
            out.append(',').append(walk.text(values[i++]));
          }
          out.append('\n');
        }
      }
    }
  }
}
