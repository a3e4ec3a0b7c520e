package io.phenixdb.executor.monitor.cost;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.executor.monitor.cost.PlacementSolver.Option;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PlacementSolverTest {
  private static final int SEGMENTS = 6;

  /** WARM, COLD and an object store, which requests can make the dearest. */
  private static List<Option> segment(Random random) {
    double size = random.nextDouble();
    double reads = Math.pow(random.nextDouble(), 4);
    return List.of(
        new Option(size, reads),
        new Option(size * random.nextDouble(0.2, 1), 4 * reads),
        new Option(size / 10 + reads / 2, 100 * reads));
  }

  private static List<Option> allTotals(List<List<Option>> options) {
    List<Option> totals = new ArrayList<>();
    for (int number = 0; number < Math.pow(3, SEGMENTS); number++) {
      int[] chosen = new int[SEGMENTS];
      for (int i = 0, rest = number; i < SEGMENTS; i++, rest /= 3) {
        chosen[i] = rest % 3;
      }
      totals.add(PlacementSolver.total(options, chosen));
    }
    return totals;
  }

  /** The most by which one segment's choice can change a figure. */
  private static double largestStep(List<List<Option>> options, ToDoubleFunction<Option> figure) {
    return options.stream()
        .map(own -> own.stream().mapToDouble(figure).summaryStatistics())
        .mapToDouble(range -> range.getMax() - range.getMin())
        .max()
        .orElseThrow();
  }

  @Test
  void plansKeepTheirLimitAndAreWithinOneSegmentOfTheOptimum() {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed);
      List<List<Option>> options = Stream.generate(() -> segment(random)).limit(SEGMENTS).toList();
      List<Option> totals = allTotals(options);
      Option some = totals.get(random.nextInt(totals.size()));
      double maxWait = some.waitMillis() + 1e-9;
      double budget = some.hourlyCost() + 1e-9;

      Option cheap = PlacementSolver.total(options, PlacementSolver.cheapest(options, maxWait));
      Option fast = PlacementSolver.total(options, PlacementSolver.fastest(options, budget));
      assertTrue(cheap.waitMillis() <= maxWait && fast.hourlyCost() <= budget, "seed " + seed);
      double costGap = largestStep(options, Option::hourlyCost);
      double waitGap = largestStep(options, Option::waitMillis);
      for (Option other : totals) {
        assertTrue(
            other.waitMillis() > maxWait || cheap.hourlyCost() <= other.hourlyCost() + costGap,
            "seed " + seed);
        assertTrue(
            other.hourlyCost() > budget || fast.waitMillis() <= other.waitMillis() + waitGap,
            "seed " + seed);
      }
    }
  }

  @Test
  void aMiddleTierIsTakenWhereTheCheapestIsTooSlow() {
    List<List<Option>> options =
        List.of(List.of(new Option(10, 1), new Option(9.9, 4), new Option(1, 100)));
    assertArrayEquals(new int[] {1}, PlacementSolver.cheapest(options, 5));
    assertArrayEquals(new int[] {2}, PlacementSolver.cheapest(options, 100));
    assertArrayEquals(new int[] {0}, PlacementSolver.cheapest(options, 0.5));
  }
}
