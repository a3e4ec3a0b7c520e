package io.phenixdb.planner.optimizer.adapter.text;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.optimizer.adapter.search.ScoreSums;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.adapter.segment.PartialSearchIndexes;
import io.phenixdb.planner.optimizer.adapter.segment.SegmentScan;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.planner.plan.physical.MatchCombination.RowSet;
import io.phenixdb.planner.plan.physical.MatchCombination.Score;
import io.phenixdb.planner.plan.physical.TextQueryPlan;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.engine.read.ScanRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/** Turns the conditions and the score of a text search into a physical plan. Used once. */
final class CombinationLowering {
  private final Matches matches;
  private final RelOptCluster cluster;
  private final PlanLowering lowering;
  private final List<MatchCall> calls = new ArrayList<>();

  /** The path of {@code matches} has the conditions that the search does not answer. */
  CombinationLowering(Matches matches, RelOptCluster cluster) {
    this.matches = matches;
    this.cluster = cluster;
    this.lowering = matches.lowering();
  }

  /** The plan of some conditions that {@link Matches#narrows} accepts, and of a score. */
  MatchCombination lower(List<RexNode> conditions, @Nullable RexNode score) {
    Score sum = score == null ? null : score(score);
    RowSet rows = conditions.isEmpty() ? null : all(conditions);
    return new MatchCombination(calls.stream().map(this::match).toList(), rows, sum);
  }

  /** Whether a match has only partial indexes, none of which has all rows that pass the filter. */
  boolean hasUncoveredMatch() {
    return calls.stream().anyMatch(call -> covering(call) == null);
  }

  private @Nullable TextIndexDefinition covering(MatchCall call) {
    List<TextIndexDefinition> alike =
        matches.catalog().textIndexesOf(matches.path().table().id()).stream()
            .filter(call.index()::hasSameTerms)
            .toList();
    return new PartialSearchIndexes(matches.path(), lowering).choose(alike);
  }

  private MatchCombination.Match match(MatchCall call) {
    TextIndexDefinition covering = covering(call);
    return new MatchCombination.Match(
        covering == null || covering.predicate() == null ? call.index() : covering,
        new TextQueryPlan(
            call.mode(),
            lowering.expression(call.query()),
            call.typos(),
            call.synonyms() == null ? null : lowering.expression(call.synonyms()),
            call.tenants().stream().map(lowering::expression).toList()));
  }

  private int position(@Nullable MatchCall call) {
    if (!calls.contains(requireNonNull(call))) {
      calls.add(call);
    }
    return calls.indexOf(call);
  }

  private Score score(RexNode node) {
    if (ScoreSums.isSum(node)) {
      List<RexNode> terms = Matches.operands(node);
      return new MatchCombination.Sum(score(terms.getFirst()), score(terms.getLast()));
    }
    return ScoreSums.weighted(node) instanceof ScoreSums.Weighted part
        ? new MatchCombination.Weighted(
            score(part.score()), lowering.expression(part.weight()), part.divides())
        : new MatchCombination.Relevance(position(matches.call(node)));
  }

  private RowSet rows(RexNode condition) {
    if (!matches.narrows(condition)) {
      return selected(condition);
    }
    if (condition.isA(SqlKind.AND)) {
      return all(Matches.operands(condition));
    }
    if (condition.isA(SqlKind.OR)) {
      return any(Matches.operands(condition).stream().map(this::rows).toList());
    }
    return matches.bound(condition) instanceof Matches.Bound bound
        ? any(Matches.terms(bound.score()).stream().map(matches::call).map(this::matching).toList())
        : matching(requireNonNull(matches.lexemes(condition)).call());
  }

  private RowSet matching(@Nullable MatchCall call) {
    return new MatchCombination.Matching(position(call));
  }

  private static RowSet any(List<RowSet> sets) {
    return sets.size() == 1 ? sets.getFirst() : new MatchCombination.Union(sets);
  }

  private RowSet all(List<RexNode> conditions) {
    List<RowSet> sets =
        conditions.stream().filter(matches::hasRowSet).map(this::rows).distinct().toList();
    return sets.size() == 1 ? sets.getFirst() : new MatchCombination.Intersection(sets);
  }

  /** The other conditions of the search hold for these rows too, and may help to use an index. */
  private RowSet selected(RexNode condition) {
    AccessPath path = matches.path();
    List<RexNode> conjuncts =
        Stream.concat(path.conjuncts().stream().filter(Matches::isOrdinary), Stream.of(condition))
            .toList();
    AccessPath rowIds =
        path.withoutColumns()
            .withColumn(ScanRequest.ROW_ID)
            .withFilter(RexUtil.composeConjunction(cluster.getRexBuilder(), conjuncts));
    return new MatchCombination.Selected(new SegmentScan(cluster, rowIds).lower(lowering));
  }
}
