package io.phenixdb.executor.operator.adaptive;

import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.MaterializedRows;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.RowCount;
import io.phenixdb.executor.operator.sort.RowComparator;
import io.phenixdb.executor.operator.sort.SortOperator;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the first rows of a sorted query in rounds. Each round reads a longer prefix of the
 * ordered sources and runs the query over it. All rows of a round are final, so the first round
 * with enough of them gives the result. The prefix at least doubles, which bounds the repeated
 * work.
 *
 * @param body the unsorted query
 */
public record IncrementalTopNOperator(
    AdaptivePlan.IncrementalTopN plan,
    List<Source> sources,
    Operator body,
    List<DataType> types,
    Evaluator limit,
    @Nullable Evaluator offset,
    Operator fallback)
    implements Operator {
  /** A round reads so many times the rows that it is expected to need. */
  private static final double MARGIN = 1.5;

  private static final double MIN_GROWTH = 2;
  private static final double MAX_GROWTH = 8;

  /**
   * A compiled source.
   *
   * @param types of its {@code width} columns and the keys behind them
   */
  public record Source(
      AdaptivePlan.OrderedSource plan,
      Operator rows,
      @Nullable SearchJoins joins,
      List<DataType> types,
      int width,
      RowComparator order) {}

  @Override
  public BatchCursor open(ExecutionContext context) {
    long count = RowCount.limit(limit, context, Long.MAX_VALUE);
    long skipped = RowCount.offset(offset, context);
    if (count == 0) {
      return Cursors.empty();
    }
    List<SourceRun> runs =
        sources.stream().map(source -> new SourceRun(source, skipped > 0, context)).toList();
    try {
      if (count <= plan.prefix().maxRows() - skipped
          && !context.perturbation().oneIn(5, "top-N")
          && firstRows(runs, count + skipped, context) instanceof MaterializedRows rows) {
        return LimitOperator.limit(Cursors.closing(rows.read(), rows::close), count, skipped);
      }
    } catch (DatabaseException e) {
      // A key may fail for a row that a join or a policy removes. Else the fallback fails too.
      if (!e.state().isCausedByValues()) {
        throw e;
      }
    } finally {
      runs.forEach(SourceRun::close);
    }
    return fallback.open(context);
  }

  /** Null if the fallback has to run. */
  private @Nullable MaterializedRows firstRows(
      List<SourceRun> runs, long wanted, ExecutionContext context) {
    AdaptivePlan.Prefix prefix = plan.prefix();
    double least = wanted + (prefix.needsTies() ? 2.0 : 0);
    double goal = prefix.selectivity() == 1 ? least : least * MARGIN / prefix.selectivity();
    if (context.perturbation().oneIn(2, "first round")) {
      goal = 1;
    }
    while (true) {
      if (confine(runs, goal > prefix.maxRows() ? Double.POSITIVE_INFINITY : goal, least)) {
        goal = least;
      }
      if (goal > prefix.maxRows()) {
        return null;
      }
      ColumnVector[] bound = null;
      for (SourceRun run : runs) {
        run.read((long) Math.ceil(goal));
        if (prefix.rejectsNulls() && run.startsWithNull()) {
          return null;
        }
        bound = run.earlier(bound);
      }
      if (prefix.omitsNulls() && (bound == null || bound[0].isNull(0))) {
        return null;
      }
      MaterializedRows rows = round(runs, bound, wanted, context);
      long found = rows.size();
      // A result that is shorter than its limit has all rows.
      if (found == wanted || (bound == null && !readSkipped(runs))) {
        return rows;
      }
      rows.close();
      goal = Math.ceil(goal) * Math.clamp(MARGIN * wanted / found, MIN_GROWTH, MAX_GROWTH);
    }
  }

  private static boolean confine(List<SourceRun> runs, double goal, double wanted) {
    boolean any = false;
    for (SourceRun run : runs) {
      any |= run.confine(goal, wanted);
    }
    return any;
  }

  private static boolean readSkipped(List<SourceRun> runs) {
    boolean any = false;
    for (SourceRun run : runs) {
      any |= run.readSkipped();
    }
    return any;
  }

  /** The first rows of the query over the source rows up to a bound. */
  private MaterializedRows round(
      List<SourceRun> runs,
      ColumnVector @Nullable [] bound,
      long wanted,
      ExecutionContext context) {
    ExecutionContext inner = context.nested(context.rowGoal());
    List<MaterializedRows> prefixes = new ArrayList<>();
    MaterializedRows rows = new MaterializedRows(this, types, inner);
    try {
      for (SourceRun run : runs) {
        prefixes.add(run.newPrefix());
        run.addPrefix(prefixes.getLast(), bound, !plan.prefix().needsTies());
        inner.setWorkingTable(run.name(), prefixes.getLast());
      }
      rows.addAll(
          new SortOperator(
              body, plan.keys(), new ConstantEvaluator(wanted, DataType.BIGINT), null, types));
      return rows;
    } catch (RuntimeException | Error failure) {
      rows.close();
      throw failure;
    } finally {
      prefixes.forEach(MaterializedRows::close);
    }
  }
}
