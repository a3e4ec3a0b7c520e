package io.phenixdb.migration.step;

import java.io.PrintWriter;
import java.time.Duration;
import java.util.Locale;

/** Counts the changes that a follower has moved, and prints its lag. Confined to one thread. */
final class Lag {
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(30);

  private final PrintWriter out;
  private long changes;
  private long printedChanges = -1;
  private long printedNanos = System.nanoTime() - INTERVAL.toNanos();
  private boolean printedLag;

  Lag(PrintWriter out) {
    this.out = out;
  }

  /** Records committed changes, and how far the copy is behind after them. */
  void record(String direction, long moreChanges, Duration behind) {
    changes += moreChanges;
    Duration wait = changes != printedChanges || printedLag ? INTERVAL : IDLE_INTERVAL;
    if (System.nanoTime() - printedNanos >= wait.toNanos()) {
      out.printf(
          Locale.ROOT,
          "%s: %d changes applied, lag %.1f s%n",
          direction,
          changes,
          Math.max(0, behind.toMillis()) / 1000.0);
      printedChanges = changes;
      printedNanos = System.nanoTime();
      printedLag = behind.isPositive();
    }
  }
}
