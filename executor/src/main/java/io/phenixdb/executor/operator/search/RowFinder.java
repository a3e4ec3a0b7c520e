package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Gather;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds a superset of the rows whose ids a plan gives. If the plan ends with a lookup in an index,
 * that is the index's entries, and no row is read. Thread-safe.
 */
public final class RowFinder {
  // In nanoseconds, like the planner's costs.
  private static final long SEEK_COST = 500;
  private static final long FETCH_COST = 100;
  private static final long SCAN_COST = 35;
  private static final long CANDIDATE_COST = 3_000;

  /** So many candidates may always be tested. */
  private static final long MIN_BUDGET = 100;

  private final Operator input;
  private final @Nullable Entries entries;
  private final double plannedCost;

  /** Of finding the rows and searching among them, as of the last run; 0 before the first. */
  private volatile long cost;

  /** The entries of an index for keys that are computed from each input row. */
  private record Entries(TableDefinition table, LookupIndex index, List<Evaluator> keys) {}

  private RowFinder(Operator input, @Nullable Entries entries, double plannedCost) {
    this.input = input;
    this.entries = entries;
    this.plannedCost = plannedCost;
  }

  /**
   * Compiles a plan whose first column is a row id.
   *
   * @param cost the planner's estimate, or 0
   */
  public static RowFinder of(
      PhysicalPlan plan,
      double cost,
      Function<PhysicalPlan, Operator> plans,
      Function<Expression, Evaluator> expressions) {
    PhysicalPlan last = plan;
    int column = 0;
    while (last instanceof PhysicalPlan.Project project
        && project.expressions().get(column) instanceof Expression.Column below) {
      last = project.input();
      column = below.index();
    }
    if (last instanceof PhysicalPlan.KeyLookup lookup
        && lookup.index() instanceof LookupIndex index) {
      return new RowFinder(
          _ -> Cursors.of(Evaluator.ONE_ROW),
          new Entries(lookup.table(), index, lookup.keyValues().stream().map(expressions).toList()),
          cost);
    }
    if (last instanceof PhysicalPlan.KeyLookupJoin join
        && join.index() instanceof LookupIndex index
        && column >= join.input().columns().size()) {
      return new RowFinder(
          plans.apply(join.input()),
          new Entries(join.table(), index, join.keyValues().stream().map(expressions).toList()),
          cost);
    }
    return new RowFinder(plans.apply(plan), null, cost);
  }

  /** Whether it gives exactly the rows of its plan, which it has to read for that. */
  boolean isExact() {
    return entries == null;
  }

  /** The number of candidates that a search can test for the cost of using this finder. */
  public long budget(long tableRows) {
    double known = cost > 0 ? cost : isExact() ? plannedCost : plannedCost * SCAN_COST / FETCH_COST;
    return MIN_BUDGET + (long) (known > 0 ? known / CANDIDATE_COST : Math.sqrt(tableRows));
  }

  /** Finds the rows for the values of one run. */
  public RowIdSet find(ExecutionContext context) {
    RowIdSet rows = new RowIdSet();
    long inputRows = 0;
    try (BatchCursor cursor = Gather.open(input, context)) {
      while (cursor.next() instanceof Batch batch) {
        context.checkCancelled();
        inputRows += batch.size();
        if (entries != null) {
          collect(entries, batch, rows, context);
        } else {
          for (int i = 0; i < batch.size(); i++) {
            rows.add(((LongColumn) batch.column(0)).get(i));
          }
        }
      }
    }
    cost =
        1
            + SCAN_COST * rows.size()
            + (isExact()
                ? Math.max((long) plannedCost, FETCH_COST * inputRows)
                : SEEK_COST * inputRows);
    return rows;
  }

  private static void collect(
      Entries entries, Batch input, RowIdSet rows, ExecutionContext context) {
    if (input.size() == 0) {
      return;
    }
    TableReader table = context.transaction().read(entries.table);
    ColumnVector[] columns =
        entries.keys.stream().map(key -> key.evaluate(input, context)).toArray(ColumnVector[]::new);
    int[] complete = new int[input.size()];
    int count = 0;
    for (int row = 0; row < input.size(); row++) {
      boolean hasNull = false;
      for (ColumnVector column : columns) {
        hasNull |= column.isNull(row);
      }
      if (!hasNull) {
        complete[count++] = row;
      }
    }
    table.collectEntries(
        entries.index, Batch.of(input.size(), columns).select(complete, count), rows);
  }
}
