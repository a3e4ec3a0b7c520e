package io.phenixdb.planner.lowering.distribute;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Copies an operator with other inputs or expressions. It follows the components of the records in
 * {@code physical}, so that a new operator or field needs no case here. Unchanged operators keep
 * their identity.
 */
@SuppressWarnings("ReferenceEquality")
final class OperatorCopy {
  private static final ClassValue<RecordComponent[]> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected RecordComponent[] computeValue(Class<?> type) {
          return type.getRecordComponents();
        }
      };

  private final Map<PhysicalPlan, PhysicalPlan> inputs = new IdentityHashMap<>();
  private final UnaryOperator<Expression> expressions;

  private OperatorCopy(
      PhysicalPlan plan, List<PhysicalPlan> newInputs, UnaryOperator<Expression> expressions) {
    List<PhysicalPlan> old = plan.inputs();
    for (int i = 0; i < old.size(); i++) {
      inputs.put(old.get(i), newInputs.get(i));
    }
    plan.fallbacks().forEach(fallback -> inputs.putIfAbsent(fallback, fallback));
    this.expressions = expressions;
  }

  /** The operator over other inputs. Inputs that are one object need equivalent replacements. */
  static PhysicalPlan withInputs(PhysicalPlan plan, List<PhysicalPlan> inputs) {
    return inputs.isEmpty()
        ? plan
        : (PhysicalPlan) new OperatorCopy(plan, inputs, UnaryOperator.identity()).record(plan);
  }

  /** The operator with its fallbacks replaced. One that is also an input is replaced as that. */
  static PhysicalPlan withFallbacks(PhysicalPlan plan, UnaryOperator<PhysicalPlan> replacement) {
    if (plan.fallbacks().isEmpty()) {
      return plan;
    }
    OperatorCopy copy = new OperatorCopy(plan, plan.inputs(), UnaryOperator.identity());
    plan.fallbacks().stream()
        .filter(fallback -> plan.inputs().stream().noneMatch(input -> input == fallback))
        .forEach(fallback -> copy.inputs.put(fallback, replacement.apply(fallback)));
    return (PhysicalPlan) copy.record(plan);
  }

  /** The operator with each of its own expressions replaced. */
  static PhysicalPlan withExpressions(PhysicalPlan plan, UnaryOperator<Expression> replacement) {
    return (PhysicalPlan) new OperatorCopy(plan, plan.inputs(), replacement).record(plan);
  }

  /** All expressions of the operator itself. */
  static List<Expression> expressions(PhysicalPlan plan) {
    List<Expression> found = new ArrayList<>();
    var unused =
        withExpressions(
            plan,
            expression -> {
              found.add(expression);
              return expression;
            });
    return found;
  }

  private @Nullable Object value(@Nullable Object value) {
    return switch (value) {
      case null -> null;
      case Expression expression -> expressions.apply(expression);
      case PhysicalPlan plan when inputs.containsKey(plan) -> inputs.get(plan);
      case List<?> list -> list(list);
      case PlanColumn _, PlanNotes _ -> value;
      case Record part when part.getClass().getPackage() == PhysicalPlan.class.getPackage() ->
          record(part);
      default -> value;
    };
  }

  private List<?> list(List<?> list) {
    List<@Nullable Object> copy = new ArrayList<>(list.size());
    boolean changed = false;
    for (Object element : list) {
      copy.add(value(element));
      changed |= copy.getLast() != element;
    }
    return changed ? Collections.unmodifiableList(copy) : list;
  }

  private Object record(Object record) {
    RecordComponent[] components = COMPONENTS.get(record.getClass());
    @Nullable Object[] values = new Object[components.length];
    boolean changed = false;
    try {
      for (int i = 0; i < values.length; i++) {
        Object old = components[i].getAccessor().invoke(record);
        values[i] = value(old);
        changed |= values[i] != old;
      }
      if (!changed) {
        return record;
      }
      Class<?>[] types =
          Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
      return record.getClass().getConstructor(types).newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy a " + record.getClass().getName(), e);
    }
  }
}
