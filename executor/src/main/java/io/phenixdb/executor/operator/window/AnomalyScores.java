package io.phenixdb.executor.operator.window;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.series.AnomalyDetector;
import io.phenixdb.executor.operator.series.Timeline;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.planner.plan.physical.WindowCall;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * ANOMALY_SCORE: each partition is a series. Rows without a time or a finite value get NULL and
 * leave no trace. Peers are taken by rising value, so that scores do not depend on how rows are
 * stored. Confined to one run.
 */
final class AnomalyScores {
  private static final List<Long> DAY_AND_WEEK =
      List.of(DateTimes.MICROS_PER_DAY, 7 * DateTimes.MICROS_PER_DAY);

  private final WindowCall call;
  private final Partitions partitions;
  private final ColumnVector times;
  private final DoubleColumn values;
  private final ExecutionContext context;

  /**
   * Over sorted rows.
   *
   * @param timeColumn the first key of their order
   */
  AnomalyScores(WindowCall call, Partitions partitions, int timeColumn, ExecutionContext context) {
    this.call = call;
    this.partitions = partitions;
    this.times = partitions.rows().column(timeColumn);
    this.values = (DoubleColumn) partitions.rows().column(call.arguments().getFirst());
    this.context = context;
  }

  ColumnVector compute() {
    double[] scores = new double[partitions.rows().size()];
    Arrays.fill(scores, Double.NaN);
    for (int p = 0; p < partitions.count(); p++) {
      int[] rows = measured(partitions.starts()[p], partitions.starts()[p + 1]);
      List<Long> seasons = seasons(partitions.starts()[p]);
      double[] found =
          AnomalyDetector.scores(
              clock(rows, seasons),
              Arrays.stream(rows).mapToDouble(values::get).toArray(),
              seasons,
              context::checkCancelled);
      for (int i = 0; i < rows.length; i++) {
        scores[rows[i]] = found[i];
      }
    }
    ColumnBuilder out = new ColumnBuilder(call.type());
    for (double score : scores) {
      if (Double.isNaN(score)) {
        out.appendNull();
      } else {
        out.appendDouble(score);
      }
    }
    return out.build();
  }

  private int[] measured(int from, int to) {
    int[] rows =
        IntStream.range(from, to)
            .filter(row -> !times.isNull(row) && !values.isNull(row))
            .filter(row -> Double.isFinite(values.get(row)))
            .toArray();
    int[] peers = partitions.peerStarts();
    if (Arrays.stream(rows).allMatch(row -> peers[row] == row)) {
      return rows;
    }
    return Arrays.stream(rows)
        .boxed()
        .sorted(
            Comparator.<Integer>comparingInt(row -> peers[row]).thenComparingDouble(values::get))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /** The season that the first row of a partition names, else a day and a week. */
  private List<Long> seasons(int row) {
    if (call.arguments().size() == 1) {
      return Timeline.holds(times.type()) ? DAY_AND_WEEK : List.of();
    }
    LongColumn given = (LongColumn) partitions.rows().column(call.arguments().get(1));
    if (!Timeline.holds(times.type())) {
      throw Errors.invalidArgument(
          "ANOMALY_SCORE has a season, but its rows are ordered by "
              + times.type()
              + "; order them by a DATE or TIMESTAMP");
    }
    if (given.isNull(row) || given.get(row) <= 0) {
      throw Errors.invalidArgument(
          "the season of ANOMALY_SCORE must be longer than 0; write INTERVAL '1' DAY");
    }
    return List.of(given.get(row));
  }

  /** Seasons of whole days go by the session's clock, which stands still when it is set back. */
  private long[] clock(int[] rows, List<Long> seasons) {
    if (seasons.isEmpty()) {
      return new long[0];
    }
    Timeline timeline = new Timeline(times.type(), context.zone()).forSeason(seasons.getFirst());
    long[] clock = new long[rows.length];
    long latest = Long.MIN_VALUE;
    for (int i = 0; i < rows.length; i++) {
      latest = Math.max(latest, timeline.clock(((LongColumn) times).get(rows[i])));
      clock[i] = latest;
    }
    return clock;
  }
}
