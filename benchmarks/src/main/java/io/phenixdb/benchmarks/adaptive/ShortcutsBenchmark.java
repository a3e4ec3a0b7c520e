package io.phenixdb.benchmarks.adaptive;

import io.phenixdb.benchmarks.adaptive.Walks.Walk;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * How many of the next two pages are among five suggestions, with shortcuts and without them, and
 * how many shortcuts pruning leaves. The run without pruning stops the clock.
 */
public final class ShortcutsBenchmark implements Benchmark {
  private record Replayed(double percent, long shortcuts) {}

  @Override
  public String name() {
    return "shortcuts";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws IOException {
    Walks walks = Walks.of(bench);
    Replayed plain = replay(walks, "PROBABILITY", true);
    Replayed unbounded = replay(walks, "SHORTCUTS", false);
    Replayed pruned = replay(walks, "SHORTCUTS", true);
    String found = "next two pages among five";
    return List.of(
        Measurement.single(found, "no shortcuts", plain.percent, "%"),
        Measurement.single(found, "no pruning", unbounded.percent, "%"),
        Measurement.single(found, "PhenixDB", pruned.percent, "%")
            .withGoal(Goal.atLeast(plain.percent)),
        Measurement.single("shortcuts at the end", "no pruning", unbounded.shortcuts, "edges"),
        Measurement.single("shortcuts at the end", "PhenixDB", pruned.shortcuts, "edges")
            .withGoal(Goal.atMost(unbounded.shortcuts - 1)));
  }

  private static Replayed replay(Walks walks, String learned, boolean timePasses) {
    int wanted = 0;
    int found = 0;
    try (Site site = new Site(walks, learned)) {
      for (int number = 0; number < walks.walks().size(); number++) {
        Walk walk = walks.walks().get(number);
        if (timePasses) {
          site.reach(walk);
        }
        site.run("BEGIN");
        int[] pages = walk.pages();
        for (int i = 0; i < pages.length; i++) {
          site.run(Site.PAGE, pages[i]);
          List<Long> suggested =
              walks.isJudged(number) ? site.numbers(Site.SUGGESTIONS, pages[i]) : List.of();
          for (int next = i + 1;
              walks.isJudged(number) && next <= i + 2 && walk.clicks().get(next);
              next++) {
            wanted++;
            found += suggested.contains((long) pages[next]) ? 1 : 0;
          }
        }
        site.run("COMMIT");
        if (number % Site.WALKS_PER_TURN == 0) {
          site.learn();
        }
      }
      long links = Arrays.stream(walks.links()).mapToLong(targets -> targets.length).sum();
      return new Replayed(
          100.0 * found / wanted, site.numbers("SELECT COUNT(*) FROM link").getFirst() - links);
    }
  }
}
