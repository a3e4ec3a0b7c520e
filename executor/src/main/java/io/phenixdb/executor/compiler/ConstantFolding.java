package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.EvaluationContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.parser.datetime.DateOrder;
import io.phenixdb.planner.plan.physical.ConstantEvaluation;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.storage.column.batch.Batch;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.time.ZoneOffset;

/** Computes the planner's constant expressions, outside of any session. Thread-safe. */
public final class ConstantFolding implements ConstantEvaluation {
  private static final Batch ONE_ROW = Batch.of(1);

  /** Evaluators may ask for a zone and a clock before they know that their values need none. */
  private static final DatetimeInput INPUT =
      new DatetimeInput(ZoneOffset.UTC, DateOrder.MDY, () -> Instant.EPOCH, true);

  private static final EvaluationContext NO_SESSION =
      (EvaluationContext)
          Proxy.newProxyInstance(
              EvaluationContext.class.getClassLoader(),
              new Class<?>[] {EvaluationContext.class},
              (_, method, _) ->
                  switch (method.getName()) {
                    case "zone" -> ZoneOffset.UTC;
                    case "datetimeInput" -> INPUT;
                    case "textOutput" -> TextOutput.postgres(ZoneOffset.UTC);
                    case "checkCancelled" -> null;
                    default ->
                        throw new IllegalStateException("a constant asks for " + method.getName());
                  });

  private final ExpressionCompiler compiler =
      new ExpressionCompiler(_ -> {
        throw new IllegalStateException("a constant has no subquery");
      });

  @Override
  public Expression evaluate(Expression expression) {
    return new Expression.Constant(
        BoxedValues.get(compiler.compile(expression).evaluate(ONE_ROW, NO_SESSION), 0),
        expression.type());
  }
}
