package io.phenixdb.executor.operator;

import io.phenixdb.executor.operator.explain.OperatorProfile;
import io.phenixdb.executor.operator.explain.QueryProfile;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.engine.read.TopBound;
import org.jspecify.annotations.Nullable;

/**
 * Measures an operator when the execution has a profile, and does nothing otherwise.
 *
 * @param plan what the operator was compiled from
 * @param narrowing by the join filters that {@code operator} was given
 */
public record ProfiledOperator(
    PhysicalPlan plan, Operator operator, OperatorProfile.Narrowing narrowing) implements Operator {
  /** An operator without join filters. */
  public ProfiledOperator(PhysicalPlan plan, Operator operator) {
    this(plan, operator, OperatorProfile.Narrowing.NONE);
  }

  @Override
  public BatchCursor open(ExecutionContext context) {
    OperatorProfile profile = context.profile(plan);
    if (profile == null) {
      return operator.open(context);
    }
    long start = System.nanoTime();
    profile.addOpen();
    profile.narrow(narrowing);
    QueryProfile all = context.profile();
    if (all != null) {
      all.bind(operator, profile);
    }
    BatchCursor cursor = operator.open(context);
    profile.addNanos(System.nanoTime() - start);
    return new MeasuredCursor(cursor, profile);
  }

  @Override
  public boolean splits(ExecutionContext context) {
    return operator.splits(context);
  }

  @Override
  public @Nullable Morsels split(ExecutionContext context, int most) {
    QueryProfile all = context.profile();
    if (all == null) {
      return operator.split(context, most);
    }
    OperatorProfile profile = all.of(plan);
    long start = System.nanoTime();
    all.bind(operator, profile);
    Morsels morsels = operator.split(context, most);
    if (morsels == null) {
      return null;
    }
    profile.addOpen();
    profile.narrow(narrowing);
    profile.addParts(morsels.count());
    profile.addNanos(System.nanoTime() - start);
    return Morsels.through(morsels, this::measured);
  }

  @Override
  public Operator reaching(int column, TopBound bound) {
    return new ProfiledOperator(plan, operator.reaching(column, bound), narrowing);
  }

  @Override
  public Operator within(int column, JoinFilter filter) {
    OperatorProfile.Narrowing more =
        filter.distant() ? OperatorProfile.Narrowing.ROWS : OperatorProfile.Narrowing.BLOCKS;
    return new ProfiledOperator(plan, operator.within(column, filter), narrowing.and(more));
  }

  private BatchCursor measured(BatchCursor cursor, ExecutionContext context) {
    OperatorProfile profile = context.profile(plan);
    return profile == null ? cursor : new MeasuredCursor(cursor, profile);
  }

  private record MeasuredCursor(BatchCursor cursor, OperatorProfile profile)
      implements BatchCursor {
    @Override
    public @Nullable Batch next() {
      long start = System.nanoTime();
      try {
        Batch batch = cursor.next();
        if (batch != null) {
          profile.addBatch(batch.size());
        }
        return batch;
      } finally {
        profile.addNanos(System.nanoTime() - start);
      }
    }

    @Override
    public void close() {
      cursor.close();
    }
  }
}
