package io.phenixdb.executor.operator.adaptive;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowGoal;
import io.phenixdb.executor.operator.search.FilterSelectivity;
import io.phenixdb.executor.operator.search.Fingerprint;
import io.phenixdb.executor.operator.search.RowFinder;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.vector.RowFilter;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The joins above a search, as a filter of its rows. Thread-safe.
 *
 * @param probe the compiled {@link AdaptivePlan.Joins#probe}
 * @param share of the rows that passed last
 * @param fingerprint of the plan of the candidates
 * @param group the searches of the statement that have the same candidates, or null
 */
public record SearchJoins(
    AdaptivePlan.Joins plan,
    RowFinder finder,
    @Nullable Operator probe,
    FilterSelectivity share,
    Fingerprint fingerprint,
    @Nullable Group group) {

  /** Searches that share their candidates within an execution, as those of a hybrid rank do. */
  public static final class Group {
    /** The finder of the search that needed the candidates when it last ran, or null. */
    private final AtomicReference<@Nullable RowFinder> neededBy = new AtomicReference<>();
  }

  /**
   * Begins a run, and returns whether another search is expected to find the candidates. They then
   * cost this one nothing.
   */
  boolean begin() {
    return group != null
        && !group.neededBy.compareAndSet(finder, null)
        && group.neededBy.get() != null;
  }

  /** Whether probing with this many rows costs less than finding all candidates. */
  boolean canProbe(double rows, ExecutionContext context) {
    return probe != null
        && rows <= finder.budget(context.transaction().read(plan.table()).estimatedRows());
  }

  RowGoal.Joins open(ExecutionContext context) {
    return new Run(context);
  }

  /** As {@link #open}, with the candidates that another search needs. */
  RowGoal.Joins openShared(ExecutionContext context) {
    Run run = new Run(context);
    var _ = run.candidates();
    return run;
  }

  private final class Run implements RowGoal.Joins {
    private final ExecutionContext context;
    private final TableReader table;
    private final int[] columns =
        plan.probedColumns().stream().mapToInt(Integer::intValue).toArray();
    private final double expectedShare = share.get();
    private final AtomicReference<@Nullable RowIdSet> candidates;
    private long tested;
    private long passed;

    Run(ExecutionContext context) {
      this.context = context;
      this.candidates =
          group == null ? new AtomicReference<>() : context.once(group, AtomicReference::new);
      this.table = context.transaction().read(plan.table());
    }

    @Override
    public int accepted(long[] rowIds, int count, int[] positions) {
      RowFilter rows =
          probe == null || candidates.get() != null ? candidates() : probed(probe, rowIds, count);
      int passing = 0;
      for (int i = 0; i < count; i++) {
        if (rows.accepts(rowIds[i])) {
          positions[passing++] = i;
        }
      }
      return passing;
    }

    private RowFilter probed(Operator joins, long[] rowIds, int count) {
      ScanStatistics statistics = new ScanStatistics();
      LongStream.Builder joined = LongStream.builder();
      for (long[] some : table.batches(rowIds, count, columns, statistics)) {
        join(joins, table.peek(some, some.length, columns, statistics), joined);
      }
      long[] sorted = joined.build().sorted().distinct().toArray();
      tested += count;
      passed += sorted.length;
      share.observe(passed, tested);
      return rowId -> Arrays.binarySearch(sorted, rowId) >= 0;
    }

    private void join(Operator joins, Batch batch, LongConsumer joined) {
      ExecutionContext inner = context.nested(context.rowGoal());
      List<DataType> types =
          IntStream.range(0, columns.length).mapToObj(i -> batch.column(i).type()).toList();
      try (MaterializedRows rows = new MaterializedRows(SearchJoins.this, types, inner)) {
        rows.add(batch);
        inner.setWorkingTable(AdaptivePlan.Joins.PROBED, rows);
        try (BatchCursor cursor = joins.open(inner)) {
          while (cursor.next() instanceof Batch ids) {
            context.checkCancelled();
            for (int i = 0; i < ids.size(); i++) {
              joined.accept(((LongColumn) ids.column(0)).get(i));
            }
          }
        }
      }
    }

    @Override
    public double share() {
      return expectedShare;
    }

    @Override
    public long budget(long tableRows) {
      return probe == null ? 0 : finder.budget(tableRows);
    }

    @Override
    public boolean hasCandidates() {
      return candidates.get() != null;
    }

    @Override
    public RowIdSet candidates() {
      RowIdSet rows = candidates.get() instanceof RowIdSet known ? known : finder.find(context);
      candidates.set(rows);
      if (group != null) {
        group.neededBy.compareAndSet(null, finder);
      }
      share.observe(rows.size(), table.estimatedRows());
      return rows;
    }
  }
}
