package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.plan.physical.ColumnPositions;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.KeyCondition;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.index.vector.Distance;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rex.RexUtil;
import org.jspecify.annotations.Nullable;

/**
 * Lets the scan below a limited sort by the distance of sparse vectors read only the rows that an
 * inverted index cannot rule out. The sort stays, so the result is exact.
 *
 * <pre>
 * Sort(t.v &lt;#&gt; q, ..., fetch k)          Sort(t.v &lt;#&gt; q, ..., fetch k)
 *   Project                          =&gt;    Project
 *     SegmentScan(t, p)                      IndexScan(t, p, nearest k to q)
 * </pre>
 *
 * <p>It does not fire for a descending order, for NULLS FIRST, for a query vector that reads the
 * row, or for a volatile filter, which would be evaluated twice.
 */
public record SparseSearchLowering(PlanLowering lowering, Sort sort, WantedOrder wanted) {
  /** The executor's functions of vectors without a dimension, which include the sparse ones. */
  private static final Map<String, Distance> METRICS =
      Map.of(
          "OPEN_L2_DISTANCE", Distance.EUCLIDEAN,
          "OPEN_COSINE_DISTANCE", Distance.COSINE,
          "OPEN_L1_DISTANCE", Distance.MANHATTAN,
          "OPEN_DOT_DISTANCE", Distance.DOT);

  /** The lowered input of the sort with such a scan, or null. */
  public @Nullable PhysicalPlan narrowed(PhysicalPlan input) {
    SortKey key = wanted.keys().getFirst();
    if (wanted.limit() == null
        || key.descending()
        || key.nullsFirst()
        || !(sort.getInput() instanceof Project project)
        || !(AccessPath.of(project.getInput()) instanceof AccessPath path)
        || TableIndexes.sparse(path.table(), lowering.context().catalog()).isEmpty()
        || !RexUtil.isDeterministic(project.getProjects().get(key.column()))
        || !path.conjuncts().stream().allMatch(RexUtil::isDeterministic)) {
      return null;
    }
    return narrowed(input, new Expression.Column(key.column(), DataType.DOUBLE), path);
  }

  /** The key is an expression over the columns of the plan. */
  private @Nullable PhysicalPlan narrowed(PhysicalPlan plan, Expression key, AccessPath path) {
    return switch (plan) {
      case PhysicalPlan.Project project -> {
        Expression below =
            ColumnPositions.replaced(key, column -> project.expressions().get(column.index()));
        yield narrowed(project.input(), below, path) instanceof PhysicalPlan input
            ? new PhysicalPlan.Project(
                input, project.expressions(), project.columns(), project.notes())
            : null;
      }
      case PhysicalPlan.SegmentScan scan -> searching(scan, List.of(), key, path);
      case PhysicalPlan.IndexScan index when index.order() == null ->
          searching(index.scan(), index.alternatives(), key, path);
      default -> null;
    };
  }

  private @Nullable PhysicalPlan searching(
      PhysicalPlan.SegmentScan scan,
      List<List<IndexAccess>> others,
      Expression key,
      AccessPath path) {
    if (!(key instanceof Expression.Call call)
        || !(METRICS.get(call.function().name()) instanceof Distance metric)) {
      return null;
    }
    int queryAt = ColumnPositions.of(call.arguments().getFirst()).isEmpty() ? 0 : 1;
    Expression query = call.arguments().get(queryAt);
    Expression vector =
        ColumnPositions.moved(call.arguments().get(1 - queryAt), scan.tableColumns()::get);
    if (!ColumnPositions.of(query).isEmpty()
        || !(index(vector, path) instanceof IndexDefinition index)) {
      return null;
    }
    KeyCondition nearest =
        new KeyCondition.Nearest(
            metric, query, key, Objects.requireNonNull(wanted.limit()), wanted.offset());
    List<List<IndexAccess>> alternatives = new ArrayList<>(others);
    alternatives.add(
        List.of(new IndexAccess(new IndexPrefix(index.columns(), index.description()), nearest)));
    return new PhysicalPlan.IndexScan(scan, alternatives, null, scan.notes());
  }

  /** An index of the vectors that has all rows of the path; a partial one if possible. */
  private @Nullable IndexDefinition index(Expression vector, AccessPath path) {
    KeptExpressions kept = Objects.requireNonNull(KeptExpressions.of(path, lowering));
    Set<Integer> implied = kept.impliedConditions(path.conjuncts()).keySet();
    Map<Integer, Expression> generated = kept.assuming(implied, path).expressions();
    return TableIndexes.sparse(path.table(), lowering.context().catalog()).stream()
        .filter(index -> index.columns().size() == 1 || implied.contains(index.columns().getLast()))
        .filter(index ->
            generated.get(index.columns().getFirst()) instanceof Expression.Call terms
                && uncast(terms.arguments().getFirst()).equals(uncast(vector)))
        .max(Comparator.comparingInt(index -> index.columns().size()))
        .orElse(null);
  }

  /** A cast to the type without a dimension changes nothing. */
  private static Expression uncast(Expression vector) {
    return vector instanceof Expression.Cast cast
            && cast.type().equals(DataType.SPARSEVEC)
            && cast.operand().type().is(ExtendedKind.SPARSEVEC)
        ? uncast(cast.operand())
        : vector;
  }
}
