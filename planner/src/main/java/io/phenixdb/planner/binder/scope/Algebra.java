package io.phenixdb.planner.binder.scope;

import com.google.common.collect.ImmutableList;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.logical.operator.AggregateOperator;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.table.WorkingTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rel.RelCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.AggregateCall;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.logical.LogicalAggregate;
import org.apache.calcite.rel.logical.LogicalAsofJoin;
import org.apache.calcite.rel.logical.LogicalCorrelate;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.logical.LogicalProject;
import org.apache.calcite.rel.logical.LogicalTableFunctionScan;
import org.apache.calcite.rel.logical.LogicalValues;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlAggFunction;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.type.SqlTypeName;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * Builds relational operators from expressions that refer to columns by id. Confined to one
 * statement.
 */
public final class Algebra {
  private final RelOptCluster cluster;
  private final OuterReferences outer;
  private int nextId;

  /** No columns yet. */
  public Algebra(RelOptCluster cluster) {
    this.cluster = cluster;
    this.outer = new OuterReferences(cluster.getRexBuilder());
  }

  /** The cluster of all operators. */
  public RelOptCluster cluster() {
    return cluster;
  }

  /** A column with a new id. */
  public RexInputRef newColumn(RelDataType type) {
    return new RexInputRef(nextId++, type);
  }

  /** An operator with new ids for its fields. */
  public Relation relation(RelNode rel) {
    int first = nextId;
    nextId += rel.getRowType().getFieldCount();
    return new Relation(rel, IntStream.range(first, nextId).boxed().toList());
  }

  /** The one row of a query without FROM. */
  public Relation oneRow() {
    return relation(LogicalValues.createOneRow(cluster));
  }

  /** The ids of the columns that expressions read, also in their subqueries. */
  public ImmutableBitSet columnsOf(List<? extends RexNode> expressions) {
    return ImmutableBitSet.of(
        expressions.stream()
            .flatMap(each -> referencesIn(each).stream())
            .map(RexInputRef::getIndex)
            .toList());
  }

  /** One reference to each column that an expression reads, also in its subqueries. */
  public List<RexInputRef> referencesIn(RexNode expression) {
    Map<Integer, RexInputRef> columns = new TreeMap<>();
    var unused =
        expression.accept(
            new RexShuttle() {
              @Override
              public RexNode visitInputRef(RexInputRef reference) {
                columns.put(reference.getIndex(), reference);
                return reference;
              }

              @Override
              public RexNode visitSubQuery(RexSubQuery subquery) {
                outer.in(subquery.rel).forEach(id -> columns.put(id, outer.column(id)));
                return super.visitSubQuery(subquery);
              }
            });
    return List.copyOf(columns.values());
  }

  /**
   * A subquery that reads outer columns in the place of some calls over outer columns.
   *
   * @param columns the column that holds the result of each call
   */
  public RexSubQuery withOuterColumns(RexSubQuery subquery, Map<RexNode, RexInputRef> columns) {
    Map<RexNode, RexNode> replacements = new HashMap<>();
    columns.forEach((call, column) ->
        replacements.put(
            call.accept(Rewrites.columns(outer::to)),
            cluster.getRexBuilder().ensureType(call.getType(), outer.to(column), false)));
    return withCallsReplaced(subquery, replacements);
  }

  private static RexSubQuery withCallsReplaced(RexSubQuery subquery, Map<RexNode, RexNode> values) {
    RexShuttle replacing =
        new RexShuttle() {
          @Override
          public RexNode visitCall(RexCall call) {
            return values.get(call) instanceof RexNode value ? value : super.visitCall(call);
          }

          @Override
          public RexNode visitSubQuery(RexSubQuery inner) {
            return withCallsReplaced((RexSubQuery) super.visitSubQuery(inner), values);
          }
        };
    return OuterReferences.withRel(subquery, Rewrites.everywhere(subquery.rel, replacing));
  }

  /** A scan of a working table that has some columns. */
  public Relation workingTable(String name, List<RexInputRef> columns) {
    return new Relation(
        WorkingTable.scan(
            cluster,
            name,
            RexUtil.types(columns),
            columns.stream().map(RexInputRef::getName).toList()),
        columns.stream().map(RexInputRef::getIndex).toList());
  }

  /** An empty relation that has some columns. */
  public Relation withoutRows(List<RexInputRef> columns) {
    return new Relation(
        LogicalValues.createEmpty(
            cluster,
            RexUtil.createStructType(cluster.getTypeFactory(), List.<RexNode>copyOf(columns))),
        columns.stream().map(RexInputRef::getIndex).toList());
  }

  /** The rows for which a condition is true. */
  public Relation filter(Relation input, RexNode condition) {
    if (condition.isAlwaysTrue()) {
      return input;
    }
    Placement placement = new Placement(outer, input);
    RexNode placed = condition.accept(placement);
    return new Relation(
        LogicalFilter.create(input.rel(), placed, placement.variables()), input.ids());
  }

  /**
   * A projection.
   *
   * @param names of the fields, for plans; they need not differ, and may be missing
   */
  public RelNode project(
      Relation input,
      List<? extends RexNode> values,
      @Nullable List<? extends @Nullable String> names) {
    Placement placement = new Placement(outer, input);
    List<RexNode> placed = placement.visitList(values);
    return LogicalProject.create(input.rel(), List.of(), placed, names, placement.variables());
  }

  /** The rows with further columns: the values of expressions under the ids of references. */
  public Relation extend(Relation input, Map<RexNode, RexInputRef> columns) {
    if (columns.isEmpty()) {
      return input;
    }
    List<RexNode> values = new ArrayList<>(input.columns());
    List<Integer> ids = new ArrayList<>(input.ids());
    List<@Nullable String> names = new ArrayList<>(input.rel().getRowType().getFieldNames());
    columns.forEach((value, column) -> {
      values.add(value);
      ids.add(column.getIndex());
      names.add(null);
    });
    return new Relation(project(input, values, names), ids);
  }

  /** Whether an operator reads columns of a query around it. */
  public boolean isCorrelated(RelNode rel) {
    return !outer.in(rel).isEmpty();
  }

  /** Whether the right side of a join reads columns of the left side. */
  public boolean isLateral(Relation left, Relation right) {
    return outer.mayRead(left.ids())
        && outer.in(right.rel()).intersects(ImmutableBitSet.of(left.ids()));
  }

  /** A join; a lateral one if the right side reads the left, which only INNER and LEFT may do. */
  public Relation join(Relation left, Relation right, JoinRelType type, RexNode condition) {
    if (isLateral(left, right)) {
      return type == JoinRelType.INNER
          ? filter(correlate(left, right, type), condition)
          : correlate(left, filter(right, condition), type);
    }
    Placement placement = new Placement(outer, left, right);
    RexNode placed = condition.accept(placement);
    return new Relation(
        LogicalJoin.create(left.rel(), right.rel(), List.of(), placed, placement.variables(), type),
        placement.ids());
  }

  private Relation correlate(Relation left, Relation right, JoinRelType type) {
    Placement placement = new Placement(outer, left);
    RelNode dependent = placement.correlated(right.rel());
    return new Relation(
        LogicalCorrelate.create(
            left.rel(),
            dependent,
            List.of(),
            placement.variables().iterator().next(),
            placement.correlatedColumns(),
            type),
        Stream.concat(left.ids().stream(), right.ids().stream()).toList());
  }

  /** An ASOF join: for each left row the nearest right row that satisfies both conditions. */
  public Relation asofJoin(
      Relation left, Relation right, JoinRelType type, RexNode match, RexNode condition) {
    Placement placement = new Placement(outer, left, right);
    return new Relation(
        LogicalAsofJoin.create(
            left.rel(),
            right.rel(),
            List.of(),
            condition.accept(placement),
            match.accept(placement),
            type,
            ImmutableList.of()),
        placement.ids());
  }

  /** The elements of arrays side by side; shorter arrays are padded with NULL. */
  public RelNode unnest(List<RexNode> arrays, boolean ordinality) {
    RelNode row =
        project(
            oneRow(),
            arrays.size() == 1 ? arrays : arrays.stream().map(this::padded).toList(),
            null);
    return Uncollect.create(cluster.traitSetOf(Convention.NONE), row, ordinality, List.of());
  }

  private RexNode padded(RexNode array) {
    RelDataTypeFactory types = cluster.getTypeFactory();
    RelDataType element = Objects.requireNonNull(array.getType().getComponentType());
    RelDataType type =
        types.createTypeWithNullability(
            types.createArrayType(types.createTypeWithNullability(element, true), -1), true);
    return element.isNullable()
        ? array
        : cluster
            .getRexBuilder()
            .makeCall(type, new ConversionOperator(type, false), List.of(array));
  }

  /** The rows of a table function, whose arguments may read the columns of outer queries. */
  public RelNode tableFunction(SqlOperator function, List<RexNode> arguments, RelDataType rowType) {
    RexNode call =
        cluster
            .getRexBuilder()
            .makeCall(
                cluster.getTypeFactory().createSqlType(SqlTypeName.CURSOR),
                function,
                new Placement(outer, oneRow()).visitList(arguments));
    return LogicalTableFunctionScan.create(cluster, List.of(), call, null, rowType, null);
  }

  /** The rows without duplicates. */
  public static RelNode distinct(RelNode rows) {
    return LogicalAggregate.create(
        rows, List.of(), ImmutableBitSet.range(rows.getRowType().getFieldCount()), null, List.of());
  }

  /**
   * An aggregate over fields.
   *
   * @param filter the field of its condition, or -1
   */
  public static AggregateCall aggregateCall(
      SqlAggFunction function,
      RelDataType type,
      List<Integer> arguments,
      boolean distinct,
      int filter,
      RelCollation order) {
    return AggregateOperator.call(function, type, arguments)
        .withDistinct(distinct)
        .withFilter(filter)
        .withCollation(order);
  }
}
