package io.phenixdb.executor.operator.adaptive;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;

/** Runs its body if a constant condition is true, and else its fallback. */
public record GuardOperator(Evaluator condition, Operator body, Operator fallback)
    implements Operator {
  @Override
  public BatchCursor open(ExecutionContext context) {
    return (holds(context) && !context.perturbation().oneIn(4, "guard") ? body : fallback)
        .open(context);
  }

  private boolean holds(ExecutionContext context) {
    try {
      return condition.value(context) instanceof Long truth && truth != 0;
    } catch (DatabaseException e) {
      if (!e.state().isCausedByValues()) {
        throw e;
      }
      return false; // The fallback raises it again if it needs the value.
    }
  }
}
