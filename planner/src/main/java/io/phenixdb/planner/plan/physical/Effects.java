package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Detects queries with side effects, such as advancing a sequence; they run even if their rows are
 * not read. Stateless.
 */
public final class Effects {
  private Effects() {}

  /** Whether a plan has effects. */
  public static boolean of(PhysicalPlan plan) {
    return of(plan, ScalarFunction::hasEffect) || locksRows(plan);
  }

  /** Whether a plan takes a value from a sequence or calls one of some functions. */
  public static boolean of(PhysicalPlan plan, Predicate<ScalarFunction> counts) {
    return of(plan, counts, true);
  }

  /** Whether a plan calls one of some functions. */
  public static boolean callsFunction(PhysicalPlan plan, Predicate<ScalarFunction> counts) {
    return of(plan, counts, false);
  }

  /** Whether a plan or one of its subqueries locks rows. */
  public static boolean locksRows(PhysicalPlan plan) {
    return plan instanceof ModifyPlan.Lock
        || plan.inputs().stream().anyMatch(Effects::locksRows)
        || SubqueryPlans.of(plan).stream().anyMatch(Effects::locksRows);
  }

  /** Whether a plan reads or changes anything but constants and the results of functions. */
  public static boolean readsTables(PhysicalPlan plan) {
    boolean itself =
        switch (plan) {
          case PhysicalPlan.Values _,
              PhysicalPlan.Project _,
              PhysicalPlan.Filter _,
              PhysicalPlan.TableFunction _,
              PhysicalPlan.Limit _,
              PhysicalPlan.Sort _ ->
              false;
          default -> true;
        };
    return itself
        || Stream.concat(SubqueryPlans.of(plan).stream(), plan.inputs().stream())
            .anyMatch(Effects::readsTables);
  }

  /**
   * Whether a plan is one scan of a table, whose rows are filtered and computed without reading any
   * other.
   */
  public static boolean isSingleScan(PhysicalPlan plan) {
    return SubqueryPlans.of(plan).isEmpty()
        && switch (plan) {
          case PhysicalPlan.SegmentScan _ -> true;
          case PhysicalPlan.Project _, PhysicalPlan.Filter _, PhysicalPlan.Limit _ ->
              isSingleScan(plan.inputs().getFirst());
          default -> false;
        };
  }

  /** Whether a plan calls a function that is interpreted, of those that pass a test. */
  public static boolean callsRoutine(PhysicalPlan plan, Predicate<FunctionDefinition> test) {
    return of(
        plan,
        function ->
            function instanceof InterpretedFunction routine && test.test(routine.definition()),
        false);
  }

  private static boolean of(
      PhysicalPlan plan, Predicate<ScalarFunction> counts, boolean sequences) {
    if (SubqueryPlans.withRules(plan).anyMatch(part -> of(part, counts, sequences))) {
      return true;
    }
    for (PhysicalPlan input : plan.inputs()) {
      if (of(input, counts, sequences)) {
        return true;
      }
    }
    return false;
  }

  private static boolean of(
      @Nullable Expression expression, Predicate<ScalarFunction> counts, boolean sequences) {
    return switch (expression) {
      case null -> false;
      case Expression.NextValue next -> sequences;
      case Expression.ScalarSubquery subquery -> of(subquery.plan(), counts, sequences);
      case Expression.ExistsSubquery subquery -> of(subquery.plan(), counts, sequences);
      case Expression.Call call when counts.test(call.function()) -> true;
      default -> Operands.of(expression).stream().anyMatch(part -> of(part, counts, sequences));
    };
  }
}
