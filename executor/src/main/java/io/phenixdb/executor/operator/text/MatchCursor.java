package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.search.RowCondition;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.text.postings.TextMatches;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Fetches rows that match, with their scores. Confined to one thread. */
final class MatchCursor implements BatchCursor {
  private final PhysicalPlan.TextSearch plan;
  private final TextMatches matches;
  private final boolean nullScores;
  private final @Nullable RowCondition condition;
  private final ExecutionContext context;
  private final TableReader table;
  private final int[] columns;
  private final int[] filterColumns;
  private int at;

  /**
   * A cursor.
   *
   * @param condition that rows must pass, or null when all do
   */
  MatchCursor(
      PhysicalPlan.TextSearch plan,
      TextMatches matches,
      boolean nullScores,
      @Nullable RowCondition condition,
      ExecutionContext context) {
    this.plan = plan;
    this.matches = matches;
    this.nullScores = nullScores;
    this.condition = condition;
    this.context = context;
    this.table = context.transaction().read(plan.table());
    this.columns = plan.tableColumns().stream().mapToInt(Integer::intValue).toArray();
    this.filterColumns = plan.filterColumns().stream().mapToInt(Integer::intValue).toArray();
  }

  @Override
  public @Nullable Batch next() {
    while (at < matches.count()) {
      context.checkCancelled();
      int to = Math.min(matches.count(), at + Batch.TARGET_ROWS);
      long[] ahead = Arrays.copyOfRange(matches.rowIds(), at, to);
      to = at + table.batchRows(ahead, to - at, columns, context.statistics(plan));
      to = at + table.batchRows(ahead, to - at, filterColumns, context.statistics(plan));
      long[] rowIds = Arrays.copyOf(ahead, to - at);
      double[] scores = Arrays.copyOfRange(matches.scores(), at, to);
      at = to;
      int count = condition == null ? rowIds.length : keep(condition, rowIds, scores);
      if (count > 0) {
        return batch(rowIds, scores, count);
      }
    }
    return null;
  }

  /** Moves the rows that pass to the front. */
  private int keep(RowCondition passing, long[] rowIds, double[] scores) {
    Batch rows = table.peek(rowIds, rowIds.length, filterColumns, context.statistics(plan));
    int[] positions = new int[rowIds.length];
    int count = passing.passing(null, 0, rows, positions);
    for (int i = 0; i < count; i++) {
      rowIds[i] = rowIds[positions[i]];
      scores[i] = scores[positions[i]];
    }
    return count;
  }

  private Batch batch(long[] rowIds, double[] scores, int count) {
    Batch rows = table.fetch(rowIds, count, columns, context.statistics(plan));
    ColumnVector[] all = new ColumnVector[columns.length + 1];
    for (int i = 0; i < columns.length; i++) {
      all[i] = rows.column(i);
    }
    long[] nulls = null;
    if (nullScores) {
      nulls = new long[Math.ceilDiv(count, Long.SIZE)];
      Arrays.fill(nulls, -1L);
      nulls[nulls.length - 1] >>>= -count;
    }
    all[columns.length] = new DoubleColumn(DataType.DOUBLE, scores, nulls, count);
    return Batch.of(count, all);
  }
}
