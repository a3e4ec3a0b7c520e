package io.phenixdb.planner.plan.physical;

import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls whose results depend on their order: those of sequences, locks, settings and
 * volatile routines. Operators compute one expression for a batch of rows before the next one.
 * Where such calls can affect each other, or a limit leaves rows unread, the rows must go through
 * them one at a time instead. Stateless.
 */
public final class CallOrder {
  /** Stands for the sequence of a call that may use any. No object has this id. */
  private static final long ANY = -1;

  /** Stands in the place of a sequence for the locks and settings of the session. */
  private static final long SESSION = -2;

  private CallOrder() {}

  /** One place in a plan that reads a sequence, or changes it. */
  private record Use(long sequenceId, boolean changes) {
    boolean affects(Use other) {
      return changes
          && (sequenceId == other.sequenceId || sequenceId == ANY || other.sequenceId == ANY);
    }
  }

  /** Whether a call in a plan can affect another one, or must not be made for surplus rows. */
  public static boolean matters(PhysicalPlan plan) {
    return interact(plan) || hasLimitedEffect(plan, false) || readsOwnSetting(plan);
  }

  /** Row policies read settings, and must not go row by row merely because of a trigger. */
  private static boolean readsOwnSetting(PhysicalPlan plan) {
    return Effects.callsFunction(plan, function -> function == SessionFunction.SET_CONFIG)
        && Effects.callsFunction(plan, function -> function == SessionFunction.CURRENT_SETTING);
  }

  /** Whether a call with an effect is in a plan whose reader may stop early, as EXISTS does. */
  private static boolean hasLimitedEffect(PhysicalPlan plan, boolean limited) {
    if (limited && SubqueryPlans.withRules(plan).flatMap(CallOrder::uses).anyMatch(Use::changes)) {
      return true;
    }
    if (limited && plan instanceof ModifyPlan.Lock) {
      return true;
    }
    boolean inputsLimited =
        switch (plan) {
          case PhysicalPlan.Limit limit -> limited || limit.limit() != null;
          case ModifyPlan.Lock lock -> lock.limit() != null;
          case PhysicalPlan.Sort _, PhysicalPlan.Aggregate _, PhysicalPlan.Window _ -> false;
          default -> limited;
        };
    return plan.inputs().stream().anyMatch(input -> hasLimitedEffect(input, inputsLimited))
        || SubqueryPlans.of(plan).stream().anyMatch(subquery -> hasLimitedEffect(subquery, true));
  }

  private static boolean interact(PhysicalPlan plan) {
    List<Use> all = new ArrayList<>();
    collect(plan, all);
    for (int i = 0; i < all.size(); i++) {
      for (int j = 0; j < i; j++) {
        if (all.get(i).affects(all.get(j)) || all.get(j).affects(all.get(i))) {
          return true;
        }
      }
    }
    return false;
  }

  private static void collect(PhysicalPlan plan, List<Use> uses) {
    if (plan instanceof PhysicalPlan.Values values) {
      // A column is computed in the order of its rows, so equal calls in it count as one.
      for (int column = 0; column < values.columns().size(); column++) {
        int position = column;
        values.rows().stream()
            .map(row -> row.get(position))
            .filter(CallOrder::isIn)
            .map(value -> uses(value).toList())
            .distinct()
            .forEach(uses::addAll);
      }
    } else {
      SubqueryPlans.withRules(plan).flatMap(CallOrder::uses).forEach(uses::add);
    }
    plan.inputs().forEach(input -> collect(input, uses));
  }

  /** Whether an operator itself makes such a call, or locks rows. */
  public static boolean isIn(PhysicalPlan operator) {
    return operator instanceof ModifyPlan.Lock
        || SubqueryPlans.withRules(operator).anyMatch(CallOrder::isIn);
  }

  /** Whether an expression or one of its subqueries makes such a call. */
  public static boolean isIn(@Nullable Expression expression) {
    if (expression == null) {
      return false;
    }
    for (Expression operand : Operands.of(expression)) {
      if (isIn(operand)) {
        return true;
      }
    }
    return useOf(expression) != null
        || (subquery(expression) instanceof PhysicalPlan plan && isAnywhereIn(plan));
  }

  /** Whether any operator of a plan makes such a call. */
  public static boolean isAnywhereIn(PhysicalPlan plan) {
    return isIn(plan) || plan.inputs().stream().anyMatch(CallOrder::isAnywhereIn);
  }

  private static Stream<Use> uses(@Nullable Expression expression) {
    if (expression == null || !isIn(expression)) {
      return Stream.empty();
    }
    List<Use> uses = new ArrayList<>(Stream.ofNullable(useOf(expression)).toList());
    if (subquery(expression) instanceof PhysicalPlan plan) {
      collect(plan, uses);
    }
    return Stream.concat(uses.stream(), Operands.of(expression).stream().flatMap(CallOrder::uses));
  }

  private static @Nullable PhysicalPlan subquery(Expression expression) {
    return switch (expression) {
      case Expression.ScalarSubquery scalar -> scalar.plan();
      case Expression.ExistsSubquery exists -> exists.plan();
      default -> null;
    };
  }

  private static @Nullable Use useOf(Expression expression) {
    if (!(expression instanceof Expression.Call call)) {
      return expression instanceof Expression.NextValue next
          ? new Use(next.sequenceId(), true)
          : null;
    }
    ScalarFunction function = call.function();
    if (function == SessionFunction.CURRVAL || function == SessionFunction.SETVAL) {
      long sequenceId =
          call.arguments().getFirst() instanceof Expression.Constant(Long id, DataType _)
              ? id
              : ANY;
      return new Use(sequenceId, function.hasEffect());
    }
    return function == SessionFunction.LASTVAL
            || function == SessionFunction.NEXTVAL_OF
            || (function instanceof InterpretedFunction routine
                && routine.definition().isVolatile())
        ? new Use(ANY, function.hasEffect())
        : function.hasEffect() ? new Use(SESSION, true) : null;
  }
}
