package io.phenixdb.executor.operator.adaptive;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One ordered source during one run of a top-N. Confined to one thread. */
final class SourceRun implements AutoCloseable {
  // The rows that a search must need for each result row before it applies its joins.
  private static final double WORTH_PROBES = 5;
  private static final double WORTH_CANDIDATES = 12;

  private final IncrementalTopNOperator.Source source;
  private final ExecutionContext context;
  private final boolean sharesCandidates;
  private final RowGoal series;
  private boolean confined;
  private MaterializedRows rows;
  private @Nullable Batch last;
  private boolean exhausted;
  private boolean startsWithNull;

  SourceRun(IncrementalTopNOperator.Source source, boolean hasOffset, ExecutionContext context) {
    this.source = source;
    this.context = context;
    this.sharesCandidates = source.joins() instanceof SearchJoins joins && joins.begin();
    this.series =
        source.joins() instanceof SearchJoins joins
            ? new RowGoal(
                () -> sharesCandidates ? joins.openShared(context) : joins.open(context),
                joins.fingerprint().in(context),
                hasOffset)
            : new RowGoal(null, 0, hasOffset);
    this.rows = new MaterializedRows(source, source.types(), context);
  }

  String name() {
    return source.plan().name();
  }

  /**
   * Lets a search apply the joins above it if that is cheaper than a goal, and says if it does so
   * from now on.
   *
   * @param wanted the goal with those joins
   */
  boolean confine(double goal, double wanted) {
    if (!(source.joins() instanceof SearchJoins joins) || confined || exhausted) {
      return false;
    }
    double breakEven =
        joins.canProbe(goal, context)
            ? wanted * WORTH_PROBES
            : Math.max(wanted * WORTH_CANDIDATES, joins.plan().candidatesFrom());
    // The search may have begun to apply them, as it did for an earlier page.
    confined =
        (sharesCandidates || goal > breakEven || series.joins() != null)
            && series.confine() != null;
    return confined;
  }

  /** Lets a search return the rows that its order has skipped, and says whether there are any. */
  boolean readSkipped() {
    boolean any = series.askForSkipped();
    exhausted &= !any;
    return any;
  }

  /** Replaces its rows by the first {@code goal} ones. */
  void read(long goal) {
    if (exhausted) {
      return;
    }
    rows.close();
    rows = new MaterializedRows(source, source.types(), context);
    try (BatchCursor cursor = source.rows().open(context.nested(series.withRows(goal)))) {
      while (cursor.next() instanceof Batch batch) {
        context.checkCancelled();
        if (batch.size() > 0) {
          startsWithNull |= source.order().keys(batch)[0].isNull(0);
          rows.add(batch);
          last = Columns.dense(LimitOperator.range(batch, batch.size() - 1, 1));
        }
      }
    }
    exhausted = rows.size() < goal;
  }

  boolean startsWithNull() {
    return startsWithNull;
  }

  /** The earlier of some keys and those of its last row. Null stands for the end of all rows. */
  ColumnVector @Nullable [] earlier(ColumnVector @Nullable [] bound) {
    if (exhausted || last == null) {
      return bound;
    }
    ColumnVector[] own = source.order().keys(last);
    return bound == null || source.order().compare(own, 0, bound, 0, 0) < 0 ? own : bound;
  }

  /** Adds its rows up to a bound, without their keys. */
  void addPrefix(MaterializedRows prefix, ColumnVector @Nullable [] bound, boolean inclusive) {
    int[] columns = IntStream.range(0, source.width()).toArray();
    try (BatchCursor cursor = rows.read()) {
      while (cursor.next() instanceof Batch batch) {
        ColumnVector[] keys = source.order().keys(batch);
        int[] positions = new int[batch.size()];
        int count = 0;
        for (int row = 0; row < positions.length; row++) {
          if (bound == null
              || source.order().compare(keys, row, bound, 0, 0) < (inclusive ? 1 : 0)) {
            positions[count++] = row;
          }
        }
        prefix.add(batch.project(columns).select(positions, count));
      }
    }
  }

  /** Empty rows for {@link #addPrefix}. */
  MaterializedRows newPrefix() {
    return new MaterializedRows(source, source.types().subList(0, source.width()), context);
  }

  @Override
  public void close() {
    rows.close();
  }
}
