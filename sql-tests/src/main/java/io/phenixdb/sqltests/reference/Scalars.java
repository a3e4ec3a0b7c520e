package io.phenixdb.sqltests.reference;

import io.phenixdb.executor.compiler.ExpressionCompiler;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.Cursors;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The engine's scalar functions, applied to one row at a time. Confined to one statement. */
final class Scalars {
  static final Long TRUE = 1L;
  static final Long FALSE = 0L;

  private final ExecutionContext context;
  private final ExpressionCompiler compiler;
  private final Map<List<Object>, Computation> operators = new HashMap<>();
  private final Steps steps;

  /** A compiled expression. */
  interface Computation {
    @Nullable Object apply(Row operands);
  }

  /**
   * The functions of a session.
   *
   * @param subqueries evaluates the subqueries in the expressions of a modification
   */
  Scalars(ExecutionContext context, Steps steps, Function<PhysicalPlan, List<Row>> subqueries) {
    this.steps = steps;
    this.context = context;
    this.compiler =
        new ExpressionCompiler(plan ->
            new CompiledPlan(
                plan,
                _ -> Cursors.mapping(subqueries.apply(plan), row -> batch(row, typesOf(plan)))));
  }

  static boolean isTrue(@Nullable Object value) {
    return TRUE.equals(value);
  }

  static Long truth(boolean value) {
    return value ? TRUE : FALSE;
  }

  static List<DataType> typesOf(PhysicalPlan plan) {
    return plan.columns().stream().map(PlanColumn::type).toList();
  }

  void step(int count) {
    steps.take(count);
  }

  /** An expression over columns of the given types. */
  Computation compile(Expression expression, List<DataType> types) {
    requireRepeatable(expression);
    if (expression instanceof Expression.Column column) {
      return row -> row.get(column.index());
    }
    Evaluator evaluator = compiler.compile(expression);
    return row -> {
      step(1);
      return BoxedValues.get(evaluator.evaluate(batch(row, types), context), 0);
    };
  }

  UnaryOperator<Row> compileAll(List<Expression> expressions, List<DataType> types) {
    List<Computation> all = expressions.stream().map(each -> compile(each, types)).toList();
    return row -> Row.of(all.size(), i -> all.get(i).apply(row));
  }

  private static Batch batch(Row row, List<DataType> types) {
    ColumnVector[] columns = new ColumnVector[types.size()];
    for (int i = 0; i < columns.length; i++) {
      ColumnBuilder column = new ColumnBuilder(types.get(i), 1);
      BoxedValues.append(column, row.get(i));
      columns[i] = column.build();
    }
    return Batch.of(1, columns);
  }

  /** The engine runs the statement at another moment, and must not see effects of this run. */
  private static void requireRepeatable(Expression expression) {
    if (expression instanceof Expression.NextValue
        || (expression instanceof Expression.Call call && !isRepeatable(call.function()))) {
      throw new NotEvaluated("a function that depends on the moment of its call");
    }
    Operands.of(expression).forEach(Scalars::requireRepeatable);
  }

  private static boolean isRepeatable(ScalarFunction function) {
    boolean readsTables =
        function instanceof InterpretedFunction || function instanceof SearchFunction;
    return function.isSteadyFor(readsTables ? Stability.STATEMENT : Stability.SESSION);
  }

  /** A function of two values. */
  @Nullable Object call(
      ScalarFunction function, List<DataType> types, DataType result, Row operands) {
    return operators
        .computeIfAbsent(
            List.of(function, types, result),
            _ -> compile(new Expression.Call(function, columns(types), result), types))
        .apply(operands);
  }

  private static List<Expression> columns(List<DataType> types) {
    return IntStream.range(0, types.size())
        .<Expression>mapToObj(i -> new Expression.Column(i, types.get(i)))
        .toList();
  }

  @Nullable Object convert(@Nullable Object value, DataType from, DataType to) {
    if (value == null || from.uncollated().equals(to.uncollated())) {
      return value;
    }
    Expression cast = new Expression.Cast(new Expression.Column(0, from), to, false);
    return operators
        .computeIfAbsent(List.of(from, to), _ -> compile(cast, List.of(from)))
        .apply(Row.single(value));
  }

  Row convert(Row row, List<DataType> from, List<DataType> to) {
    return Row.of(to.size(), i -> convert(row.get(i), from.get(i), to.get(i)));
  }

  /** Whether two values are not distinct. */
  boolean same(DataType type, @Nullable Object first, @Nullable Object second) {
    if (first == null || second == null || first instanceof Long) {
      step(1);
      return Objects.equals(first, second);
    }
    return Objects.deepEquals(first, second)
        || holds(LogicOperator.IS_NOT_DISTINCT_FROM, type, first, second);
  }

  boolean same(List<DataType> types, Row first, Row second) {
    return IntStream.range(0, types.size())
        .allMatch(i -> same(types.get(i), first.get(i), second.get(i)));
  }

  int compare(DataType type, Object first, Object second) {
    return same(type, first, second) ? 0 : holds(LogicOperator.LESS, type, first, second) ? -1 : 1;
  }

  private boolean holds(LogicOperator operator, DataType type, Object first, Object second) {
    return isTrue(call(operator, List.of(type, type), DataType.BOOLEAN, Row.pair(first, second)));
  }

  /** Groups of items whose keys are not distinct, in the order of their first items. */
  <T> List<List<T>> grouped(List<T> items, Function<T, Row> key, List<DataType> types) {
    List<Row> keys = new ArrayList<>();
    List<List<T>> groups = new ArrayList<>();
    for (T item : items) {
      Row own = key.apply(item);
      int group = 0;
      while (group < keys.size() && !same(types, keys.get(group), own)) {
        group++;
      }
      if (group == keys.size()) {
        keys.add(own);
        groups.add(new ArrayList<>());
      }
      groups.get(group).add(item);
    }
    return groups;
  }
}
