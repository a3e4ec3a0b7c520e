package io.phenixdb.executor.operator.vector;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.planner.plan.physical.NullOrder;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.vector.VectorMatches;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The nearest rows to one query, with their distances as the last column. */
final class RankedCursor implements BatchCursor {
  private final int[] columns;
  private final TableReader table;
  private final ScanStatistics statistics;
  private final VectorMatches nearest;
  private final Iterator<long[]> batches;

  /** The position of the next row among the nearest. Outside of them, rows have no distance. */
  private int position;

  RankedCursor(
      IndexMatcher index, NullDistances nulls, VectorColumn query, int count, int[] columns) {
    PhysicalPlan.VectorSearch plan = nulls.plan();
    this.columns = columns;
    this.table = nulls.context().transaction().read(plan.table());
    this.statistics = nulls.context().statistics(plan);
    boolean nullsFirst = plan.ranked() == NullOrder.FIRST;
    long[] before = nulls.find(Evaluator.ONE_ROW, 0, query.isNull(0), nullsFirst ? count : 0);
    this.nearest =
        query.isNull(0) || before.length == count
            ? VectorMatches.NONE
            : ranking(index, query, RowGoal.of(plan, nulls.context()), plan)
                .best(count - before.length);
    long[] after =
        nulls.find(Evaluator.ONE_ROW, 0, query.isNull(0), nullsFirst ? 0 : count - nearest.count());
    long[] rowIds =
        NullDistances.concat(
            NullDistances.concat(before, Arrays.copyOf(nearest.rowIds(), nearest.count())), after);
    this.batches =
        rowIds.length == 0
            ? Collections.emptyIterator()
            : table.batches(rowIds, rowIds.length, columns, statistics).iterator();
    this.position = -before.length;
  }

  /** The rounds of a top-N share one ranking, so each resumes the search. */
  private static StagedRanking ranking(
      IndexMatcher index, VectorColumn query, @Nullable RowGoal goal, PhysicalPlan plan) {
    Supplier<StagedRanking> begun = () -> index.ranking(Evaluator.ONE_ROW, 0, query.get(0));
    return goal == null ? begun.get() : goal.kept(plan, begun);
  }

  @Override
  public @Nullable Batch next() {
    if (!batches.hasNext()) {
      return null;
    }
    long[] rowIds = batches.next();
    ColumnBuilder distances = new ColumnBuilder(DataType.DOUBLE, rowIds.length);
    for (int i = 0; i < rowIds.length; i++, position++) {
      if (position >= 0 && position < nearest.count()) {
        distances.appendDouble(nearest.distances()[position]);
      } else {
        distances.appendNull();
      }
    }
    return table
        .fetch(rowIds, rowIds.length, columns, statistics)
        .beside(Batch.of(rowIds.length, distances.build()));
  }
}
