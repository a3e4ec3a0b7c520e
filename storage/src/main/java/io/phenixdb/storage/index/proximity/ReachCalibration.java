package io.phenixdb.storage.index.proximity;

import io.phenixdb.storage.index.vector.HeldBackQueries;
import io.phenixdb.storage.index.vector.RecallEstimate;
import io.phenixdb.storage.index.vector.SearchGoal;
import io.phenixdb.storage.index.vector.StructureReader;
import io.phenixdb.storage.index.vector.StructureWriter;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntToDoubleFunction;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Effort} for each accuracy, measured with the graph's own vectors as queries. An
 * accuracy has none if the index achieves it at a lower cost without the graph. Immutable.
 */
final class ReachCalibration {
  /** The cost of an estimate during a walk, in one-bit codes that the tree scans. */
  static final int ESTIMATE_COST = 6;

  private static final int MIN_ACCURACY = 80;
  private static final int ACCURACIES = 100 - MIN_ACCURACY;

  static final ReachCalibration NONE = new ReachCalibration(new Effort[ACCURACIES]);
  static final ReachCalibration ASSUMED =
      new ReachCalibration(Collections.nCopies(ACCURACIES, Effort.ASSUMED).toArray(Effort[]::new));

  /** The cost of ranking a vector, in estimates. */
  private static final int RANK_COST = 8;

  private static final double MIN_MARGIN = 0.01;
  private static final double MAX_MARGIN = 2;
  private static final double STEP = 1.1;

  private final @Nullable Effort[] efforts;

  private ReachCalibration(@Nullable Effort[] efforts) {
    this.efforts = efforts;
  }

  /** The effort for an accuracy below 100, or null. */
  @Nullable Effort effort(int accuracyPercent) {
    return efforts[Math.max(0, accuracyPercent - MIN_ACCURACY)];
  }

  boolean isUseful() {
    return Arrays.stream(efforts).anyMatch(Objects::nonNull);
  }

  /**
   * Tries growing reaches until each accuracy is promised, or the tree is cheaper. A filter that
   * accepts a tenth of the rows gives the walks of width 100.
   *
   * @param firstRecent the first node that was added since the last measurement; the promises must
   *     also hold for these nodes alone, because data may drift
   * @param treeCodes the codes that the tree scans for an accuracy
   */
  static ReachCalibration measure(Graph graph, int firstRecent, IntToDoubleFunction treeCodes) {
    int linked = graph.links().count();
    boolean drifted = firstRecent > 0 && (linked - firstRecent) * 50L >= linked;
    List<HeldBackQueries> samples =
        drifted ? List.of(sample(graph, 0), sample(graph, firstRecent)) : List.of(sample(graph, 0));
    Sweep narrow = new Sweep(graph, samples, 0);
    Sweep wide = new Sweep(graph, samples, 1);
    IntToDoubleFunction maxCost = accuracy -> treeCodes.applyAsDouble(accuracy) / ESTIMATE_COST;
    @Nullable Effort[] efforts = new Effort[ACCURACIES];
    for (int accuracy = MIN_ACCURACY;
        accuracy < 100 && narrow.reach(accuracy, MAX_MARGIN, maxCost.applyAsDouble(99));
        accuracy++) {
      if (narrow.cost < maxCost.applyAsDouble(accuracy)) {
        var _ = wide.reach(accuracy, narrow.margin, Double.MAX_VALUE);
        efforts[accuracy - MIN_ACCURACY] =
            new Effort(
                narrow.margin,
                wide.margin,
                narrow.cost,
                wide.cost,
                narrow.recalls.getFirst().mean());
      }
    }
    return new ReachCalibration(efforts);
  }

  private static HeldBackQueries sample(Graph graph, int firstNode) {
    int linked = graph.links().count();
    SplittableRandom random = new SplittableRandom(linked);
    return HeldBackQueries.draw(
        graph.store(),
        graph.space().distance(),
        2,
        HeldBackQueries.wanted(graph.store()),
        () -> graph.nodes().rowId(random.nextInt(firstNode, linked)));
  }

  /**
   * Measurements with growing margins at one point of the samples. Each query walks around the rows
   * that it leaves out.
   */
  private static final class Sweep {
    private final Graph graph;
    private final List<HeldBackQueries> samples;
    private final int point;

    private double margin = MIN_MARGIN;
    private double slack;
    private double cost;
    private List<RecallEstimate> recalls = List.of();

    Sweep(Graph graph, List<HeldBackQueries> samples, int point) {
      this.graph = graph;
      this.samples = samples;
      this.point = point;
    }

    /** Raises the margin until an accuracy is promised, or returns false at a limit. */
    boolean reach(int accuracyPercent, double maxMargin, double maxCost) {
      if (slack != RankedRows.slack(accuracyPercent)) {
        slack = RankedRows.slack(accuracyPercent);
        measure();
      }
      while (!recalls.stream().allMatch(recall -> recall.promises(accuracyPercent / 100.0))) {
        if (margin >= maxMargin || cost > maxCost) {
          return false;
        }
        margin = Math.min(maxMargin, Math.max(margin * STEP, margin + MIN_MARGIN));
        measure();
      }
      return true;
    }

    private void measure() {
      LongAdder costs = new LongAdder();
      recalls =
          samples.stream()
              .map(sample -> sample.recall(point, sample.count(), () -> search(costs)))
              .toList();
      cost =
          Math.max(
              1,
              costs.doubleValue()
                  / Math.max(1, samples.stream().mapToInt(HeldBackQueries::count).sum()));
    }

    private HeldBackQueries.Search search(LongAdder costs) {
      GraphSearch search = new GraphSearch(graph);
      Effort effort = new Effort(margin, margin, 1, 1, Double.NaN);
      return (query, filter, rows) -> {
        SearchGoal goal = SearchGoal.of(query.ranking(), filter, rows);
        search.beginWalk(goal, List.copyOf(query.leftOut()));
        costs.add(-graph.unlinked() - search.estimated());
        var _ = search.collect(goal, effort, 0, graph.nodes().count()) && search.rank(goal, slack);
        costs.add(search.estimated() + (long) RANK_COST * search.ranked());
      };
    }
  }

  void write(StructureWriter out) throws IOException {
    for (Effort effort : efforts) {
      out.writeInt(effort == null ? 0 : 1);
      if (effort != null) {
        for (double value :
            List.of(
                effort.margin(),
                effort.wideMargin(),
                effort.cost(),
                effort.wideCost(),
                effort.recall())) {
          out.writeDouble(value);
        }
      }
    }
  }

  static ReachCalibration read(StructureReader in) {
    @Nullable Effort[] efforts = new Effort[ACCURACIES];
    for (int i = 0; i < efforts.length; i++) {
      if (in.readInt(0, 1) == 1) {
        efforts[i] =
            new Effort(
                in.readDouble(),
                in.readDouble(),
                in.readDouble(),
                in.readDouble(),
                in.readDouble());
      }
    }
    return new ReachCalibration(efforts);
  }
}
