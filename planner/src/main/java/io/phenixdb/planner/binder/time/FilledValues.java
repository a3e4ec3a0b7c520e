package io.phenixdb.planner.binder.time;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.macro.NamedArguments;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.Clause;
import io.phenixdb.planner.binder.scope.OrderKey;
import io.phenixdb.planner.binder.scope.Relation;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.CommonTypes;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.logical.operator.WindowOperator;
import io.phenixdb.planner.logical.scalar.ConstantFolder;
import io.phenixdb.planner.plan.physical.WindowFunction;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.column.type.DataType;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexWindowBounds;
import org.apache.calcite.rex.RexWindowExclusion;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;

/**
 * LOCF and INTERPOLATE, which fill a gap from the buckets before and after it. They are bound
 * before the keys of their query are known, so they read columns that {@link GapFilling} has
 * computed later: their arguments for each group, and then the neighbours of each filled row.
 * Confined to one query.
 */
final class FilledValues {
  private static final String NULL_AS_MISSING = "TREAT_NULL_AS_MISSING";
  private static final String LOCF_USAGE =
      "write LOCF(value [, prev] [, treat_null_as_missing => TRUE])";

  private final ExpressionBinder binder;
  private final Algebra algebra;
  private final Expressions make;

  /** TRUE in a bucket that has rows, and NULL in a gap. */
  private final RexInputRef present;

  /** The start of the bucket as a number. */
  private final RexInputRef position;

  private final Map<RexNode, RexInputRef> arguments = new LinkedHashMap<>();
  private final Map<Neighbour, RexInputRef> neighbours = new LinkedHashMap<>();

  /** The nearest value of a series that is not NULL, beginning with the current row. */
  private record Neighbour(RexNode value, boolean follows) {}

  FilledValues(ExpressionBinder binder) {
    this.binder = binder;
    this.algebra = binder.algebra();
    this.make = binder.make();
    this.present = algebra.newColumn(make.type(DataType.BOOLEAN, true));
    this.position = algebra.newColumn(make.type(DataType.NUMERIC, true));
  }

  /** A value in the buckets that have rows, and NULL in the others. */
  RexNode ofGroups(RexNode value) {
    return make.when(present, value);
  }

  /** The columns that are computed from the filled rows. */
  Collection<RexInputRef> columns() {
    return neighbours.values();
  }

  /** {@code LOCF(value [, prev] [, treat_null_as_missing])}. */
  RexNode carried(SqlCall call, Scope scope) {
    NamedArguments given =
        new NamedArguments(call, Set.of("VALUE", "PREV", NULL_AS_MISSING), LOCF_USAGE);
    SqlNode written = given.get(0, "VALUE");
    if (written == null || call.operandCount() > 3) {
      throw StatementErrors.unsupported(call, "LOCF with these arguments", LOCF_USAGE);
    }
    RexNode value = argument(call, written, scope);
    RexNode carried = last(value);
    // What is carried comes from the last bucket with a value, or from the last one with rows.
    RexNode source = carried;
    if (given.get(2, NULL_AS_MISSING) instanceof SqlNode option) {
      RexNode keepsNulls = make.not(binder.condition(option, scope.in(Clause.LIMIT), "LOCF"));
      if (!ConstantFolder.isValue(keepsNulls)) {
        throw StatementErrors.unsupported(option, NULL_AS_MISSING + " must be a constant", null);
      } else if (keepsNulls.isAlwaysTrue()) {
        source = last(ofGroups(position));
        RexNode same = make.condition(SqlStdOperatorTable.EQUALS, source, last(positionOf(value)));
        carried = make.when(same, carried);
      }
    }
    if (!(given.get(1, "PREV") instanceof SqlNode previous)) {
      return carried;
    }
    List<RexNode> results = List.of(carried, binder.bind(previous, scope.conditional()));
    return make.choice(
        List.of(isKnown(source)), new CommonTypes(binder.coercion()).unify(results, "LOCF", call));
  }

  /** {@code INTERPOLATE(value)}: the value, or a point on the line between its neighbours. */
  RexNode interpolated(SqlCall call, Scope scope) {
    if (call.operandCount() != 1) {
      throw StatementErrors.unsupported(
          call, "INTERPOLATE with more than a value", "write COALESCE");
    }
    RexNode value = argument(call, call.operand(0), scope);
    RexNode known = positionOf(value);
    RexNode rise =
        binder.call(
            "*",
            call,
            binder.call("-", call, next(value), last(value)),
            binder.call("-", call, position, last(known)));
    RexNode run = binder.call("-", call, next(known), last(known));
    RexNode between = binder.call("+", call, last(value), binder.call("/", call, rise, run));
    return binder.call("COALESCE", call, value, between);
  }

  /** An argument is computed for the groups alone, so even a constant is NULL in a gap. */
  private RexNode argument(SqlCall call, SqlNode written, Scope scope) {
    scope.clause().requireAggregates(call);
    RexNode value = binder.coercion().typed(binder.bind(written, scope.in(Clause.WINDOW)));
    if (algebra.columnsOf(List.of(value)).intersects(algebra.columnsOf(List.copyOf(columns())))) {
      throw StatementErrors.unsupported(
          call, "calls of LOCF and INTERPOLATE cannot be nested", "write COALESCE of the two");
    }
    return arguments.computeIfAbsent(value, _ -> nullableColumn(value));
  }

  private RexNode isKnown(RexNode value) {
    return make.test(SqlStdOperatorTable.IS_NOT_NULL, value);
  }

  private RexNode positionOf(RexNode value) {
    return make.when(isKnown(value), position);
  }

  private RexNode last(RexNode value) {
    return neighbours.computeIfAbsent(new Neighbour(value, false), _ -> nullableColumn(value));
  }

  private RexNode next(RexNode value) {
    return neighbours.computeIfAbsent(new Neighbour(value, true), _ -> nullableColumn(value));
  }

  private RexInputRef nullableColumn(RexNode like) {
    return algebra.newColumn(make.type(like.getType(), true));
  }

  /**
   * The step that adds the arguments to the groups. It is made before the aggregation, because an
   * argument can add a key: a column that a grouped primary key determines.
   */
  UnaryOperator<Relation> below(UnaryOperator<RexNode> ofGroups) {
    Map<RexNode, RexInputRef> computed = new LinkedHashMap<>();
    arguments.forEach((value, column) -> computed.put(ofGroups.apply(value), column));
    return groups ->
        algebra.extend(algebra.extend(groups, Map.of(make.truth(true), present)), computed);
  }

  /**
   * The filled rows with their neighbours.
   *
   * @param keys the columns that keep the series apart
   */
  Relation above(Relation rows, List<RexNode> keys, RexNode bucket) {
    if (neighbours.isEmpty()) {
      return rows;
    }
    RexNode number =
        Expressions.typeOf(bucket).isNumeric()
            ? bucket
            : binder.call("EXTRACT", SqlNodeList.EMPTY, make.text("EPOCH"), bucket);
    Map<RexNode, RexInputRef> windows = new LinkedHashMap<>();
    neighbours.forEach((neighbour, column) ->
        windows.put(over(neighbour, column.getType(), keys, bucket), column));
    return algebra.extend(
        algebra.extend(rows, Map.of(binder.coercion().convert(number, DataType.NUMERIC), position)),
        windows);
  }

  private RexNode over(Neighbour neighbour, RelDataType type, List<RexNode> keys, RexNode bucket) {
    boolean follows = neighbour.follows();
    return make.builder()
        .makeOver(
            type,
            new WindowOperator(
                follows ? WindowFunction.FIRST_VALUE : WindowFunction.LAST_VALUE, type),
            List.of(neighbour.value()),
            keys,
            ImmutableList.of(new OrderKey(bucket, false, false).inWindow()),
            follows ? RexWindowBounds.CURRENT_ROW : RexWindowBounds.UNBOUNDED_PRECEDING,
            follows ? RexWindowBounds.UNBOUNDED_FOLLOWING : RexWindowBounds.CURRENT_ROW,
            RexWindowExclusion.EXCLUDE_NO_OTHER,
            /* rows= */ true,
            /* allowPartial= */ true,
            /* nullWhenCountZero= */ false,
            /* distinct= */ false,
            /* ignoreNulls= */ true);
  }
}
