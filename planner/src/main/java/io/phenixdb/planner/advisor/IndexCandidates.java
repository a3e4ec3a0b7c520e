package io.phenixdb.planner.advisor;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Derives index candidates from the filters, joins, sorts and searches of a plan. Whether one is of
 * any use is left to a hypothetical plan.
 */
public final class IndexCandidates {

  private static final int EXACT_PERCENT = 100;

  private final Set<IndexCandidate> found = new LinkedHashSet<>();

  private IndexCandidates() {}

  /** The candidates of a plan, those with fewer columns first. */
  public static List<IndexCandidate> of(PhysicalPlan root) {
    IndexCandidates candidates = new IndexCandidates();
    Footprint.operators(root).forEach(candidates::visit);
    return candidates.found.stream()
        .sorted(Comparator.comparingInt(candidate -> candidate.columns().size()))
        .toList();
  }

  private void visit(PhysicalPlan plan) {
    switch (plan) {
      case PhysicalPlan.SegmentScan _, PhysicalPlan.IndexScan _, PhysicalPlan.KeyLookup _ ->
          add(plan, List.of());
      case PhysicalPlan.HashJoin join -> {
        add(join.left(), join.leftKeys());
        add(join.right(), join.rightKeys());
      }
      case PhysicalPlan.Sort sort when sort.limit() != null ->
          add(sort.input(), sort.keys().stream().map(key -> column(sort, key.column())).toList());
      case PhysicalPlan.VectorSearch search when search.index() == null -> vector(search);
      default -> {}
    }
  }

  private static Expression column(PhysicalPlan.Sort sort, int position) {
    return new Expression.Column(position, sort.input().columns().get(position).type());
  }

  private void add(PhysicalPlan plan, List<Expression> keys) {
    if (TableRead.of(plan, keys) instanceof TableRead read) {
      found.addAll(new ReadCandidates(read).all());
    }
  }

  private void vector(PhysicalPlan.VectorSearch search) {
    if (search.limit() == null || search.accuracyPercent() == EXACT_PERCENT) {
      return;
    }
    boolean stated = search.accuracyPercent() > 0;
    found.add(
        new IndexCandidate(
            search.table(),
            stated ? IndexCandidate.Kind.VECTOR : IndexCandidate.Kind.APPROXIMATE_VECTOR,
            List.of(search.vectorColumn()),
            "(%s) DISTANCE %s%s"
                .formatted(
                    Identifiers.text(search.table().columns().get(search.vectorColumn()).name()),
                    search.distance(),
                    stated ? " WITH TARGET ACCURACY " + EXACT_PERCENT : ""),
            false));
  }
}
