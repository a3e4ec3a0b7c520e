package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.ValueFunction;
import io.phenixdb.planner.logical.convention.NestedQueries;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.logical.table.WorkingTable;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.Failure;
import io.phenixdb.planner.optimizer.fact.SubqueryParameters;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.CorrelationId;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableFunctionScan;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Keeps subqueries inside their expressions where a join would change what is evaluated. A join
 * computes a subquery for all outer rows, and once for equal ones. That is wrong if the subquery is
 * volatile, if it may fail and CASE or COALESCE guards it, or if reading the outer rows changes a
 * table while a trigger watches.
 *
 * <pre>
 * (SELECT ... $0.a ...)     =&gt;  PER_ROW((SELECT ... (SELECT a FROM row) ...), 'row', a)
 * x IN (SELECT y FROM u)    =&gt;  x = ANY (ARRAY(SELECT y FROM u ORDER BY y))
 * </pre>
 *
 * <p>AND and OR promise no order. They guard a subquery only where a join gains nothing: if it
 * reads no table, or is recursive. Used for one operator.
 */
public final class LazySubqueries extends RexShuttle {
  /** What decides whether an expression is evaluated. */
  private enum Guard {
    NONE,
    LOGIC,
    CHOICE,
    /**
     * The operator is above a small limit, a sort whose order a join would lose, or rows that must
     * not be read ahead.
     */
    LIMIT
  }

  private final RelNode owner;
  private final SubqueryParameters parameters;
  private final ExpressionBuilder builder;
  private final PhenixTypeFactory types;
  private Guard guard;

  private LazySubqueries(RelNode owner, SubqueryParameters parameters, Guard guard) {
    this.guard = guard;
    this.owner = owner;
    this.parameters = parameters;
    this.builder = (ExpressionBuilder) owner.getCluster().getRexBuilder();
    this.types = (PhenixTypeFactory) builder.getTypeFactory();
  }

  /** The plan with such subqueries as parameters. */
  public static RelNode rewritten(RelNode plan, SubqueryParameters parameters) {
    if (!NestedQueries.areIn(plan)) {
      return plan;
    }
    return Rewrites.bottomUp(plan, rel -> ofOperator(rel, parameters));
  }

  private static RelNode ofOperator(RelNode rel, SubqueryParameters parameters) {
    if (PageSubqueries.lifted(rel) instanceof Project page) {
      return page.accept(new LazySubqueries(page, parameters, Guard.LIMIT));
    }
    boolean sorted =
        rel instanceof Project project
            && project.getProjects().stream()
                .anyMatch(item ->
                    !RexUtil.isDeterministic(item) && RexUtil.SubQueryFinder.find(item) != null)
            && Plans.has(project.getInput(), Sort.class);
    boolean onDemand = NestedQueries.areAt(rel) && Plans.any(rel, WorkingTable::isOnDemand);
    RelNode lazy =
        rel.accept(
            new LazySubqueries(rel, parameters, sorted || onDemand ? Guard.LIMIT : Guard.NONE));
    // Calcite takes a join that still declares variables for a lateral one.
    return lazy instanceof LogicalJoin join
            && !join.getVariablesSet().isEmpty()
            && !readsOwnRow(join)
        ? Plans.join(join.getLeft(), join.getJoinType(), join.getRight(), join.getCondition())
        : lazy;
  }

  /** Whether a subquery in the condition reads the variables of a join. */
  private static boolean readsOwnRow(LogicalJoin join) {
    return NestedQueries.anyCall(
        join,
        call ->
            call instanceof RexSubQuery subquery
                && !Collections.disjoint(
                    RelOptUtil.getVariablesUsed(subquery.rel), join.getVariablesSet()));
  }

  @Override
  public RexNode visitCall(RexCall call) {
    Guard outer = guard;
    List<RexNode> operands = new ArrayList<>();
    for (RexNode operand : call.getOperands()) {
      operands.add(operand.accept(this));
      guard =
          switch (call.getKind()) {
            case CASE, COALESCE -> outer == Guard.LIMIT ? outer : Guard.CHOICE;
            case AND, OR -> outer == Guard.NONE ? Guard.LOGIC : outer;
            default -> outer;
          };
    }
    guard = outer;
    return operands.equals(call.getOperands()) ? call : call.clone(call.getType(), operands);
  }

  @Override
  public RexNode visitSubQuery(RexSubQuery written) {
    RexSubQuery subquery = (RexSubQuery) super.visitSubQuery(written);
    Set<CorrelationId> outer = RelOptUtil.getVariablesUsed(subquery.rel);
    boolean isVolatile = Dependence.isVolatile(subquery.rel);
    if (outer.isEmpty() && subquery.getOperands().isEmpty()) {
      // It runs on first use. As a column it must not be copied or pruned, but a search needs a
      // constant vector.
      return isVolatile && owner instanceof Project && !TypeMapping.isVector(subquery.getType())
          ? builder.makeVolatile(subquery)
          : subquery;
    }
    boolean counted =
        isVolatile || !subquery.getOperands().stream().allMatch(RexUtil::isDeterministic);
    if (!outer.isEmpty() && (counted || isGuarded(subquery))) {
      return perRow(subquery, outer, isVolatile);
    }
    if (outer.isEmpty() && !isSemiJoin(written)) {
      if ((counted || isGuarded(subquery))
          && subquery.getOperands().size() == 1
          && subquery.getOperands().getFirst().getType().getComponentType() == null) {
        return inArray(subquery);
      }
      if (isGuarded(subquery)) {
        return perRow(subquery, outer, isVolatile);
      }
    }
    return subquery.clone(rewritten(subquery.rel, parameters));
  }

  private boolean isSemiJoin(RexSubQuery subquery) {
    return subquery.isA(SqlKind.IN)
        && RexUtil.isDeterministic(subquery)
        && owner instanceof Filter filter
        && RelOptUtil.conjunctions(filter.getCondition()).contains(subquery);
  }

  private boolean isGuarded(RexSubQuery subquery) {
    boolean recursive = Plans.has(subquery.rel, RepeatUnion.class);
    return switch (guard) {
      case NONE -> false;
      case LOGIC ->
          recursive
              ? subquery.isA(SqlKind.SCALAR_QUERY)
              : !Plans.has(subquery.rel, TableScan.class)
                  && !Plans.has(subquery.rel, TableFunctionScan.class)
                  && Dependence.readsOuterRow(subquery.rel)
                  && mayFail(subquery);
      case CHOICE -> recursive || mayFail(subquery);
      case LIMIT -> true;
    };
  }

  /** Overflow does not count: most subqueries have some arithmetic, and should remain joins. */
  static boolean mayFail(RexSubQuery subquery) {
    return subquery.getOperands().stream().anyMatch(value -> Failure.of(value) == Failure.POSSIBLE)
        || NestedQueries.anyCall(subquery.rel, call -> Failure.ofCall(call) == Failure.POSSIBLE)
        || Plans.has(subquery.rel, TableFunctionScan.class);
  }

  /** The array is computed once, on first use. It is sorted for a binary search. */
  private RexNode inArray(RexSubQuery subquery) {
    RelDataType element = subquery.rel.getRowType().getFieldList().getFirst().getType();
    RelDataType type = types.of(DataType.array(TypeMapping.dataType(element)), true);
    AggregateCall all =
        AggregateOperator.call(AggregateFunction.ARRAY_AGG, type, List.of(0))
            .withCollation(RelCollations.of(0));
    RexNode values =
        parameters.add(
            RexSubQuery.scalar(
                LogicalAggregate.create(
                    subquery.rel, List.of(), ImmutableBitSet.of(), null, List.of(all))),
            type);
    SqlKind comparison =
        subquery.getOperator() instanceof SqlQuantifyOperator some
            ? some.comparisonKind
            : SqlKind.EQUALS;
    return call(
        ArrayFunction.ARRAY_COMPARISON,
        subquery.getType(),
        List.of(
            call(ArrayFunction.ARRAY_OR_EMPTY, type, List.of(values)),
            subquery.getOperands().getFirst(),
            text(comparison.sql),
            builder.makeLiteral(false)));
  }

  /** The outer values become parameters of the subquery, so it can use keys and indexes. */
  private RexNode perRow(RexSubQuery subquery, Set<CorrelationId> outer, boolean isVolatile) {
    List<RexNode> values = new ArrayList<>(subquery.getOperands());
    subquery.accept(
        PassedValues.inSubqueries(access -> {
          if (outer.contains(PassedValues.variable(access)) && !values.contains(access)) {
            values.add(access);
          }
          return access;
        }));
    String table = "row$" + owner.getCluster().createCorrel().getId();
    List<RexNode> read = fieldsOf(table, values);
    RexNode closed =
        subquery
            .clone(subquery.getType(), read.subList(0, subquery.getOperands().size()))
            .accept(
                PassedValues.inSubqueries(
                    access -> values.contains(access) ? read.get(values.indexOf(access)) : access));
    RexSubQuery value =
        closed.isA(SqlKind.SCALAR_QUERY)
            ? (RexSubQuery) closed
            : select(closed, LogicalValues.createOneRow(owner.getCluster()));
    List<RexNode> arguments =
        new ArrayList<>(List.of(parameters.add(value, value.getType()), text(table)));
    values.forEach(each -> arguments.add(ofOwner(each)));
    SqlOperator perRow = new BuiltinOperator(ValueFunction.PER_ROW, subquery.getType());
    return isVolatile
        ? builder.makeVolatile(subquery.getType(), perRow, arguments)
        : builder.makeCall(subquery.getType(), perRow, arguments);
  }

  /** Parameters that read the one row of a working table, which holds some values. */
  private List<RexNode> fieldsOf(String table, List<RexNode> values) {
    RelNode row =
        WorkingTable.scan(
            owner.getCluster(),
            table,
            RexUtil.types(values),
            Collections.nCopies(values.size(), "outer"));
    return IntStream.range(0, values.size())
        .mapToObj(
            i -> parameters.add(select(builder.makeInputRef(row, i), row), values.get(i).getType()))
        .toList();
  }

  /** Outside of the subquery, a field of the operator's own row is a column. */
  private RexNode ofOwner(RexNode value) {
    return value instanceof RexFieldAccess access
            && owner.getVariablesSet().contains(PassedValues.variable(access))
        ? new RexInputRef(access.getField().getIndex(), access.getType())
        : value;
  }

  private static RexSubQuery select(RexNode value, RelNode from) {
    return RexSubQuery.scalar(Plans.project(from, List.of(value), List.of("value")));
  }

  private RexNode call(ScalarFunction function, RelDataType type, List<RexNode> arguments) {
    return builder.makeCall(type, new BuiltinOperator(function, type), arguments);
  }

  private RexNode text(String text) {
    return builder.makeText(text, types.of(DataType.VARCHAR, false));
  }
}
