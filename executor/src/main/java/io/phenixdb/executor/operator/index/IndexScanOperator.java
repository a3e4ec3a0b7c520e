package io.phenixdb.executor.operator.index;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.scan.SegmentScanOperator;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a filter through the index that has the fewest entries for it, or scans the
 * table when that is cheaper. The choice is made for the values of each run.
 */
public final class IndexScanOperator implements Operator {
  /** A scan reads this many rows in the time in which one is fetched by its id. */
  private static final int ROWS_A_FETCH = 16;

  /** So many rows are fetched without asking what a scan would cost. */
  static final int FEW_ROWS = 512;

  private final TableDefinition table;
  private final List<Candidates.Finder> alternatives = new ArrayList<>();
  private final FetchedRows rows;
  private final SegmentScanOperator scan;

  /** Whether the last run found few rows. It spares the next one a count to learn if it splits. */
  private volatile boolean foundFew;

  /**
   * The cheapest way to read the rows.
   *
   * @param candidates null to scan the table
   * @param cost in fetched rows
   */
  record Choice(@Nullable Candidates candidates, long cost) {}

  /**
   * Compiles a scan, without regard to its order.
   *
   * @param scan reads the table with the same filter and the columns of {@code plan.scan()}; more
   *     may follow them
   */
  public IndexScanOperator(
      PhysicalPlan.IndexScan plan,
      SegmentScanOperator scan,
      Function<Expression, Evaluator> compiler) {
    this.table = plan.scan().table();
    this.scan = scan;
    this.rows = new FetchedRows(plan, scan.columns(), scan.filter());
    for (List<IndexAccess> union : plan.alternatives()) {
      List<Candidates.Finder> parts = union.stream().map(one -> finder(one, compiler)).toList();
      alternatives.add(parts.size() == 1 ? parts.getFirst() : Candidates.Finder.anyOf(parts));
    }
  }

  private Candidates.Finder finder(IndexAccess access, Function<Expression, Evaluator> compiler) {
    if (access.condition() instanceof KeyCondition.Nearest nearest) {
      return new SparseNeighbors(access.index(), nearest, rows, compiler);
    }
    if (table.columns().get(access.index().columns().getFirst()).isIndexTerms()) {
      return new TermSearch(access.index(), compiler).of(access.condition());
    }
    KeyBounds bounds = bounds(access, compiler);
    return (reader, context) ->
        new Candidates.InRanges(reader, access.index(), KeyBounds.ranges(bounds.boxes(context)));
  }

  KeyBounds bounds(IndexAccess access, Function<Expression, Evaluator> compiler) {
    List<DataType> types =
        access.index().columns().stream().map(each -> table.columns().get(each).type()).toList();
    return KeyBounds.of(access.condition(), types, compiler);
  }

  FetchedRows rows() {
    return rows;
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    return open(choose(context), context);
  }

  BatchCursor open(Choice choice, ExecutionContext context) {
    Candidates candidates = choice.candidates();
    return candidates == null
        ? scan.open(context)
        : rows.all(context.transaction().read(table), candidates.open(), choice.cost(), context);
  }

  Choice choose(ExecutionContext context) {
    TableReader reader = context.transaction().read(table);
    Choice best = new Choice(null, Long.MAX_VALUE);
    for (Candidates.Finder finder : alternatives) {
      if (finder instanceof SparseNeighbors && best.cost() <= FEW_ROWS) {
        continue; // The search would cost more than these rows.
      }
      Candidates candidates = finder.find(reader, context);
      long count = candidates == null ? Long.MAX_VALUE : candidates.count();
      best = count < best.cost() ? new Choice(candidates, count) : best;
    }
    if (context.perturbation().oneIn(5, "index scan")) {
      return new Choice(null, 0);
    }
    boolean few = best.cost() <= FEW_ROWS;
    if (foundFew != few) {
      foundFew = few;
    }
    if (few) {
      return best;
    }
    long scanCost = scan.rowsToRead(context) / ROWS_A_FETCH;
    return best.cost() <= scanCost ? best : new Choice(null, scanCost);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return !foundFew && scan.splits(context) && choose(context).candidates() == null;
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    return splits(context) ? scan.split(context, most) : null;
  }
}
