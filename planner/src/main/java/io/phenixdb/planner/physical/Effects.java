package io.phenixdb.planner.physical;

import io.phenixdb.planner.builtin.ScalarFunction;
import io.phenixdb.planner.expression.Expression;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells queries that change something beside giving rows, such as the next value of a sequence:
 * they have to run whether or not somebody reads the rows. Stateless.
 */
public final class Effects {
  private Effects() {}

  /** Whether a plan has effects. */
  public static boolean of(PhysicalPlan plan) {
    return of(plan, ScalarFunction::hasEffect);
  }

  /** Whether a plan takes a value from a sequence or calls one of some functions. */
  public static boolean of(PhysicalPlan plan, Predicate<ScalarFunction> counts) {
    return SubqueryPlans.expressions(plan).anyMatch(part -> of(part, counts))
        || SubqueryPlans.of(plan).stream().anyMatch(part -> of(part, counts))
        || plan.inputs().stream().anyMatch(part -> of(part, counts));
  }

  private static boolean of(@Nullable Expression expression, Predicate<ScalarFunction> counts) {
    return switch (expression) {
      case null -> false;
      case Expression.NextValue next -> true;
      case Expression.Call call ->
          counts.test(call.function())
              || call.arguments().stream().anyMatch(part -> of(part, counts));
      case Expression.Cast cast -> of(cast.operand(), counts);
      case Expression.Case choice ->
          Stream.of(choice.conditions(), choice.results(), List.of(choice.otherwise()))
              .flatMap(List::stream)
              .anyMatch(part -> of(part, counts));
      case Expression.InList list -> of(list.operand(), counts);
      case Expression.Column column -> false;
      case Expression.Constant constant -> false;
      case Expression.Parameter parameter -> false;
      case Expression.ScalarSubquery subquery -> false; // its plan is looked at by itself
      case Expression.ExistsSubquery subquery -> false;
    };
  }
}
