package io.phenixdb.planner.lowering;

import io.phenixdb.planner.catalog.builtin.ArithmeticOperator;
import io.phenixdb.planner.catalog.builtin.DatetimeFunction;
import io.phenixdb.planner.catalog.builtin.IntervalFunction;
import io.phenixdb.planner.catalog.builtin.NumericFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.GroupsOffset;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.logical.scalar.RexLowering;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.logical.type.WiderTypes;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.physical.WindowCall;
import io.phenixdb.planner.plan.physical.WindowFrame;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexOver;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexWindow;
import org.apache.calcite.rex.RexWindowBound;
import org.apache.calcite.sql.SqlKind;

/**
 * Lowers a projection with window functions: a projection that computes what they read, a {@link
 * PhysicalPlan.Window} for each partitioning and order, and a projection over their results.
 */
final class WindowLowering {
  private final RelLowering lowering;
  private final Project project;
  private final List<Expression> computed = new ArrayList<>();
  private final List<PlanColumn> computedColumns = new ArrayList<>();
  private final Map<Specification, List<Over>> windows = new LinkedHashMap<>();
  private final Map<RexOver, Over> known = new LinkedHashMap<>();

  /** A partitioning and order. */
  private record Specification(List<Integer> partitionBy, List<SortKey> orderBy) {}

  /** A call and what it is written as. */
  private record Over(RexOver rex, WindowCall call) {}

  WindowLowering(RelLowering lowering, Project project) {
    this.lowering = lowering;
    this.project = project;
  }

  PhysicalPlan lower() {
    PhysicalPlan input = lowering.lower(project.getInput());
    for (int i = 0; i < input.columns().size(); i++) {
      computed.add(new Expression.Column(i, input.columns().get(i).type()));
      computedColumns.add(input.columns().get(i));
    }
    int inputColumns = computed.size();
    project.getProjects().forEach(this::collect);
    PhysicalPlan plan =
        computed.size() == inputColumns
            ? input
            : new PhysicalPlan.Project(input, computed, computedColumns, input.notes());
    Map<RexOver, Integer> positions = new LinkedHashMap<>();
    for (Map.Entry<Specification, List<Over>> window : windows.entrySet()) {
      List<PlanColumn> columns = new ArrayList<>(plan.columns());
      List<WindowCall> calls = new ArrayList<>();
      for (Over over : window.getValue()) {
        positions.put(over.rex(), columns.size());
        columns.add(new PlanColumn(over.call().name(), over.call().type(), true));
        calls.add(over.call());
      }
      plan =
          new PhysicalPlan.Window(
              plan,
              window.getKey().partitionBy(),
              window.getKey().orderBy(),
              calls,
              columns,
              lowering.notes(project));
    }
    return projected(plan, positions);
  }

  private PhysicalPlan projected(PhysicalPlan plan, Map<RexOver, Integer> positions) {
    RexShuttle replacement =
        new RexShuttle() {
          @Override
          public RexNode visitOver(RexOver over) {
            return new RexInputRef(Objects.requireNonNull(positions.get(over)), over.getType());
          }
        };
    List<Expression> expressions = new ArrayList<>();
    for (RexNode node : project.getProjects()) {
      expressions.add(lowering.expression(node.accept(replacement)));
    }
    List<PlanColumn> columns = new ArrayList<>();
    List<PlanColumn> declared = lowering.columns(project.getRowType());
    for (int i = 0; i < expressions.size(); i++) {
      columns.add(
          new PlanColumn(
              declared.get(i).name(), expressions.get(i).type(), declared.get(i).nullable()));
    }
    return new PhysicalPlan.Project(plan, expressions, columns, lowering.notes(project));
  }

  private void collect(RexNode node) {
    for (RexOver over : Rewrites.windows(List.of(node))) {
      if (!known.containsKey(over)) {
        add(over);
      }
    }
  }

  private void add(RexOver over) {
    RexWindow window = over.getWindow();
    List<Integer> partitionBy = window.partitionKeys.stream().map(this::column).toList();
    List<SortKey> orderBy = new ArrayList<>();
    for (RexFieldCollation key : window.orderKeys) {
      boolean descending = key.right.contains(SqlKind.DESCENDING);
      boolean nullsFirst =
          key.right.contains(SqlKind.NULLS_FIRST)
              || (descending && !key.right.contains(SqlKind.NULLS_LAST));
      Expression value = lowering.expression(key.left);
      Expression compared = RexLowering.cast(value, comparedType(value.type(), window), false);
      orderBy.add(new SortKey(column(compared), descending, nullsFirst));
    }
    List<Integer> arguments = over.getOperands().stream().map(this::column).toList();
    WindowFunction function = WindowOperator.functionOf(over);
    DataType type = TypeMapping.dataType(over.getType());
    AggregateCall aggregate =
        function == WindowFunction.AGGREGATE
            ? new AggregateCall(
                AggregateOperator.functionOf(over.getAggOperator(), arguments.size()),
                arguments,
                over.isDistinct(),
                -1,
                List.of(),
                type,
                "",
                AggregateOperator.registeredOf(over.getAggOperator()))
            : null;
    WindowCall call =
        new WindowCall(
            function,
            aggregate,
            false,
            arguments,
            over.ignoreNulls(),
            frame(window, orderBy),
            type,
            "$window" + known.size());
    Over entry = new Over(over, call);
    known.put(over, entry);
    windows
        .computeIfAbsent(new Specification(partitionBy, orderBy), key -> new ArrayList<>())
        .add(entry);
  }

  private WindowFrame frame(RexWindow window, List<SortKey> orderBy) {
    WindowFrame.Unit unit =
        GroupsOffset.isIn(window)
            ? WindowFrame.Unit.GROUPS
            : window.isRows() ? WindowFrame.Unit.ROWS : WindowFrame.Unit.RANGE;
    return new WindowFrame(
        unit,
        bound(window.getLowerBound(), unit, orderBy),
        bound(window.getUpperBound(), unit, orderBy),
        switch (window.getExclude()) {
          case EXCLUDE_NO_OTHER -> WindowFrame.Exclusion.NONE;
          case EXCLUDE_CURRENT_ROW -> WindowFrame.Exclusion.CURRENT_ROW;
          case EXCLUDE_GROUP -> WindowFrame.Exclusion.GROUP;
          case EXCLUDE_TIES -> WindowFrame.Exclusion.TIES;
        });
  }

  private WindowFrame.Bound bound(
      RexWindowBound bound, WindowFrame.Unit unit, List<SortKey> orderBy) {
    if (bound.isUnboundedPreceding()) {
      return WindowFrame.Bound.of(WindowFrame.Kind.UNBOUNDED_PRECEDING);
    }
    if (bound.isUnboundedFollowing()) {
      return WindowFrame.Bound.of(WindowFrame.Kind.UNBOUNDED_FOLLOWING);
    }
    if (bound.isCurrentRow()) {
      return WindowFrame.Bound.of(WindowFrame.Kind.CURRENT_ROW);
    }
    WindowFrame.Kind kind =
        bound.isPreceding() ? WindowFrame.Kind.PRECEDING : WindowFrame.Kind.FOLLOWING;
    Expression offset = lowering.expression(GroupsOffset.amount(bound));
    if (unit != WindowFrame.Unit.RANGE) {
      return new WindowFrame.Bound(
          kind, column(RexLowering.cast(offset, DataType.BIGINT, false)), -1);
    }
    boolean minus = (kind == WindowFrame.Kind.PRECEDING) != orderBy.getFirst().descending();
    Expression key = computed.get(orderBy.getFirst().column());
    boolean ofLongs =
        Casts.isInteger(key.type())
            || key.type().kind() == TypeKind.TIME
            || key.type().is(ExtendedKind.TIMETZ);
    return new WindowFrame.Bound(
        kind, column(offset), ofLongs ? -1 : column(shifted(key, offset, minus)));
  }

  /**
   * The type that holds a sort key and the ends of its RANGE frame without rounding or overflow.
   */
  private static DataType comparedType(DataType key, RexWindow window) {
    List<DataType> offsets =
        Stream.of(window.getLowerBound(), window.getUpperBound())
            .flatMap(bound -> Stream.ofNullable(bound.getOffset()))
            .map(offset -> TypeMapping.dataType(offset.getType()))
            .toList();
    if (window.isRows()
        || offsets.isEmpty()
        || (Casts.isInteger(key) && offsets.stream().allMatch(Casts::isInteger))) {
      return key;
    } else if (key.is(ExtendedKind.INTERVAL)) {
      return DataType.INTERVAL;
    } else if (!key.isNumeric() || key.layout() == Layout.DOUBLE) {
      return switch (key.kind()) {
        case DATE -> DataType.TIMESTAMP;
        case INTERVAL_MONTH, INTERVAL_MICROS -> DataType.INTERVAL;
        case REAL -> DataType.DOUBLE;
        default -> key;
      };
    }
    DataType common = WiderTypes.asDecimal(key);
    for (DataType offset : offsets) {
      common = Objects.requireNonNullElse(WiderTypes.of(common, offset), common);
    }
    return common.kind() == TypeKind.DECIMAL && common.precision() < DataType.MAX_DECIMAL_PRECISION
        ? DataType.decimal(common.precision() + 1, common.scale())
        : DataType.NUMERIC;
  }

  /** The key plus or minus an offset. The days of an interval keep the time that clocks show. */
  private static Expression shifted(Expression key, Expression offset, boolean minus) {
    DataType type = key.type();
    ScalarFunction function;
    if (type.is(ExtendedKind.NUMERIC)) {
      function = minus ? NumericFunction.NUMERIC_SUBTRACT : NumericFunction.NUMERIC_ADD;
    } else if (type.isNumeric()) {
      function = minus ? ArithmeticOperator.SUBTRACT : ArithmeticOperator.ADD;
    } else if (type.is(ExtendedKind.INTERVAL)) {
      function = minus ? IntervalFunction.INTERVAL_SUBTRACT : IntervalFunction.INTERVAL_ADD;
    } else if (Casts.isMoment(type)) {
      function = minus ? DatetimeFunction.DATETIME_MINUS : DatetimeFunction.DATETIME_PLUS;
    } else {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "RANGE with an offset is not supported for a key of type " + type);
    }
    Expression amount =
        RexLowering.cast(offset, type.isNumeric() ? type : DataType.INTERVAL, false);
    return new Expression.Call(function, List.of(key, amount), type);
  }

  private int column(RexNode node) {
    return column(lowering.expression(node));
  }

  /** The position of an expression, which is computed below the windows when it is no column. */
  private int column(Expression expression) {
    int at = computed.indexOf(expression);
    if (at >= 0) {
      return at;
    }
    computed.add(expression);
    computedColumns.add(new PlanColumn("$operand" + computed.size(), expression.type(), true));
    return computed.size() - 1;
  }
}
