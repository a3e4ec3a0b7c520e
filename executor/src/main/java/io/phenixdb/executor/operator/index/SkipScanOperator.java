package io.phenixdb.executor.operator.index;

import static io.phenixdb.executor.operator.index.IndexScanOperator.FEW_ROWS;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.index.IndexScanOperator.Choice;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SkipScan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Returns the first rows of each group of an index, such as the last reading of each device. If the
 * groups turn out to be too many for that to pay, it returns all rows that pass the filter.
 */
public final class SkipScanOperator implements Operator {
  /** The reader of all rows costs more than the scan, so the seeks may too. */
  private static final int BUDGET_FACTOR = 4;

  /** No run keeps more row ids. */
  private static final long MAX_BUDGET = 1 << 22;

  private final TableDefinition table;
  private final SkipScan skip;
  private final IndexScanOperator all;
  private final GroupRanges groups;
  private final Evaluator limit;
  private final @Nullable Evaluator offset;

  /**
   * Compiles a scan that may skip.
   *
   * @param all returns all rows of the scan
   */
  public SkipScanOperator(
      PhysicalPlan.IndexScan plan,
      IndexScanOperator all,
      Function<Expression, Evaluator> compiler) {
    this.table = plan.scan().table();
    this.skip = Objects.requireNonNull(plan.skip());
    this.all = all;
    this.groups = new GroupRanges(table, skip.access(), skip.width(), compiler);
    this.limit = compiler.apply(skip.limit());
    this.offset = skip.offset() == null ? null : compiler.apply(skip.offset());
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    Choice choice = all.choose(context);
    BatchCursor first = firstRows(choice, context);
    return first == null ? all.open(choice, context) : first;
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return all.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    if (!splits(context)) {
      return null;
    }
    BatchCursor first = firstRows(all.choose(context), context);
    return first == null ? all.split(context, most) : Morsels.single(first);
  }

  /** Null if reading all rows is cheaper. */
  private @Nullable BatchCursor firstRows(Choice choice, ExecutionContext context) {
    boolean forced = context.perturbation().oneIn(2, "skip scan");
    long wanted = wantedRows(context);
    if (wanted < 0 || (choice.cost() <= FEW_ROWS && !forced)) {
      return null;
    }
    TableReader reader = context.transaction().read(table);
    long budget = forced ? MAX_BUDGET : Math.min(MAX_BUDGET, BUDGET_FACTOR * choice.cost());
    long[] rowIds = new GroupWalk(skip, groups, all.rows(), reader, context).find(wanted, budget);
    return rowIds == null
        ? null
        : all.rows().all(reader, Candidates.RowIds.of(rowIds), rowIds.length, context);
  }

  /** Negative if there is no valid limit, which is left to the operator above. */
  private long wantedRows(ExecutionContext context) {
    long skipped = offset != null && offset.value(context) instanceof Long count ? count : 0;
    return limit.value(context) instanceof Long rows && rows >= 0 && skipped >= 0
        ? rows + skipped
        : -1;
  }
}
