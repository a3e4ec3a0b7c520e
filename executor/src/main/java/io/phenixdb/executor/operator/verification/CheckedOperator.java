package io.phenixdb.executor.operator.verification;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.JoinFilter;
import io.phenixdb.executor.operator.Morsels;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.RowFacts;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.TopBound;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks each batch of an operator against what the planner claims of it; XX000 for a violation.
 *
 * @param read the columns that later operators read; the others may hold anything
 */
public record CheckedOperator(
    PhysicalPlan plan, List<RowFacts> claims, Set<Integer> read, Operator operator)
    implements Operator {

  @Override
  public BatchCursor open(ExecutionContext context) {
    return new CheckedCursor(this, operator.open(context));
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return operator.splits(context);
  }

  /** The order and the keys are checked within each part. */
  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    Morsels parts = operator.split(context, most);
    return parts == null
        ? null
        : Morsels.through(parts, (rows, _) -> new CheckedCursor(this, rows));
  }

  @Override
  public Operator reaching(int column, TopBound bound) {
    return new CheckedOperator(plan, claims, read, operator.reaching(column, bound));
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    return new CheckedOperator(plan, claims, read, operator.within(column, filter));
  }
}
