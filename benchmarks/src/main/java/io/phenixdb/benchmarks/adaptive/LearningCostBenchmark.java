package io.phenixdb.benchmarks.adaptive;

import io.phenixdb.benchmarks.adaptive.Walks.Walk;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import javax.sql.DataSource;

/**
 * The share of learning in the CPU time of a site that shows each page with five suggestions.
 * Learning is the learner's turns, and what a read costs more than one with {@code
 * implicit_learning = off}. Both are measured in one thread. They are compared with that thread's
 * time, and with the time of a server's threads for the same pages.
 */
public final class LearningCostBenchmark implements Benchmark {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  @Override
  public String name() {
    return "learning-cost";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws IOException, SQLException {
    Walks walks = Walks.of(bench);
    var _ = replay(walks, 1); // Compiles the code.
    return replay(walks, serverMicros(walks));
  }

  /** The CPU time of the server for a page, after four fifths of some walks have warmed it up. */
  private static double serverMicros(Walks all) throws SQLException {
    Walks walks = new Walks(all.links(), all.walks().subList(0, all.walks().size() / 2));
    try (Site site = new Site(walks, "PROBABILITY")) {
      DataSource pool = site.pool(1);
      long startNanos = 0;
      int pages = 0;
      for (int number = 0; number < walks.walks().size(); number++) {
        if (!walks.isJudged(number - 1)) {
          startNanos = nanosOfOtherThreads();
          pages = 0;
        }
        for (int page : walks.walks().get(number).pages()) {
          try (Connection connection = pool.getConnection()) {
            var _ = Site.query(connection, Site.CONTEXT, "visit " + number);
            var _ = Site.query(connection, Site.PAGE, page);
            var _ = Site.query(connection, Site.SUGGESTIONS, page);
            connection.commit();
          }
          pages++;
        }
        if (number % Site.WALKS_PER_TURN == 0) {
          site.learn();
        }
      }
      return (nanosOfOtherThreads() - startNanos) / 1000.0 / pages;
    }
  }

  /** Those of the compiler and the garbage collector are not among them. */
  private static long nanosOfOtherThreads() {
    return Arrays.stream(THREADS.getAllThreadIds())
        .filter(id -> id != Thread.currentThread().threadId())
        .map(id -> Math.max(0, THREADS.getThreadCpuTime(id)))
        .sum();
  }

  private static List<Measurement> replay(Walks walks, double serverMicros) {
    long plain = 0;
    long teaching = 0;
    long suggesting = 0;
    long turns = 0;
    try (Site site = new Site(walks, "PROBABILITY")) {
      for (int from = 0; from < walks.walks().size(); from += Site.WALKS_PER_TURN) {
        List<Walk> some =
            walks.walks().subList(from, Math.min(walks.walks().size(), from + Site.WALKS_PER_TURN));
        site.run("SET implicit_learning = on");
        teaching += cpuNanos(() -> each(site, some, Site.PAGE));
        site.run("SET implicit_learning = off");
        plain += cpuNanos(() -> each(site, some, Site.PAGE));
        suggesting +=
            cpuNanos(() ->
                some.forEach(walk ->
                    Arrays.stream(walk.pages()).forEach(page -> site.run(Site.SUGGESTIONS, page))));
        turns += cpuNanos(site::learn);
      }
    }
    double micros = 1000.0 * walks.walks().stream().mapToInt(walk -> walk.pages().length).sum();
    double share = 100.0 * (teaching - plain + turns) / (teaching + suggesting + turns);
    return List.of(
        Measurement.single(
            "CPU time of a read that teaches nothing", "PhenixDB", plain / micros, "us"),
        Measurement.single("CPU time of a read that teaches", "PhenixDB", teaching / micros, "us"),
        Measurement.single("CPU time of the learner for a read", "PhenixDB", turns / micros, "us"),
        Measurement.single("CPU time of five suggestions", "PhenixDB", suggesting / micros, "us"),
        Measurement.single("CPU time of a server for a page", "PhenixDB", serverMicros, "us"),
        Measurement.single("learning's share in this process", "PhenixDB", share, "%")
            .withGoal(Goal.atMost(5)),
        Measurement.single(
                "learning's share in a server",
                "PhenixDB",
                100 * (teaching - plain + turns) / (serverMicros * micros + turns),
                "%")
            .withGoal(Goal.atMost(5)));
  }

  private static void each(Site site, List<Walk> walks, String query) {
    for (Walk walk : walks) {
      site.run("BEGIN");
      Arrays.stream(walk.pages()).forEach(page -> site.run(query, page));
      site.run("COMMIT");
    }
  }

  private static long cpuNanos(Runnable work) {
    long start = THREADS.getCurrentThreadCpuTime();
    work.run();
    return THREADS.getCurrentThreadCpuTime() - start;
  }
}
