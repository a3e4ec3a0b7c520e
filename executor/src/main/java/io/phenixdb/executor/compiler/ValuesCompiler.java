package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.expression.InterleavedEvaluator;
import io.phenixdb.executor.function.cast.CastEvaluator;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.ValuesOperator;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compiles VALUES by column. The constants of a column that have the same type and the same cast
 * become one vector, which is converted at once. Other expressions are compiled one by one.
 */
final class ValuesCompiler {
  private final PlanColumn column;
  private final ExpressionCompiler expressions;

  /** In the order of their first rows. */
  private final List<Supplier<InterleavedEvaluator.Source>> sources = new ArrayList<>();

  private final Map<Conversion, Constants> constants = new HashMap<>();

  /** The type of constants, and the type that they are cast to, if any. */
  private record Conversion(DataType from, @Nullable DataType to) {}

  private record Constants(Conversion conversion, int source, ColumnBuilder values) {
    InterleavedEvaluator.Source build() {
      ColumnVector vector = values.build();
      Evaluator read = new ColumnEvaluator(0, conversion.from());
      DataType to = conversion.to();
      return new InterleavedEvaluator.Source(
          to == null ? read : new CastEvaluator(read, to, false), Batch.of(vector.size(), vector));
    }
  }

  private @Nullable Constants latest;

  private ValuesCompiler(PlanColumn column, ExpressionCompiler expressions) {
    this.column = column;
    this.expressions = expressions;
  }

  static Operator compile(
      PhysicalPlan.Values values, int batchRows, ExpressionCompiler expressions) {
    List<List<Expression>> all = values.rows();
    if (all.size() == 1) {
      List<Evaluator> row = PlanCompiler.typed(all.getFirst(), values.columns(), expressions);
      return new ValuesOperator(List.of(new ValuesOperator.Rows(1, row)));
    }
    List<ValuesOperator.Rows> batches = new ArrayList<>();
    for (int first = 0; first < all.size(); first += batchRows) {
      List<List<Expression>> rows = all.subList(first, Math.min(all.size(), first + batchRows));
      List<Evaluator> columns = new ArrayList<>();
      for (PlanColumn column : values.columns()) {
        columns.add(new ValuesCompiler(column, expressions).compile(rows, columns.size()));
      }
      batches.add(new ValuesOperator.Rows(rows.size(), columns));
    }
    return new ValuesOperator(batches);
  }

  private Evaluator compile(List<List<Expression>> rows, int position) {
    int[] sourceOfRow = new int[rows.size()];
    for (int row = 0; row < sourceOfRow.length; row++) {
      sourceOfRow[row] = add(rows.get(row).get(position));
    }
    return new InterleavedEvaluator(
        column.type(), sources.stream().map(Supplier::get).toList(), sourceOfRow);
  }

  /** Adds the value of the next row and returns the index of its source. */
  private int add(Expression value) {
    if (value instanceof Expression.Constant constant && hasType(constant)) {
      return add(constant, null);
    }
    if (value instanceof Expression.Cast(Expression.Constant constant, DataType to, boolean safe)
        && !safe
        && hasType(constant)) {
      return add(constant, to);
    }
    Evaluator alone = PlanCompiler.typed(List.of(value), List.of(column), expressions).getFirst();
    sources.add(() -> new InterleavedEvaluator.Source(alone, Evaluator.ONE_ROW));
    return sources.size() - 1;
  }

  private static boolean hasType(Expression.Constant constant) {
    return constant.type().kind() != TypeKind.NULL;
  }

  private int add(Expression.Constant constant, @Nullable DataType to) {
    Conversion conversion = new Conversion(constant.type(), to);
    Constants alike = latest;
    if (alike == null || !alike.conversion().equals(conversion)) {
      alike = constants.computeIfAbsent(conversion, this::newConstants);
      latest = alike;
    }
    BoxedValues.append(alike.values(), constant.value());
    return alike.source();
  }

  private Constants newConstants(Conversion conversion) {
    Constants added =
        new Constants(conversion, sources.size(), new ColumnBuilder(conversion.from()));
    sources.add(added::build);
    return added;
  }
}
