package io.phenixdb.planner.optimizer.adapter.rpi;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.search.Rank;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.LimitPushdown;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexCorrelVariable;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Turns a lateral nearest-neighbour query into a kNN join.
 *
 * <pre>
 * Correlate($c)                                       Project(L.*, ...)
 *   L                                          =&gt;       VectorSearch(t, query $c.w, limit k, filter p)
 *   Project(...)                                            L
 *     Sort(distance, fetch k)
 *       Project(..., distance(t.v, $c.w))
 *         Filter(p)
 *           Scan(t)
 * </pre>
 *
 * <p>Fires for INNER and LEFT correlations without an offset or window functions; for LEFT only
 * where each column of the right side is a column of the table or a distance from one, which are
 * NULL where there is no neighbour. Each input row gets its neighbours nearest first.
 */
public final class NearestNeighborJoinRule extends RelOptRule {
  private final PlanningContext context;
  private final boolean defers;

  /**
   * A rule that sees the indexes of the context's catalog.
   *
   * @param defers whether it leaves the joins alone whose condition a search for one row uses
   *     better: as the key of an index, or as a threshold. A kNN join may scan the table for each
   *     input row.
   */
  public NearestNeighborJoinRule(PlanningContext context, boolean defers) {
    super(operand(Correlate.class, any()), "NearestNeighborJoinRule");
    this.context = context;
    this.defers = defers;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Correlate correlate = call.rel(0);
    boolean outerJoin = correlate.getJoinType() == JoinRelType.LEFT;
    if (!outerJoin && correlate.getJoinType() != JoinRelType.INNER) {
      return;
    }
    RelNode right = correlate.getRight().stripped();
    Project outer = null;
    if (right instanceof Project project) {
      // Above the join, a window would span the neighbours of all input rows.
      if (project.containsOver()
          || project.getProjects().stream().anyMatch(RexUtil::containsCorrelation)) {
        return;
      }
      outer = project;
      right = project.getInput().stripped();
    }
    if (!(right instanceof Sort sort) || sort.fetch == null || sort.offset != null) {
      return;
    }
    if (!(sort.getInput().stripped() instanceof Project inner)
        || !LimitPushdown.passes(inner)
        || sort.getCollation().getFieldCollations().size() != 1) {
      return;
    }
    RelFieldCollation key = sort.getCollation().getFieldCollations().get(0);
    int leftWidth = correlate.getLeft().getRowType().getFieldCount();
    RexShuttle unbound = unbind(correlate, leftWidth);
    Scan scan = scan(inner.getInput(), unbound);
    if (key.getDirection().isDescending()
        || key.nullDirection == RelFieldCollation.NullDirection.FIRST
        || scan == null
        || readsOuterRow(sort.fetch, scan)) {
      return;
    }
    List<RexNode> innerColumns = new ArrayList<>();
    for (RexNode expression : inner.getProjects()) {
      innerColumns.add(expression.accept(unbound));
    }
    DistanceExpression distance = DistanceExpression.of(innerColumns.get(key.getFieldIndex()));
    SearchChoice choice =
        distance == null
            ? null
            : SearchChoice.of(distance, scan.path(), leftWidth, context.catalog());
    List<RexNode> columns = outputs(innerColumns, outer);
    if (distance == null
        || choice == null
        || hasBetterPlan(scan, choice, leftWidth)
        || (outerJoin && !columns.stream().allMatch(column -> nullWithout(column, leftWidth)))) {
      return;
    }
    RelNode search =
        new VectorSearchRel(
            correlate.getCluster(),
            correlate.getLeft(),
            scan.path(),
            new VectorSearchRel.Search(
                choice.index(),
                choice.vectorColumn(),
                distance.distance(),
                choice.query(),
                sort.fetch,
                null,
                null,
                false,
                outerJoin,
                scan.condition(),
                choice.remark()));
    call.transformTo(project(correlate, search, leftWidth, columns));
  }

  /** A search cannot hold references to an enclosing query. They become parameters later. */
  private static boolean readsOuterRow(RexNode limit, Scan scan) {
    return RexUtil.containsCorrelation(limit)
        || (scan.condition() != null && RexUtil.containsCorrelation(scan.condition()));
  }

  /** With one query vector for all rows, a decorrelated plan ranks each row of the table once. */
  private boolean hasBetterPlan(Scan scan, SearchChoice choice, int leftWidth) {
    if (scan.condition() == null || context.keepsNestedSearchesExact()) {
      return false;
    }
    return hasIndexedKey(scan, leftWidth)
        ? defers || !RexUtil.containsInputRef(choice.query())
        : defers
            && RelOptUtil.conjunctions(scan.condition()).stream()
                .anyMatch(conjunct -> Rank.ofThreshold(conjunct) != null);
  }

  /** Whether the condition equates an indexed column with a value of the input row. */
  private boolean hasIndexedKey(Scan scan, int leftWidth) {
    TableDefinition table = scan.path().table();
    Set<Integer> leading = new HashSet<>();
    table.keys().forEach(key -> leading.add(key.columns().getFirst()));
    context
        .catalog()
        .lookupIndexesOf(table.id())
        .forEach(index -> leading.add(index.columns().getFirst()));
    return RelOptUtil.conjunctions(scan.condition()).stream()
        .filter(conjunct ->
            conjunct.isA(SqlKind.EQUALS)
                && RelOptUtil.InputFinder.bits(conjunct).anyMatch(field -> field < leftWidth))
        .flatMap(equality -> ((RexCall) equality).getOperands().stream())
        .anyMatch(side ->
            side instanceof RexInputRef column
                && column.getIndex() >= leftWidth
                && leading.contains(scan.path().columns().get(column.getIndex() - leftWidth)));
  }

  /** The right side's columns over (left, path) columns. */
  private static List<RexNode> outputs(List<RexNode> innerColumns, @Nullable Project outer) {
    return outer == null
        ? innerColumns
        : Rewrites.substituted(innerColumns::get).apply(outer.getProjects());
  }

  /**
   * Whether a column of the right side is NULL where the path's columns are: one, or a distance.
   */
  private static boolean nullWithout(RexNode column, int leftWidth) {
    if (column instanceof RexInputRef reference) {
      return reference.getIndex() >= leftWidth;
    }
    DistanceExpression distance = DistanceExpression.of(column);
    return distance != null
        && (nullWithout(distance.left(), leftWidth) || nullWithout(distance.right(), leftWidth));
  }

  private static RelNode project(
      Correlate correlate, RelNode search, int leftWidth, List<RexNode> rightColumns) {
    RexBuilder builder = correlate.getCluster().getRexBuilder();
    List<RexNode> columns = new ArrayList<>();
    List<RelDataTypeField> fields = search.getRowType().getFieldList();
    for (int i = 0; i < leftWidth; i++) {
      columns.add(new RexInputRef(i, fields.get(i).getType()));
    }
    RexShuttle retyped =
        Rewrites.substituted(field -> new RexInputRef(field, fields.get(field).getType()));
    List<RelDataTypeField> wanted = correlate.getRowType().getFieldList();
    for (RexNode column : rightColumns) {
      columns.add(
          builder.ensureType(wanted.get(columns.size()).getType(), column.accept(retyped), true));
    }
    return Plans.projectAs(search, columns, correlate);
  }

  /** A scan of one table with a condition over (input, path) columns. */
  private record Scan(AccessPath path, @Nullable RexNode condition) {}

  private static @Nullable Scan scan(RelNode rel, RexShuttle unbound) {
    RelNode node = rel.stripped();
    AccessPath path = AccessPath.of(node);
    if (path != null) {
      return new Scan(path, null);
    }
    if (node instanceof Filter filter) {
      AccessPath below = AccessPath.of(filter.getInput().stripped());
      return below == null ? null : new Scan(below, filter.getCondition().accept(unbound));
    }
    return null;
  }

  /** References to the correlation variable as columns 0.., own columns behind them. */
  private static RexShuttle unbind(Correlate correlate, int leftWidth) {
    return new RexShuttle() {
      @Override
      public RexNode visitFieldAccess(RexFieldAccess access) {
        return access.getReferenceExpr() instanceof RexCorrelVariable variable
                && variable.id.equals(correlate.getCorrelationId())
            ? new RexInputRef(access.getField().getIndex(), access.getType())
            : super.visitFieldAccess(access);
      }

      @Override
      public RexNode visitInputRef(RexInputRef reference) {
        return new RexInputRef(reference.getIndex() + leftWidth, reference.getType());
      }
    };
  }
}
