package io.phenixdb.executor.operator.scan;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.function.number.IntegerFunctions;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.NumberFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The condition of {@code TABLESAMPLE SYSTEM} in the filter of a scan, by which the scan skips runs
 * of rows. The filter still decides which rows are returned.
 *
 * @param seed constant
 * @param share of the runs that pass
 */
public record SampledRuns(Evaluator seed, double share) {
  /** With a larger share, few blocks are skipped and the others are read in many pieces. */
  private static final double MAX_SHARE = 0.25;

  /** The sample in a scan's filter, or null. */
  public static @Nullable SampledRuns of(
      PhysicalPlan.SegmentScan scan, Function<Expression, Evaluator> compiler) {
    return in(scan.filter(), scan.tableColumns(), compiler);
  }

  private static @Nullable SampledRuns in(
      @Nullable Expression condition,
      List<Integer> columns,
      Function<Expression, Evaluator> compiler) {
    if (!(condition instanceof Expression.Call call)) {
      return null;
    }
    List<Expression> operands = call.arguments();
    if (call.function() == LogicOperator.AND) {
      return operands.stream()
          .map(each -> in(each, columns, compiler))
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(null);
    }
    return call.function() == LogicOperator.LESS
            && operands.getFirst() instanceof Expression.Call chance
            && chance.function() == NumberFunction.SEEDED_RANDOM
            && isRun(chance.arguments().getFirst(), columns)
            && operands.getLast() instanceof Expression.Constant(Double share, _)
            && share <= MAX_SHARE
        ? new SampledRuns(compiler.apply(chance.arguments().getLast()), share)
        : null;
  }

  private static boolean isRun(Expression number, List<Integer> columns) {
    return number instanceof Expression.Call quotient
        && quotient.function() == ArithmeticOperator.DIVIDE
        && quotient.arguments().getFirst() instanceof Expression.Column column
        && columns.get(column.index()) == ScanRequest.ROW_ID
        && quotient.arguments().getLast() instanceof Expression.Constant(Long rows, _)
        && rows == ScanRequest.RUN_ROWS;
  }

  /** A request for the sampled runs alone. */
  ScanRequest narrowed(ScanRequest request, ExecutionContext context) {
    return seed.value(context) instanceof Long number
        ? request.ofRuns(run -> IntegerFunctions.share(run, number) < share)
        : request;
  }
}
