package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.rewrite.routine.TriggerFunctions;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TriggerDefinition;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the firings of a trigger have in common in one {@link RoutineEnvironment}. Confined to the
 * statement's thread.
 */
final class LinkedTrigger {
  private final TriggerDefinition trigger;
  private final TableDefinition table;
  private final InterpretedFunction function;

  /** Another object, because conditions are planned in another context than the body. */
  private final InterpretedFunction ofConditions;

  private final Map<Long, TriggerVariables> byRelation = new HashMap<>();

  LinkedTrigger(TriggerCall call, Catalog catalog) {
    this.trigger = call.trigger();
    this.table = call.table();
    FunctionDefinition definition = TriggerFunctions.of(trigger, catalog);
    this.function = new InterpretedFunction(definition, InterpretedFunction.Shape.VALUE, null);
    this.ofConditions = new InterpretedFunction(definition, InterpretedFunction.Shape.VALUE, null);
  }

  boolean isOf(TriggerCall call) {
    return trigger.equals(call.trigger()) && table.equals(call.table());
  }

  /** A frame for its function. */
  Frame frame() {
    return new Frame(function, trigger.id(), false);
  }

  /** A frame for stored expressions of its table over OLD and NEW. */
  Frame overRows(Function<Catalog, @Nullable Binding> binding) {
    return Frame.ofCondition(ofConditions, trigger.id(), table, binding);
  }

  /** Its variables for the rows of a table or partition. */
  TriggerVariables variables(long relationId, ExecutionContext context) {
    return byRelation.computeIfAbsent(
        relationId, id -> new TriggerVariables(trigger, table, id, context));
  }
}
