package io.phenixdb.planner.binder.expression;

import com.google.common.collect.ImmutableList;
import io.phenixdb.parser.expression.GroupsWindow;
import io.phenixdb.planner.binder.scope.AggregateUse;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.OrderKey;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.OverloadResolver;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.GroupsOffset;
import io.phenixdb.planner.logical.operator.Registry;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexWindowBound;
import org.apache.calcite.rex.RexWindowBounds;
import org.apache.calcite.rex.RexWindowExclusion;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWindow;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/** Binds one call with OVER. Its result is a column that the query computes after grouping. */
public final class WindowBinder {
  /** They see the whole partition, whatever the frame says. */
  private static final Set<WindowFunction> WITH_FRAME =
      Set.of(WindowFunction.FIRST_VALUE, WindowFunction.LAST_VALUE, WindowFunction.NTH_VALUE);

  private final ExpressionBinder binder;
  private final Expressions make;
  private final AggregateSyntax syntax;
  private final Scope scope;
  private final Scope inner;
  private final SqlWindow window;
  private final List<RexNode> partition;
  private final List<OrderKey> order;

  WindowBinder(ExpressionBinder binder, AggregateSyntax syntax, Scope scope) {
    scope.clause().requireWindows(syntax.call());
    this.binder = binder;
    this.make = binder.make();
    this.syntax = syntax;
    this.scope = scope;
    this.inner = scope.in(Clause.WINDOW);
    this.window = NamedWindows.resolve(Objects.requireNonNull(syntax.window()), scope.level());
    this.partition =
        window.getPartitionList().stream().map(key -> binder.value(key, inner)).toList();
    this.order =
        window.getOrderList().stream()
            .map(key -> OrderKey.of(key, node -> binder.value(node, inner)))
            .toList();
  }

  /** {@code ROW_NUMBER()} or {@code RANK()} over a window. */
  public static RexNode ranking(
      Expressions make, WindowFunction function, List<RexNode> partition, List<OrderKey> order) {
    RelDataType type = make.type(DataType.BIGINT, false);
    return make.builder()
        .makeOver(
            type,
            new WindowOperator(function, type),
            List.of(),
            partition,
            keys(order),
            RexWindowBounds.UNBOUNDED_PRECEDING,
            RexWindowBounds.CURRENT_ROW,
            RexWindowExclusion.EXCLUDE_NO_OTHER,
            false,
            true,
            false,
            false,
            false);
  }

  private static ImmutableList<RexFieldCollation> keys(List<OrderKey> order) {
    return order.stream().map(OrderKey::inWindow).collect(ImmutableList.toImmutableList());
  }

  RexNode bind() {
    String name = syntax.name();
    boolean counter = name.equals("COUNTER_DELTA") || name.equals("COUNTER_RATE");
    if ((!counter && !Registry.WINDOWS.has(name))
        || binder.userFunctions().isAggregate(syntax.call(), inner)) {
      return new AggregateBinder(binder, syntax, inner, this::aggregate).bind();
    }
    if (syntax.filter() != null || syntax.isDistinct() || !syntax.order().isEmpty()) {
      throw StatementErrors.unsupported(
          syntax.call(),
          "FILTER, DISTINCT and ORDER BY are only supported for aggregate window functions",
          null);
    }
    List<RexNode> arguments = binder.bind(syntax.arguments(), inner);
    return counter ? counterStep(arguments) : function(name, arguments);
  }

  private RexNode function(String name, List<RexNode> arguments) {
    OverloadResolver.Resolved<WindowFunction> resolved =
        new OverloadResolver(binder.coercion())
            .resolve(name, Registry.WINDOWS.named(name), arguments, syntax.call());
    WindowFunction function = resolved.overload().function();
    if (function == WindowFunction.ANOMALY_SCORE
        && (order.isEmpty() || order.getFirst().descending())) {
      throw StatementErrors.at(
          syntax.call(),
          SqlState.WINDOWING_ERROR,
          "ANOMALY_SCORE judges a value by those before it; write OVER (ORDER BY time), ascending");
    }
    return over(
        new WindowOperator(function, resolved.type()),
        resolved.type(),
        resolved.arguments(),
        false,
        WITH_FRAME.contains(function));
  }

  /** Aggregates skip NULL, so FILTER turns the first argument of other rows into NULL. */
  private RexNode aggregate(AggregateUse use) {
    RexNode filter = use.filter();
    if (!use.order().isEmpty() || use.function() == AggregateFunction.GROUPING) {
      throw StatementErrors.unsupported(
          syntax.call(),
          syntax.lowerCaseName()
              + " with ORDER BY or WITHIN GROUP is not supported as a window function",
          null);
    }
    if (filter != null && use.function() == AggregateFunction.ARRAY_AGG) {
      return filteredArray(use, filter);
    }
    if (filter != null && use.registered() instanceof RegisteredFunction own && !own.isStrict()) {
      throw StatementErrors.unsupported(
          syntax.call(),
          "FILTER with OVER is not supported for a Java aggregate that is called on NULL input",
          null);
    }
    List<RexNode> arguments = new ArrayList<>(use.arguments());
    if (filter != null && arguments.isEmpty()) {
      arguments.add(make.when(filter, make.truth(true)));
    } else if (filter != null) {
      boolean byKey =
          use.function() == AggregateFunction.MIN_BY || use.function() == AggregateFunction.MAX_BY;
      arguments.set(byKey ? 1 : 0, make.when(filter, arguments.get(byKey ? 1 : 0)));
    }
    return over(use.operator(), use.type(), arguments, use.distinct(), true);
  }

  /**
   * How far a counter has gone since the row before, or how far per second. A counter that is
   * smaller than before has been reset to 0.
   */
  private RexNode counterStep(List<RexNode> arguments) {
    SqlNode place = syntax.call();
    boolean rate = syntax.name().equals("COUNTER_RATE");
    if (arguments.size() != (rate ? 2 : 1)) {
      throw OverloadResolver.undefined(
          syntax.name(),
          arguments,
          place,
          "write COUNTER_DELTA(value) or COUNTER_RATE(value, time)");
    }
    // Prometheus marks a stale sample with NaN, which SQL sorts above all numbers.
    RexNode sample = arguments.getFirst();
    RexNode value =
        SqlTypeUtil.isApproximateNumeric(sample.getType())
                || Expressions.typeOf(sample).is(ExtendedKind.NUMERIC)
            ? binder.call(
                "NULLIF",
                place,
                sample,
                binder.coercion().convert(make.text("NaN"), sample.getType()))
            : sample;
    RexNode previous = function("LAG", List.of(value));
    RexNode delta =
        make.choice(
            List.of(binder.comparisons().compare(SqlKind.LESS_THAN, value, previous, place)),
            new CommonTypes(binder.coercion())
                .unify(
                    List.of(value, binder.call("-", place, value, previous)),
                    syntax.name(),
                    place));
    if (!rate) {
      return delta;
    }
    UnaryOperator<RexNode> epoch = time -> binder.call("EXTRACT", place, make.text("EPOCH"), time);
    RexNode seconds =
        binder.call(
            "-",
            place,
            epoch.apply(arguments.get(1)),
            epoch.apply(function("LAG", arguments.subList(1, 2))));
    return binder.call(
        "/",
        place,
        binder.coercion().convert(delta, DataType.DOUBLE),
        binder.call(
            "NULLIF", place, binder.coercion().convert(seconds, DataType.DOUBLE), make.integer(0)));
  }

  /** ARRAY_AGG keeps NULLs, so it collects arrays of one value, which are NULL for other rows. */
  private RexNode filteredArray(AggregateUse use, RexNode filter) {
    RexNode single =
        make.when(filter, make.array(use.arguments().getFirst().getType(), use.arguments()));
    RelDataType type = make.type(make.arrayOf(single.getType()), true);
    RexNode singles =
        over(
            AggregateOperator.of(use.function(), type),
            type,
            List.of(single),
            use.distinct(),
            true);
    return make.call(ArrayFunction.ARRAY_MERGED, make.type(use.type(), true), List.of(singles));
  }

  private RexNode over(
      SqlAggFunction operator,
      RelDataType type,
      List<RexNode> arguments,
      boolean distinct,
      boolean framed) {
    RexWindowBound lower = bound(window.getLowerBound(), RexWindowBounds.UNBOUNDED_PRECEDING);
    RexWindowBound upper = bound(window.getUpperBound(), RexWindowBounds.CURRENT_ROW);
    if (lower.isUnboundedFollowing()
        || upper.isUnboundedPreceding()
        || place(lower) > place(upper)) {
      throw StatementErrors.at(
          window, SqlState.WINDOWING_ERROR, "the frame of the window starts after its end");
    }
    // Without offsets, GROUPS is RANGE.
    boolean rows =
        window instanceof GroupsWindow
            ? lower.getOffset() != null || upper.getOffset() != null
            : window.isRows();
    RexNode over =
        make.builder()
            .makeOver(
                type,
                operator,
                arguments,
                partition,
                keys(order),
                framed ? lower : RexWindowBounds.UNBOUNDED_PRECEDING,
                framed ? upper : RexWindowBounds.CURRENT_ROW,
                framed
                    ? RexWindowExclusion.create(window.getExclude())
                    : RexWindowExclusion.EXCLUDE_NO_OTHER,
                framed && rows,
                true,
                false,
                distinct,
                syntax.ignoreNulls());
    return scope.level().windows().computeIfAbsent(over, _ -> binder.algebra().newColumn(type));
  }

  private static int place(RexWindowBound bound) {
    return bound.isCurrentRow() ? 0 : bound.isPreceding() ? -1 : 1;
  }

  private RexWindowBound bound(@Nullable SqlNode written, RexWindowBound otherwise) {
    if (!(written instanceof SqlCall call)) {
      return written == null ? otherwise : RexWindowBounds.create(written, null);
    }
    RexNode offset = offset(call.operand(0));
    return call.getKind() == SqlKind.PRECEDING
        ? RexWindowBounds.preceding(offset)
        : RexWindowBounds.following(offset);
  }

  private RexNode offset(SqlNode node) {
    RexNode offset = binder.bind(node, scope.in(Clause.LIMIT));
    if (scope.names().hasAny(binder.algebra().columnsOf(List.of(offset)))) {
      throw StatementErrors.at(
          node,
          SqlState.INVALID_COLUMN_REFERENCE,
          "the offset of a window frame must not contain columns");
    }
    if (window.isRows()) {
      RexNode count = binder.coercion().assign(offset, make.type(DataType.BIGINT, false), node);
      return window instanceof GroupsWindow ? GroupsOffset.of(make.builder(), count) : count;
    }
    if (order.size() != 1) {
      throw StatementErrors.at(
          node,
          SqlState.WINDOWING_ERROR,
          "RANGE with an offset needs exactly one ORDER BY key, there are " + order.size());
    }
    RexNode key = order.getFirst().value();
    boolean numeric = Expressions.typeOf(key).isNumeric();
    DataType wanted =
        switch (Expressions.typeOf(key).kind()) {
          case DECIMAL -> DataType.NUMERIC;
          case REAL -> DataType.DOUBLE;
          default -> numeric ? Expressions.typeOf(key) : DataType.INTERVAL_MICROS;
        };
    RexNode typed = binder.coercion().like(offset, make.type(wanted, false));
    DataType type = Expressions.typeOf(typed);
    boolean fits =
        numeric
            ? type.isNumeric()
            : !Casts.isText(Expressions.typeOf(key)) && Parameters.isAnyInterval(type);
    if (!fits && !Expressions.isFlexible(typed)) {
      throw StatementErrors.unsupported(
          node,
          "RANGE with an offset of type %s is not supported for a key of type %s"
              .formatted(type, Expressions.typeOf(key)),
          null);
    }
    return typed;
  }
}
