package io.phenixdb.planner.plan.physical;

/** Computes constant expressions during planning, with the executor's own code. Thread-safe. */
@FunctionalInterface
public interface ConstantEvaluation {
  /** Computes nothing: plans keep their constant expressions. */
  ConstantEvaluation NONE = expression -> expression;

  /**
   * The {@link Expression.Constant} that an immutable expression without columns has as its value,
   * or the expression itself.
   *
   * @throws io.phenixdb.storage.error.DatabaseException what evaluating it raises
   */
  Expression evaluate(Expression expression);
}
