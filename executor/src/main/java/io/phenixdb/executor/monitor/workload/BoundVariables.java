package io.phenixdb.executor.monitor.workload;

import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.EmbeddedPlan;
import io.phenixdb.planner.rewrite.routine.Variables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The types of the variables that a statement of a routine uses, to plan it outside of a call. */
record BoundVariables(
    Map<List<String>, DeclaredType> types,
    boolean columnsFirst,
    Map<String, DeclaredType.Row> tables)
    implements Variables {

  static BoundVariables of(EmbeddedPlan plan, Variables scope) {
    Map<List<String>, DeclaredType> types = new HashMap<>();
    plan.bindings().forEach(binding -> types.put(binding.names(), binding.type()));
    return new BoundVariables(
        types, scope.conflict() == VariableConflict.USE_COLUMN, Map.copyOf(scope.tables()));
  }

  /** The statement has been planned before, so none of its names is ambiguous. */
  @Override
  public VariableConflict conflict() {
    return columnsFirst ? VariableConflict.USE_COLUMN : VariableConflict.USE_VARIABLE;
  }

  @Override
  public @Nullable DeclaredType typeOf(List<String> names) {
    return types.get(names);
  }
}
