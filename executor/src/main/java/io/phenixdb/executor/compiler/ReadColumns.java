package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.ColumnEvaluator;
import io.phenixdb.executor.expression.ConstantEvaluator;
import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.ProjectOperator;
import io.phenixdb.executor.operator.json.DocumentAccess;
import io.phenixdb.executor.operator.json.ScannedPaths;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The columns of an operator's output that later operators read. The others, such as the keys of an
 * earlier join, need not be copied when rows are buffered or selected. Of a JSONB column they may
 * read only some paths, and the documents may then lack the others. Immutable.
 */
final class ReadColumns {
  private final BitSet columns = new BitSet();

  /** The columns that are read in other ways than by the accesses. */
  private final BitSet whole = new BitSet();

  private final List<DocumentAccess> accesses = new ArrayList<>();

  /** Whether tables are not even asked for the other columns. */
  private boolean sparing;

  private ReadColumns() {}

  /** Every column of a plan. */
  static ReadColumns all(PhysicalPlan plan) {
    ReadColumns read = new ReadColumns();
    read.columns.set(0, plan.columns().size());
    read.whole.or(read.columns);
    return read;
  }

  /** All but some columns of a plan, which its scan is not to read either. */
  static ReadColumns sparing(PhysicalPlan plan, IntStream unread) {
    ReadColumns read = all(plan);
    unread.forEach(read.columns::clear);
    read.whole.and(read.columns);
    read.sparing = true;
    return read;
  }

  /**
   * What a scan or lookup with a filter asks its table for. The row id costs nothing, and stands in
   * the place of a column that is spared.
   */
  int[] stored(List<Integer> ordinals, @Nullable Expression filter) {
    BitSet needed = sparing ? and(filter).columns : null;
    int[] stored = new int[ordinals.size()];
    Arrays.setAll(
        stored, i -> needed == null || needed.get(i) ? ordinals.get(i) : ScanRequest.ROW_ID);
    return stored;
  }

  /** The rows of a scan or lookup of the {@link #stored} columns, in the types of its plan. */
  Operator ofStored(Operator rows, PhysicalPlan plan) {
    return sparing ? of(rows, PlanCompiler.types(plan)) : rows;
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
    List<Expression> results = project.expressions();
    ReadColumns read =
        moved(i -> results.get(i) instanceof Expression.Column column ? column.index() : -1);
    for (int i = 0; i < results.size(); i++) {
      if (!(results.get(i) instanceof Expression.Column) && !skips(project, i)) {
        read.add(results.get(i));
      }
    }
    return read;
  }

  /** Of the input of an aggregate. */
  static ReadColumns below(PhysicalPlan.Aggregate aggregate) {
    ReadColumns read = new ReadColumns();
    aggregate.groupBy().forEach(read::add);
    for (AggregateCall call : aggregate.calls()) {
      call.arguments().forEach(read::add);
      call.ordering().forEach(key -> read.add(key.column()));
      if (call.filter() >= 0) {
        read.add(call.filter());
      }
    }
    return read;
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

  /** The paths that a scan with a filter is to read, if these are its columns. */
  ScannedPaths paths(@Nullable Expression filter, ExpressionCompiler expressions) {
    return new ScannedPaths(filter, accesses, whole, expressions::compile);
  }

  /** Of the left columns and the right ones behind them. */
  private ReadColumns ofPairs(PhysicalPlan.HashJoin join) {
    boolean rightAlone = join.kind() == JoinKind.RIGHT_SEMI || join.kind() == JoinKind.RIGHT_ANTI;
    int first = rightAlone ? join.left().columns().size() : 0;
    return moved(column -> first + column).and(join.condition());
  }

  private ReadColumns side(int first, PhysicalPlan side, List<Expression> keys) {
    ReadColumns read =
        moved(column -> column < first + side.columns().size() ? column - first : -1);
    keys.forEach(read::add);
    return read;
  }

  private ReadColumns and(@Nullable Expression expression) {
    ReadColumns read = moved(column -> column);
    if (expression != null) {
      read.add(expression);
    }
    return read;
  }

  /** A copy with other positions. It lacks the columns whose new position is negative. */
  private ReadColumns moved(IntUnaryOperator position) {
    ReadColumns read = new ReadColumns();
    read.sparing = sparing;
    whole.stream().map(position).filter(column -> column >= 0).forEach(read::add);
    for (DocumentAccess access : accesses) {
      int column = position.applyAsInt(access.column());
      if (column >= 0) {
        read.add(access.in(column));
      }
    }
    return read;
  }

  private void add(Expression expression) {
    DocumentAccess.find(expression, this::add, this::add);
  }

  private void add(DocumentAccess access) {
    columns.set(access.column());
    accesses.add(access);
  }

  private void add(int column) {
    columns.set(column);
    whole.set(column);
  }
}
