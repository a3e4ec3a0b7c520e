package io.phenixdb.planner.lowering;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PhysicalPlans;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.rel.LockRows;
import io.phenixdb.planner.logical.scalar.RexLowering;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.optimizer.adapter.rpi.UnusedIndex;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.FirstRows;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.optimizer.adapter.segment.SkipScanLowering;
import io.phenixdb.planner.optimizer.adapter.segment.SparseSearchLowering;
import io.phenixdb.planner.optimizer.adapter.segment.WantedOrder;
import io.phenixdb.planner.optimizer.adapter.text.TextSearchRel;
import io.phenixdb.planner.optimizer.estimate.JoinSelectivity;
import io.phenixdb.planner.optimizer.fact.OperatorFacts;
import io.phenixdb.planner.optimizer.fact.RowOrder;
import io.phenixdb.planner.optimizer.join.IndexOrderLowering;
import io.phenixdb.planner.optimizer.join.ParameterizedJoins;
import io.phenixdb.planner.optimizer.rule.PerRowJoin;
import io.phenixdb.planner.plan.physical.AggregateCall;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.PlanNotes;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.planner.plan.verification.Rule;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Intersect;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Minus;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.RepeatUnion;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Uncollect;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.schema.TransientTable;
import org.jspecify.annotations.Nullable;

/** Lowers a rewritten logical plan, operator by operator. Confined to one query. */
public final class RelLowering implements PlanLowering {
  private final PlanningContext context;
  private final int accuracyPercent;
  private final RexLowering expressions;
  private final ProjectionLowering projections;
  private final LateralLowering laterals;
  private final BiFunction<RelNode, RelLowering, PhysicalPlan> planning;
  private final ParameterizedJoins joins;
  private final SkipScanLowering skips;
  private final Function<TableDefinition, Map<Integer, Expression>> generated;

  /**
   * A lowering for one query.
   *
   * @param rexBuilder of the query's cluster
   * @param accuracyPercent recall that vector searches aim for, 0 for the index's own target
   * @param subqueries gives the expression of a subquery parameter, null for a parameter of the
   *     user's
   * @param generated gives what the generated columns of a table hold
   * @param planning optimizes a query, and lowers it with this lowering
   */
  public RelLowering(
      PlanningContext context,
      org.apache.calcite.rex.RexBuilder rexBuilder,
      int accuracyPercent,
      IntFunction<@Nullable Expression> subqueries,
      Function<TableDefinition, Map<Integer, Expression>> generated,
      BiFunction<RelNode, RelLowering, PhysicalPlan> planning) {
    this.planning = planning;
    this.context = context;
    this.generated = generated;
    this.accuracyPercent = accuracyPercent;
    this.expressions = new RexLowering(rexBuilder, subqueries);
    this.laterals = new LateralLowering(this);
    this.joins = new ParameterizedJoins(this);
    this.skips = new SkipScanLowering(context);
    this.projections = new ProjectionLowering(this, skips);
  }

  @Override
  public PlanningContext context() {
    return context;
  }

  @Override
  public PhysicalPlan plan(RelNode query) {
    return planning.apply(query, this);
  }

  @Override
  public PhysicalPlan forOneRow(Correlate join, PhysicalPlan fallback) {
    return joins.forOneRow(join, fallback);
  }

  @Override
  public PhysicalPlan wholeJoin(Join join) {
    return new JoinLowering(this, join).lower();
  }

  @Override
  public PhysicalPlan.Apply apply(
      PhysicalPlan left, Correlate join, Function<RelNode, PhysicalPlan> planning) {
    return laterals.apply(left, join, planning);
  }

  @Override
  public int accuracyPercent() {
    return accuracyPercent;
  }

  @Override
  public Expression expression(RexNode node) {
    return expressions.lower(node);
  }

  @Override
  public Map<Integer, Expression> generated(TableDefinition table) {
    return generated.apply(table);
  }

  @Override
  public List<PlanColumn> columns(RelDataType rowType) {
    List<PlanColumn> columns = new ArrayList<>();
    for (RelDataTypeField field : rowType.getFieldList()) {
      columns.add(
          new PlanColumn(
              field.getName(),
              TypeMapping.dataType(field.getType()),
              field.getType().isNullable()));
    }
    return columns;
  }

  @Override
  public PlanNotes notes(RelNode rel, String... remarks) {
    RelMetadataQuery query = rel.getCluster().getMetadataQuery();
    Double rows = query.getRowCount(rel);
    double estimate = rows == null ? 1 : rows;
    return new PlanNotes(estimate, estimate, List.of(remarks), signatures(rel));
  }

  private static List<Long> signatures(RelNode rel) {
    if (rel instanceof Join join) {
      return JoinSelectivity.signatures(join);
    }
    AccessPath path = AccessPath.of(rel);
    return path == null || path.filter() == null ? List.of() : List.of(path.signature());
  }

  @Override
  public PhysicalPlan lower(RelNode rel) {
    return OperatorFacts.claimed(operator(rel), rel);
  }

  private PhysicalPlan operator(RelNode rel) {

    return switch (rel) {
      case PhenixRel own -> own.lower(this);
      case Project project -> projections.project(project);
      case Filter filter -> projections.filter(filter);
      case AsofJoin join -> AsofLowering.lower(this, join, joins::newName);
      case Join join -> joins.lower(join);
      case Aggregate aggregate -> aggregate(aggregate);
      case Sort sort -> sort(sort);
      case Union union -> union(union);
      case Intersect intersect -> setOperation(intersect.getInputs(), rel, true, intersect.all);
      case Minus minus -> setOperation(minus.getInputs(), rel, false, minus.all);
      case Values values -> values(values);
      case RepeatUnion union -> recursive(union);

      case TableScan scan -> tableScan(scan);
      case Uncollect uncollect -> laterals.function(uncollect);
      case PerRowJoin join -> joins.lower(join);
      case Correlate correlate -> laterals.join(correlate);

      default -> throw new IllegalStateException("cannot lower " + rel);
    };
  }

  private PhysicalPlan aggregate(Aggregate aggregate) {
    if (LiteralAggregates.contains(aggregate)) {
      return lower(LiteralAggregates.projected(aggregate));
    }
    List<AggregateCall> calls = new ArrayList<>();
    for (int i = 0; i < aggregate.getAggCallList().size(); i++) {
      calls.add(
          AggregateLowering.lower(
              aggregate.getAggCallList().get(i),
              aggregate.getRowType().getFieldNames().get(aggregate.getGroupCount() + i)));
    }
    List<Integer> groupBy = aggregate.getGroupSet().asList();
    List<List<Integer>> groupingSets = new ArrayList<>();
    for (org.apache.calcite.util.ImmutableBitSet set : aggregate.getGroupSets()) {
      List<Integer> positions = new ArrayList<>();
      for (int column : set) {
        positions.add(groupBy.indexOf(column));
      }
      groupingSets.add(positions);
    }
    PhysicalPlan input =
        Rule.INDEX_EXTREMES.attempt(() -> IndexOrderLowering.extremes(this, aggregate));
    if (input == null) {
      input =
          readsNothing(aggregate) ? lowerRows(aggregate.getInput()) : lower(aggregate.getInput());
      input = skips.narrowed(input, FirstRows.of(groupBy, calls));
    }
    return new PhysicalPlan.Aggregate(
        input, groupBy, groupingSets, calls, columns(aggregate.getRowType()), notes(aggregate));
  }

  private static boolean readsNothing(Aggregate aggregate) {
    return aggregate.getGroupSet().isEmpty()
        && aggregate.getAggCallList().stream()
            .allMatch(call ->
                call.getArgList().isEmpty()
                    && call.filterArg < 0
                    && call.getCollation().getFieldCollations().isEmpty());
  }

  /** The rows of a relation of which no column is wanted: of a table none is read then. */
  PhysicalPlan lowerRows(RelNode rel) {
    AccessPath path = AccessPath.of(rel);
    TextSearchRel search = TextSearchRel.withoutColumns(rel);
    if (search != null) {
      return lower(search);
    }
    return lower(path == null ? rel : new SegmentScan(rel.getCluster(), path.withoutColumns()));
  }

  private PhysicalPlan sort(Sort sort) {
    Expression limit = sort.fetch == null ? null : bigint(sort.fetch);
    Expression offset = sort.offset == null ? null : bigint(sort.offset);
    List<SortKey> keys = RowOrder.keys(sort);
    if (keys.isEmpty()) {
      PhysicalPlan input = lower(sort.getInput());
      return input instanceof ModifyPlan.Lock lock && sort.getInput() instanceof LockRows
          ? lock.within(limit, offset, notes(sort))
          : new PhysicalPlan.Limit(input, limit, offset, input.columns(), notes(sort));
    }

    WantedOrder wanted = new WantedOrder(keys, limit, offset, limit != null || isLocking(sort));
    PhysicalPlan byIndex =
        Rule.INDEX_ORDER.attempt(() -> IndexOrderLowering.sort(this, sort, wanted));
    if (byIndex != null) {
      return byIndex;
    }
    PhysicalPlan all = lower(sort.getInput());
    PhysicalPlan narrowed =
        Rule.SPARSE_SEARCH.attempt(
            () -> new SparseSearchLowering(this, sort, wanted).narrowed(all));
    PhysicalPlan input = narrowed == null ? skips.narrowed(all, FirstRows.of(wanted)) : narrowed;
    String unused = UnusedIndex.remark(sort, context.catalog());
    PlanNotes notes = unused == null ? notes(sort) : notes(sort, unused);
    return new PhysicalPlan.Sort(input, keys, limit, offset, input.columns(), notes);
  }

  /** Whether rows come with their ids for FOR UPDATE, which applies its limit as it locks them. */
  private static boolean isLocking(RelNode rel) {
    return AccessPath.of(rel) instanceof AccessPath path
        ? path.columns().contains(ScanRequest.ROW_ID)
        : rel.getInputs().stream().anyMatch(RelLowering::isLocking);
  }

  @Override
  public Expression bigint(RexNode node) {
    return switch (expression(node)) {
      case Expression.Constant constant ->
          new Expression.Constant(constant.value(), DataType.BIGINT);
      case Expression.Parameter parameter ->
          new Expression.Parameter(parameter.index(), DataType.BIGINT);
      case Expression other -> RexLowering.cast(other, DataType.BIGINT, false);
    };
  }

  private PhysicalPlan union(Union union) {
    List<PlanColumn> columns = columns(union.getRowType());
    List<PhysicalPlan> inputs = new ArrayList<>();
    for (RelNode input : union.getInputs()) {
      inputs.add(PhysicalPlans.converted(lower(input), columns));
    }
    PhysicalPlan all = new PhysicalPlan.UnionAll(inputs, columns, notes(union));
    return union.all ? all : distinct(all, union);
  }

  private PhysicalPlan distinct(PhysicalPlan input, RelNode rel) {
    List<Integer> groups = new ArrayList<>();
    for (int i = 0; i < input.columns().size(); i++) {
      groups.add(i);
    }
    return new PhysicalPlan.Aggregate(
        input, groups, List.of(groups), List.of(), input.columns(), notes(rel));
  }

  private PhysicalPlan setOperation(
      List<RelNode> inputs, RelNode rel, boolean intersect, boolean all) {
    List<PlanColumn> columns = columns(rel.getRowType());
    PhysicalPlan result = PhysicalPlans.converted(lower(inputs.get(0)), columns);
    for (RelNode input : inputs.subList(1, inputs.size())) {
      result =
          new PhysicalPlan.SetOperation(
              result,
              PhysicalPlans.converted(lower(input), columns),
              intersect,
              all,
              columns,
              notes(rel));
    }
    return result;
  }

  private PhysicalPlan values(Values values) {
    List<PlanColumn> columns = columns(values.getRowType());
    List<List<Expression>> rows = new ArrayList<>();
    for (List<RexLiteral> tuple : values.getTuples()) {
      List<Expression> row = new ArrayList<>();
      for (int i = 0; i < tuple.size(); i++) {
        row.add(RexLowering.cast(expression(tuple.get(i)), columns.get(i).type(), false));
      }
      rows.add(row);
    }
    return new PhysicalPlan.Values(rows, columns, notes(values));
  }

  private PhysicalPlan recursive(RepeatUnion union) {
    String name = Objects.requireNonNull(union.getTransientTable()).getQualifiedName().getLast();
    List<PlanColumn> columns = columns(union.getRowType());
    return new PhysicalPlan.RecursiveUnion(
        name,
        PhysicalPlans.converted(lower(union.getSeedRel()), columns),
        PhysicalPlans.converted(lower(union.getIterativeRel()), columns),
        !union.all,
        columns,
        notes(union));
  }

  private PhysicalPlan tableScan(TableScan scan) {
    return scan.getTable().unwrap(TransientTable.class) == null
        ? systemScan(scan)
        : new PhysicalPlan.WorkingTable(
            scan.getTable().getQualifiedName().getLast(), columns(scan.getRowType()), notes(scan));
  }

  private PhysicalPlan systemScan(TableScan scan) {
    SystemTable table = scan.getTable().unwrap(SystemTable.class);
    if (table == null) {
      throw new IllegalStateException("a scan of " + scan.getTable().getQualifiedName());
    }
    List<Integer> all = new ArrayList<>();
    for (int i = 0; i < table.columns().size(); i++) {
      all.add(i);
    }
    return new PhysicalPlan.SystemScan(
        table.schema(), table.name(), all, columns(scan.getRowType()), notes(scan));
  }

  /** For joins: an equality that hashing can use. */
  static Expression keyOf(Expression key, DataType common) {
    return RexLowering.cast(key, common, false);
  }
}
