package io.phenixdb.executor.operator.foreign;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a query on a foreign server.
 *
 * @param parameters one for each of the plan's
 * @param limits one for each of the plan's
 */
public record ForeignScanOperator(
    PhysicalPlan.ForeignScan plan,
    List<Evaluator> parameters,
    List<Evaluator> limits,
    ForeignServers servers)
    implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    List<RemoteCursor.Argument> arguments = new ArrayList<>();
    for (int i = 0; i < parameters.size(); i++) {
      arguments.add(
          new RemoteCursor.Argument(
              plan.parameters().get(i).type(), parameters.get(i).value(context)));
    }
    if (!limits.isEmpty()) {
      arguments.add(new RemoteCursor.Argument(DataType.BIGINT, limit(context)));
    }
    return new RemoteCursor(
        plan, arguments, ForeignTransaction.of(context, servers, plan.query().login()), context);
  }

  /** A limit that is NULL or wrong is none here; the operator above gives it its meaning. */
  private long limit(ExecutionContext context) {
    long sum = 0;
    for (Evaluator part : limits) {
      if (!(part.value(context) instanceof Long rows) || rows < 0 || rows > Integer.MAX_VALUE) {
        return Long.MAX_VALUE;
      }
      sum += rows;
    }
    return sum;
  }
}
