package io.phenixdb.benchmarks.text;

import io.phenixdb.benchmarks.measure.Latencies;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.SQLException;
import java.util.List;

/** Measures the CPU time of searches. Stateless. */
final class SearchTimes {
  static final int QUESTIONS = 300;

  /** Questions that are asked beforehand, for the compiler; others than those measured. */
  static final int WARM_UP = 30_000;

  private static final long MOST_WARM_UP_NANOS = 5_000_000_000L;
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private SearchTimes() {}

  /** Finds the best documents for a question. */
  @FunctionalInterface
  interface Search {
    List<Integer> best(String question) throws IOException, SQLException;
  }

  /** The times of {@link #QUESTIONS} questions, which follow {@link #WARM_UP} others. */
  static Latencies of(Search search, List<String> questions) throws IOException, SQLException {
    int found = 0;
    long warm = THREADS.getCurrentThreadCpuTime() + MOST_WARM_UP_NANOS;
    for (int i = 0; i < WARM_UP && THREADS.getCurrentThreadCpuTime() < warm; i++) {
      found += search.best(questions.get(i)).size();
    }
    long[] nanos = new long[QUESTIONS];
    for (int i = 0; i < nanos.length; i++) {
      long before = THREADS.getCurrentThreadCpuTime();
      found += search.best(questions.get(WARM_UP + i)).size();
      nanos[i] = THREADS.getCurrentThreadCpuTime() - before;
    }
    if (found < QUESTIONS) {
      throw new IllegalStateException("all searches together find " + found + " texts");
    }
    return Latencies.of(List.of(nanos));
  }
}
