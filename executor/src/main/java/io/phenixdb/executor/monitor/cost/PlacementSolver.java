package io.phenixdb.executor.monitor.cost;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;

/**
 * Chooses one option for each segment: a multiple-choice knapsack problem, solved greedily. From
 * the fastest placement, it takes the changes that save most money per added waiting first. The
 * result is within one segment's change of the optimum. Stateless.
 */
final class PlacementSolver {
  /**
   * A place for a segment, or the sums of a placement.
   *
   * @param waitMillis the time of an hour's reads
   */
  record Option(double hourlyCost, double waitMillis) {}

  /** A change of a segment's option. */
  private record Step(int segment, int from, int to, double saved, double addedMillis) {
    double millisPerSaving() {
      return addedMillis / saved;
    }
  }

  private PlacementSolver() {}

  /**
   * The cheapest placement whose waiting stays within a limit; the fastest if none does.
   *
   * @param options of each segment; of equally fast ones, the first is the start
   * @return the position of each segment's option
   */
  static int[] cheapest(List<List<Option>> options, double maxWaitMillis) {
    return solve(options, Double.NEGATIVE_INFINITY, maxWaitMillis);
  }

  /** The fastest placement within a budget; the cheapest if none is. */
  static int[] fastest(List<List<Option>> options, double hourlyBudget) {
    return solve(options, hourlyBudget, Double.POSITIVE_INFINITY);
  }

  private static int[] solve(List<List<Option>> options, double enoughCost, double maxWaitMillis) {
    int[] chosen = options.stream().mapToInt(PlacementSolver::fastestOption).toArray();
    PriorityQueue<Step> steps =
        new PriorityQueue<>(
            Comparator.comparingDouble(Step::millisPerSaving).thenComparing(step -> -step.saved()));
    for (int segment = 0; segment < chosen.length; segment++) {
      addSteps(options.get(segment), segment, chosen[segment], steps);
    }
    Option total = total(options, chosen);
    while (!steps.isEmpty() && total.hourlyCost() > enoughCost) {
      Step step = steps.remove();
      double waitMillis = total.waitMillis() + step.addedMillis();
      if (chosen[step.segment()] == step.from()
          && (waitMillis <= maxWaitMillis || step.addedMillis() <= 0)) {
        chosen[step.segment()] = step.to();
        total = new Option(total.hourlyCost() - step.saved(), waitMillis);
        addSteps(options.get(step.segment()), step.segment(), step.to(), steps);
      }
    }
    return chosen;
  }

  private static int fastestOption(List<Option> options) {
    int best = 0;
    for (int i = 1; i < options.size(); i++) {
      best = options.get(i).waitMillis() < options.get(best).waitMillis() ? i : best;
    }
    return best;
  }

  private static void addSteps(List<Option> options, int segment, int from, Queue<Step> steps) {
    Option now = options.get(from);
    for (int to = 0; to < options.size(); to++) {
      double saved = now.hourlyCost() - options.get(to).hourlyCost();
      if (saved > 0) {
        steps.add(
            new Step(segment, from, to, saved, options.get(to).waitMillis() - now.waitMillis()));
      }
    }
  }

  /** The sums of the chosen options. */
  static Option total(List<List<Option>> options, int[] chosen) {
    double cost = 0;
    double waitMillis = 0;
    for (int segment = 0; segment < chosen.length; segment++) {
      cost += options.get(segment).get(chosen[segment]).hourlyCost();
      waitMillis += options.get(segment).get(chosen[segment]).waitMillis();
    }
    return new Option(cost, waitMillis);
  }
}
