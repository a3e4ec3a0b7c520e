package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.optimizer.estimate.ColumnOrigins;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.selectivity.KnownColumn;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.planner.security.policy.SecuredScan;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.fun.SqlQuantifyOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows whose texts weigh the words of a MATCH. Each row policy and each condition between
 * the table and the MATCH that compares the tenant column with constants or with an uncorrelated
 * subquery gives one array of texts. Policies that hide rows in another way give the array of the
 * ids of the rows that they show. A row counts if it is in all arrays that are not NULL. Used once.
 */
final class MatchedTenants {
  private final int tenantOrdinal;
  private final RexBuilder builder;
  private final Function<RexSubQuery, RexNode> parameters;
  private final PhenixTypeFactory types;
  private final RelDataType text;
  private final RelDataType texts;
  private final List<RexNode> arrays = new ArrayList<>();

  private MatchedTenants(
      int tenantOrdinal, RexBuilder builder, Function<RexSubQuery, RexNode> parameters) {
    this.tenantOrdinal = tenantOrdinal;
    this.builder = builder;
    this.parameters = parameters;
    this.types = (PhenixTypeFactory) builder.getTypeFactory();
    this.text = types.of(DataType.VARCHAR, true);
    this.texts = types.of(DataType.array(DataType.VARCHAR), true);
  }

  /**
   * The arrays for a text that an operator reads from a field of its inputs.
   *
   * @param tenantOrdinal -1 if the table has no tenant column
   * @param parameters gives the parameter that stands for a scalar subquery
   */
  static List<RexNode> of(
      RelNode rel, int field, int tenantOrdinal, Function<RexSubQuery, RexNode> parameters) {
    MatchedTenants finder =
        new MatchedTenants(tenantOrdinal, rel.getCluster().getRexBuilder(), parameters);
    var _ = finder.throughInputs(rel, field);
    return finder.arrays.stream().distinct().toList();
  }

  /** The fields of an operator that hold the tenant of the row whose text is in one of them. */
  private Set<Integer> tenantFields(RelNode rel, int field) {
    return switch (rel) {
      case TableScan scan -> {
        Set<Integer> fields =
            fields(
                scan,
                each ->
                    ColumnOrigins.of(scan, each) instanceof KnownColumn column
                        && column.ordinal() == tenantOrdinal);
        if (scan instanceof SecuredScan secured) {
          collectPolicies(secured, secured.condition(), fields);
        }
        yield fields;
      }
      case Project project when fieldOf(project.getProjects().get(field)) >= 0 -> {
        Set<Integer> below = throughInputs(project, fieldOf(project.getProjects().get(field)));
        yield fields(project, each -> below.contains(fieldOf(project.getProjects().get(each))));
      }
      case OptimizerBarrier barrier
          when !barrier.isMaterialized() && barrier.getInput() instanceof Filter policies -> {
        Set<Integer> fields = tenantFields(policies.getInput(), field);
        collectPolicies(policies, policies.getCondition(), fields);
        yield fields;
      }
      case Filter _, Join _, Correlate _, Sort _, OptimizerBarrier _, Union _ ->
          throughInputs(rel, field);
      default -> Set.of();
    };
  }

  /** Fields count through all inputs. The operator's own condition is collected. */
  private Set<Integer> throughInputs(RelNode rel, int field) {
    int first = 0;
    for (RelNode input : rel.getInputs()) {
      int width = input.getRowType().getFieldCount();
      if (field < first + width) {
        int offset = first;
        Set<Integer> fields =
            tenantFields(input, field - offset).stream()
                .map(each -> each + offset)
                .collect(Collectors.toSet());
        if (rel instanceof Filter filter) {
          collect(filter.getCondition(), fields);
        } else if (rel instanceof Join join
            && (join.getJoinType() == JoinRelType.INNER
                || (join.getJoinType() == JoinRelType.LEFT && offset > 0))) {
          collect(join.getCondition(), fields);
        }
        return fields;
      }
      first += width;
    }
    return Set.of();
  }

  private static Set<Integer> fields(RelNode rel, IntPredicate wanted) {
    return IntStream.range(0, rel.getRowType().getFieldCount())
        .filter(wanted)
        .boxed()
        .collect(Collectors.toSet());
  }

  /** The field that an expression is, perhaps with a cast; else -1. */
  private static int fieldOf(RexNode node) {
    return RexUtil.removeCast(node) instanceof RexInputRef field ? field.getIndex() : -1;
  }

  private void collect(RexNode condition, Set<Integer> fields) {
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      if (ofAlternatives(conjunct, fields, false) instanceof RexNode array) {
        arrays.add(array);
      }
    }
  }

  /**
   * Collects the tenants that policies name. If they can hide rows without that, the rows that they
   * show are read.
   *
   * @param shown the operator that has the condition
   */
  private void collectPolicies(RelNode shown, RexNode condition, Set<Integer> fields) {
    boolean namesTenants = false;
    boolean hidesOthers = false;
    for (RexNode conjunct : RelOptUtil.conjunctions(condition)) {
      if (ofAlternatives(conjunct, fields, true) instanceof RexNode array) {
        arrays.add(array);
        namesTenants |= !array.isA(SqlKind.CASE);
      } else {
        hidesOthers |= !isConstant(conjunct);
      }
    }
    int rowId = shown.getRowType().getFieldNames().indexOf(HiddenColumns.ROW_ID);
    if (hidesOthers && !namesTenants && rowId >= 0 && !Dependence.readsOuterRow(shown)) {
      arrays.add(arrayOf(shown, rowId, DataType.BIGINT));
    }
  }

  /** The values of a field of a plan. They are computed once for the statement. */
  private RexNode arrayOf(RelNode rows, int field, DataType element) {
    RelDataType type = types.of(DataType.array(element), true);
    RexNode value = cast(builder.makeInputRef(rows, field), types.of(element, true));
    RelNode all =
        LogicalAggregate.create(
            Plans.project(rows, List.of(value), List.of("value")),
            List.of(),
            ImmutableBitSet.of(),
            null,
            List.of(AggregateOperator.call(AggregateFunction.ARRAY_AGG, type, List.of(0))));
    RexNode empty =
        builder.makeCall(
            type,
            new BuiltinOperator(ArrayFunction.ARRAY_OR_EMPTY, type),
            List.of(Plans.columns(all).getFirst()));
    return parameters.apply(
        RexSubQuery.scalar(Plans.project(all, List.of(empty), List.of("value"))));
  }

  /**
   * The tenants of a disjunction; null if it names none. A true constant among its operands lifts
   * the restriction. Rows that a policy shows for another reason, such as public ones, are weighed
   * as the reader's own.
   */
  private @Nullable RexNode ofAlternatives(
      RexNode condition, Set<Integer> fields, boolean isPolicy) {
    RexNode named = null;
    List<RexNode> constants = new ArrayList<>();
    for (RexNode alternative : RelOptUtil.disjunctions(condition)) {
      if (ofComparison(alternative, fields, isPolicy) instanceof RexNode more) {
        named = named == null ? more : call(ArrayFunction.ARRAY_CONCAT, named, more);
      } else if (isConstant(alternative)) {
        constants.add(alternative);
      } else if (!isPolicy) {
        return null;
      }
    }
    return named == null || constants.isEmpty()
        ? named
        : builder.makeCall(
            texts,
            SqlStdOperatorTable.CASE,
            List.of(
                RexUtil.composeDisjunction(builder, constants),
                builder.makeNullLiteral(texts),
                named));
  }

  private @Nullable RexNode ofComparison(RexNode condition, Set<Integer> fields, boolean isPolicy) {
    if (!(condition instanceof RexCall call)) {
      return null;
    }
    List<RexNode> operands = call.getOperands();
    if (call instanceof RexSubQuery query) {
      boolean isIn =
          query.isA(SqlKind.IN)
              || (query.isA(SqlKind.SOME)
                  && ((SqlQuantifyOperator) query.getOperator()).comparisonKind == SqlKind.EQUALS);
      return isIn
              && operands.size() == 1
              && fields.contains(fieldOf(operands.getFirst()))
              && Dependence.isRepeatable(query.rel)
              && !Dependence.readsOuterRow(query.rel)
          ? arrayOf(query.rel, 0, DataType.VARCHAR)
          : null;
    }
    if (call.isA(SqlKind.AND)) {
      for (RexNode conjunct : operands) {
        if (ofAlternatives(conjunct, fields, isPolicy) instanceof RexNode array) {
          return array;
        }
      }
    }
    boolean equals = call.isA(SqlKind.EQUALS) || call.isA(SqlKind.IS_NOT_DISTINCT_FROM);
    for (int side = 0; equals && side < 2; side++) {
      if (fields.contains(fieldOf(operands.get(side))) && isConstant(operands.get(1 - side))) {
        return call(ArrayFunction.ARRAY, cast(operands.get(1 - side), text));
      }
    }
    return BuiltinOperator.functionOf(call) == ArrayFunction.ARRAY_CONTAINS
            && fields.contains(fieldOf(operands.get(1)))
            && isConstant(operands.get(0))
        ? cast(operands.get(0), texts)
        : null;
  }

  /** Whether an expression has one value in a statement. It may have subqueries. */
  private static boolean isConstant(RexNode node) {
    return !RexUtil.containsInputRef(node)
        && !RexUtil.containsCorrelation(node)
        && !Dependence.isVolatile(node)
        && !readsOuterRow(node);
  }

  private static boolean readsOuterRow(RexNode node) {
    return (node instanceof RexSubQuery subquery && Dependence.readsOuterRow(subquery.rel))
        || (node instanceof RexCall call
            && call.getOperands().stream().anyMatch(MatchedTenants::readsOuterRow));
  }

  private RexNode cast(RexNode value, RelDataType type) {
    return value.getType().equals(type) ? value : builder.makeAbstractCast(type, value, false);
  }

  private RexNode call(ArrayFunction function, RexNode... operands) {
    return builder.makeCall(texts, new BuiltinOperator(function, texts), List.of(operands));
  }
}
