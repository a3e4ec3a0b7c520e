package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.ProjectOperator;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The columns of an operator's output that later operators read. The others, such as the keys of an
 * earlier join, need not be copied when rows are buffered or selected. Immutable.
 */
final class ReadColumns {
  private final BitSet columns;

  private ReadColumns(BitSet columns) {
    this.columns = columns;
  }

  /** Every column of a plan. */
  static ReadColumns all(PhysicalPlan plan) {
    BitSet columns = new BitSet();
    columns.set(0, plan.columns().size());
    return new ReadColumns(columns);
  }

  Set<Integer> positions() {
    return columns.stream().boxed().collect(Collectors.toUnmodifiableSet());
  }

  /** Of the input of a filter. */
  ReadColumns below(PhysicalPlan.Filter filter) {
    return and(filter.condition());
  }

  /** Of the input of a projection; what it computes it does for all, since that may fail. */
  ReadColumns below(PhysicalPlan.Project project) {
    BitSet read = new BitSet();
    for (int i = 0; i < project.expressions().size(); i++) {
      if (!skips(project, i)) {
        add(project.expressions().get(i), read);
      }
    }
    return new ReadColumns(read);
  }

  /** Of the input of an aggregate. */
  static ReadColumns below(PhysicalPlan.Aggregate aggregate) {
    BitSet read = new BitSet();
    aggregate.groupBy().forEach(read::set);
    for (AggregateCall call : aggregate.calls()) {
      call.arguments().forEach(read::set);
      call.ordering().forEach(key -> read.set(key.column()));
      if (call.filter() >= 0) {
        read.set(call.filter());
      }
    }
    return new ReadColumns(read);
  }

  /** Of the input of a join by lookups. */
  ReadColumns below(PhysicalPlan.KeyLookupJoin join) {
    return and(join.condition()).side(0, join.input(), join.keyValues());
  }

  /** Of the left side of a join. */
  ReadColumns left(PhysicalPlan.HashJoin join) {
    return ofPairs(join).side(0, join.left(), join.leftKeys());
  }

  /** Of the right side of a join. */
  ReadColumns right(PhysicalPlan.HashJoin join) {
    return ofPairs(join).side(join.left().columns().size(), join.right(), join.rightKeys());
  }

  /** The evaluators of a projection, with constants for the columns that it merely hands on. */
  List<Evaluator> of(PhysicalPlan.Project project, List<Evaluator> evaluators) {
    List<Evaluator> out = new ArrayList<>(evaluators);
    for (int i = 0; i < out.size(); i++) {
      if (skips(project, i)) {
        out.set(i, blank(out.get(i).type()));
      }
    }
    return out;
  }

  /** The rows of an operator with constants in the unused columns. */
  Operator of(Operator rows, List<DataType> types) {
    if (columns.cardinality() == types.size()) {
      return rows;
    }
    List<Evaluator> out = new ArrayList<>();
    for (DataType type : types) {
      out.add(columns.get(out.size()) ? new ColumnEvaluator(out.size(), type) : blank(type));
    }
    return new ProjectOperator(rows, out);
  }

  private boolean skips(PhysicalPlan.Project project, int column) {
    return !columns.get(column) && project.expressions().get(column) instanceof Expression.Column;
  }

  private static Evaluator blank(DataType type) {
    boolean number = type.layout() == Layout.LONG && type.kind() != TypeKind.NULL;
    return new ConstantEvaluator(number ? (Object) 0L : null, type);
  }

  /** Of the left columns and the right ones behind them. */
  private ReadColumns ofPairs(PhysicalPlan.HashJoin join) {
    boolean rightAlone = join.kind() == JoinKind.RIGHT_SEMI || join.kind() == JoinKind.RIGHT_ANTI;
    int first = rightAlone ? join.left().columns().size() : 0;
    BitSet read = new BitSet();
    columns.stream().forEach(column -> read.set(first + column));
    return new ReadColumns(read).and(join.condition());
  }

  private ReadColumns side(int first, PhysicalPlan side, List<Expression> keys) {
    BitSet read = columns.get(first, first + side.columns().size());
    keys.forEach(key -> add(key, read));
    return new ReadColumns(read);
  }

  private ReadColumns and(@Nullable Expression expression) {
    BitSet read = (BitSet) columns.clone();
    if (expression != null) {
      add(expression, read);
    }
    return new ReadColumns(read);
  }

  private static void add(Expression expression, BitSet read) {
    switch (expression) {
      case Expression.Column column -> read.set(column.index());
      case Expression.Call call -> call.arguments().forEach(argument -> add(argument, read));
      case Expression.Cast cast -> add(cast.operand(), read);
      case Expression.Case choice -> {
        choice.conditions().forEach(condition -> add(condition, read));
        choice.results().forEach(result -> add(result, read));
        add(choice.otherwise(), read);
      }
      case Expression.InList list -> add(list.operand(), read);
      case Expression.Constant _,
          Expression.Parameter _,
          Expression.ScalarSubquery _,
          Expression.ExistsSubquery _,
          Expression.NextValue _ -> {}
    }
  }
}
