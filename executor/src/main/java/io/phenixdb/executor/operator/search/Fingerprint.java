package io.phenixdb.executor.operator.search;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SubqueryPlans;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A hash of the functions and values in some conditions. It is the same for the pages of a query,
 * wherever their plans have their columns and parameters. Immutable.
 *
 * @param parameters the indexes of those that the conditions read
 */
public record Fingerprint(long constant, List<Integer> parameters) {
  /** That of a condition; null passes every row. */
  public static Fingerprint of(@Nullable Expression condition) {
    return of(Stream.ofNullable(condition));
  }

  /** That of all expressions in a plan. */
  public static Fingerprint of(PhysicalPlan plan) {
    return of(expressions(plan));
  }

  private static Stream<Expression> expressions(PhysicalPlan plan) {
    return Stream.concat(
        SubqueryPlans.expressions(plan).flatMap(Stream::ofNullable),
        plan.inputs().stream().flatMap(Fingerprint::expressions));
  }

  private static Fingerprint of(Stream<Expression> expressions) {
    long constant = 0;
    List<Integer> parameters = new ArrayList<>();
    for (Expression part : expressions.flatMap(Fingerprint::parts).toList()) {
      switch (part) {
        case Expression.Constant value -> constant += hash(value.value());
        case Expression.Call call -> constant += hash(call.function());
        case Expression.Parameter parameter
            when parameter.index() != Expression.Parameter.ROW_GOAL ->
            parameters.add(parameter.index());
        default -> {}
      }
    }
    return new Fingerprint(constant, parameters);
  }

  private static Stream<Expression> parts(Expression expression) {
    return Stream.concat(
        Stream.of(expression), Operands.of(expression).stream().flatMap(Fingerprint::parts));
  }

  /** The hash for the parameters of an execution. */
  public long in(ExecutionContext context) {
    @Nullable Object[] values = context.parameters();
    long sum = constant;
    for (int index : parameters) {
      sum += index >= 0 && index < values.length ? hash(values[index]) : 0;
    }
    return sum;
  }

  /** A well-mixed hash of a value, which may be an array. */
  public static long hash(@Nullable Object value) {
    long mixed = Arrays.deepHashCode(new @Nullable Object[] {value}) * 0x9E3779B97F4A7C15L;
    return (mixed ^ mixed >>> 32) * 0xBF58476D1CE4E5B9L;
  }
}
