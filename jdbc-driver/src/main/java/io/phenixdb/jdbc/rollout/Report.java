package io.phenixdb.jdbc.rollout;

import io.phenixdb.jdbc.rollout.RolloutMXBean.Difference;
import io.phenixdb.jdbc.rollout.RolloutMXBean.ShadowedStatement;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** The counters, differences and latencies of a rollout, in bounded memory. Thread-safe. */
final class Report {
  private static final Logger LOG = Logger.getLogger("io.phenixdb.jdbc.rollout");
  private static final int MAX_DIFFERENCES = 100;
  private static final int MAX_STATEMENTS = 500;

  /** What is counted. */
  enum Counter {
    OLD_READS("oldReads"),
    NEW_READS("newReads"),
    FALLBACKS("fallbacks"),
    SECOND_WRITES("secondWrites"),
    MISSED_WRITES("missedWrites"),
    SHADOW_MATCHES("shadowMatches"),
    SHADOW_MISMATCHES("shadowMismatches"),
    SHADOW_ERRORS("shadowErrors"),
    SHADOWS_SKIPPED("shadowsSkipped");

    private final String label;

    Counter(String label) {
      this.label = label;
    }
  }

  private final String name;
  private final LongAdder[] counts = new LongAdder[Counter.values().length];
  private final Deque<Difference> differences = new ArrayDeque<>();
  private final Map<String, ShadowedStatement> statements = new LinkedHashMap<>();

  Report(String name) {
    this.name = name;
    Arrays.setAll(counts, i -> new LongAdder());
  }

  @SuppressWarnings("EnumOrdinal") // An array is the cheapest map on the path of every read.
  void count(Counter counter) {
    counts[counter.ordinal()].increment();
  }

  /** Adds a difference. It is logged unless the list has one of this kind for this statement. */
  void add(String kind, String sql, String detail) {
    boolean repeated;
    synchronized (this) {
      repeated = differences.stream().anyMatch(d -> d.kind().equals(kind) && d.sql().equals(sql));
      if (differences.size() == MAX_DIFFERENCES) {
        differences.removeFirst();
      }
      differences.addLast(new Difference(Instant.now().toString(), kind, sql, detail));
    }
    log(
        repeated ? Level.FINE : Level.WARNING,
        kind + ": " + detail + (sql.isEmpty() ? "" : ": " + sql));
  }

  void log(Level level, String message) {
    LOG.log(level, () -> "rollout " + name + ": " + message);
  }

  /** Records the comparison of a shadowed read; {@code difference} is null if it found none. */
  void compared(String sql, @Nullable String difference, long oldNanos, long newNanos) {
    double oldMillis = oldNanos / 1e6;
    double newMillis = newNanos / 1e6;
    synchronized (this) {
      ShadowedStatement before =
          Objects.requireNonNullElse(
              statements.remove(sql), new ShadowedStatement(sql, 0, 0, 0, 0, 0, 0));
      long count = before.comparisons() + 1;
      statements.put(
          sql,
          new ShadowedStatement(
              sql,
              count,
              before.mismatches() + (difference == null ? 0 : 1),
              before.oldMeanMillis() + (oldMillis - before.oldMeanMillis()) / count,
              before.newMeanMillis() + (newMillis - before.newMeanMillis()) / count,
              Math.max(before.oldMaxMillis(), oldMillis),
              Math.max(before.newMaxMillis(), newMillis)));
      if (statements.size() > MAX_STATEMENTS) {
        statements.remove(statements.keySet().iterator().next());
      }
    }
    String times = String.format(Locale.ROOT, "old %.3f ms, new %.3f ms", oldMillis, newMillis);
    if (difference == null) {
      log(Level.FINE, "equal results (" + times + "): " + sql);
    } else {
      add("result", sql, difference + " (" + times + ")");
    }
    count(difference == null ? Counter.SHADOW_MATCHES : Counter.SHADOW_MISMATCHES);
  }

  Map<String, Long> counters() {
    Map<String, Long> all = new LinkedHashMap<>();
    Counter[] counters = Counter.values();
    for (int i = 0; i < counters.length; i++) {
      all.put(counters[i].label, counts[i].sum());
    }
    return all;
  }

  synchronized List<Difference> differences() {
    return List.copyOf(differences);
  }

  synchronized List<ShadowedStatement> statements() {
    return List.copyOf(statements.values());
  }

  synchronized void clear() {
    Arrays.stream(counts).forEach(LongAdder::reset);
    differences.clear();
    statements.clear();
  }
}
