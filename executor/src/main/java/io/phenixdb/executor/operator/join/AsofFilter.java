package io.phenixdb.executor.operator.join;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.planner.plan.physical.AsofCondition;
import io.phenixdb.planner.plan.physical.Expression;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An {@link AsofCondition}, compiled. */
public record AsofFilter(Evaluator whole, List<Evaluator> limits, List<Bound> bounds) {

  /** Copies the lists. */
  public AsofFilter {
    limits = List.copyOf(limits);
    bounds = List.copyOf(bounds);
  }

  /** An {@link AsofCondition.Bound}, compiled. */
  public record Bound(Evaluator left, Evaluator right, boolean above, boolean orEqual) {}

  /** The filter of a condition; null of none. */
  public static @Nullable AsofFilter of(
      @Nullable AsofCondition condition, Function<Expression, Evaluator> compiler) {
    if (condition == null) {
      return null;
    }
    return new AsofFilter(
        compiler.apply(condition.whole()),
        condition.limits().stream().map(compiler).toList(),
        condition.bounds().stream()
            .map(bound ->
                new Bound(
                    compiler.apply(bound.left()),
                    compiler.apply(bound.right()),
                    bound.above(),
                    bound.orEqual()))
            .toList());
  }
}
