package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.CaseEvaluator;
import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.ParameterEvaluator;
import io.phenixdb.executor.expression.PerStepEvaluator;
import io.phenixdb.executor.expression.PerValueEvaluator;
import io.phenixdb.executor.expression.SequenceEvaluator;
import io.phenixdb.executor.expression.SlicedEvaluator;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.function.comparison.InListEvaluator;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.json.DocumentAccess;
import io.phenixdb.executor.operator.json.PathEvaluator;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.WorkingTableReads;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Compiles expressions to evaluators. Thread-safe. */
public final class ExpressionCompiler {
  private static final int INTEGER_DIGITS = 10;

  private final Function<PhysicalPlan, CompiledPlan> subqueries;
  private final boolean parametersAreColumns;

  /** A compiler that has subqueries compiled by the given function. */
  public ExpressionCompiler(Function<PhysicalPlan, CompiledPlan> subqueries) {
    this(subqueries, false);
  }

  private ExpressionCompiler(
      Function<PhysicalPlan, CompiledPlan> subqueries, boolean parametersAreColumns) {
    this.subqueries = subqueries;
    this.parametersAreColumns = parametersAreColumns;
  }

  /**
   * A compiler for expressions over rows of parameters: parameter {@code i} is column {@code i} of
   * the input.
   */
  ExpressionCompiler overParameters() {
    return new ExpressionCompiler(subqueries, true);
  }

  /** Compiles one expression; 0A000 for a function that is not supported yet. */
  public Evaluator compile(Expression expression) {
    if (!parametersAreColumns && EpochStep.of(expression) instanceof EpochStep step) {
      return new PerStepEvaluator(
          compileEach(expression), step.column(), compileEach(step.seconds()));
    }
    int column = parametersAreColumns ? ReadColumn.NONE : ReadColumn.of(expression);
    if (column == ReadColumn.NONE) {
      return compile(expression, this::compile);
    }
    Set<DocumentAccess> accesses = new HashSet<>();
    BitSet whole = new BitSet();
    DocumentAccess.find(expression, accesses::add, whole::set);
    boolean ofOneAccess = accesses.size() == 1 && whole.isEmpty();
    Evaluator evaluator =
        new PerValueEvaluator(
            compile(
                expression, accesses.isEmpty() || ofOneAccess ? this::compileEach : this::compile),
            column);
    return ofOneAccess
        ? new PathEvaluator(expression, accesses.iterator().next(), evaluator, this::compile)
        : evaluator;
  }

  /** Compiles an expression whose parts are not to be wrapped. */
  private Evaluator compileEach(Expression expression) {
    return compile(expression, this::compileEach);
  }

  /**
   * Compiles an expression.
   *
   * @param parts compiles its operands
   */
  private Evaluator compile(Expression expression, Function<Expression, Evaluator> parts) {
    Evaluator whole = evaluator(expression, parts);
    List<Expression> constants = parametersAreColumns ? List.of() : LongConstants.of(expression);
    return constants.isEmpty() || whole.constant() || whole.narrows()
        ? whole
        : new SlicedEvaluator(whole, all(constants, parts));
  }

  private Evaluator evaluator(Expression expression, Function<Expression, Evaluator> parts) {
    return switch (expression) {
      case Expression.Column column -> new ColumnEvaluator(column.index(), column.type());
      case Expression.Constant constant -> new ConstantEvaluator(constant.value(), constant.type());
      case Expression.Parameter parameter ->
          parametersAreColumns
              ? new ColumnEvaluator(parameter.index(), parameter.type())
              : new ParameterEvaluator(parameter.index(), parameter.type());
      case Expression.Call call ->
          FunctionCompiler.compile(
              call.function(), all(CollatedComparisons.operands(call), parts), call.type());
      case Expression.Cast cast -> cast(cast, parts.apply(cast.operand()));
      case Expression.Case branches -> caseOf(branches, parts);
      case Expression.InList list ->
          new InListEvaluator(parts.apply(list.operand()), members(list), list.negated());
      case Expression.ScalarSubquery subquery ->
          new SubqueryEvaluators.Scalar(
              subqueries.apply(subquery.plan()),
              WorkingTableReads.of(subquery.plan()),
              subquery.type());
      case Expression.ExistsSubquery subquery ->
          new SubqueryEvaluators.Exists(
              subqueries.apply(subquery.plan()), WorkingTableReads.of(subquery.plan()));
      case Expression.NextValue next -> new SequenceEvaluator(next.sequenceId(), next.type());
    };
  }

  /** Compiles an expression if there is one. */
  public @Nullable Evaluator compileOptional(@Nullable Expression expression) {
    return expression == null ? null : compile(expression);
  }

  /** Compiles expressions in order. */
  public List<Evaluator> compileAll(List<Expression> expressions) {
    return all(expressions, this::compile);
  }

  private static List<Evaluator> all(
      List<Expression> expressions, Function<Expression, Evaluator> parts) {
    List<Evaluator> out = new ArrayList<>(expressions.size());
    for (Expression expression : expressions) {
      out.add(parts.apply(expression));
    }
    return out;
  }

  private static Evaluator cast(Expression.Cast cast, Evaluator operand) {
    // The 1 of "1 - discount": as a constant it is written out once and not for each batch.
    if (cast.operand() instanceof Expression.Constant(Long number, DataType from)
        && from.kind() == TypeKind.INTEGER
        && cast.type().kind() == TypeKind.DECIMAL
        && cast.type().precision() - cast.type().scale() >= INTEGER_DIGITS) {
      return new ConstantEvaluator(
          Decimals.box(BigDecimal.valueOf(number), cast.type()), cast.type());
    }
    return operand.type().kind() == TypeKind.NULL
        ? new ConstantEvaluator(null, cast.type())
        : new CastEvaluator(operand, cast.type(), cast.safe());
  }

  private static Evaluator caseOf(Expression.Case branches, Function<Expression, Evaluator> parts) {
    List<Evaluator> results = new ArrayList<>();
    for (Expression result : branches.results()) {
      results.add(FunctionCompiler.fit(parts.apply(result), branches.type()));
    }
    results.add(FunctionCompiler.fit(parts.apply(branches.otherwise()), branches.type()));
    return new CaseEvaluator(all(branches.conditions(), parts), results, branches.type());
  }

  private List<Evaluator> members(Expression.InList list) {
    List<Evaluator> out = new ArrayList<>();
    for (Expression value : list.values()) {
      out.add(FunctionCompiler.fit(compile(value), list.operand().type()));
    }
    return out;
  }
}
