package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.search.ScoreSums;
import io.phenixdb.planner.optimizer.adapter.search.Threshold;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * An access path, divided into what full-text indexes answer and the rest. Conditions and the score
 * are over the fields of the table in the plan.
 *
 * @param path without the conditions that the search makes true
 * @param conditions conjuncts whose rows the indexes find
 * @param score what the search computes for each row, or null
 * @param least what the score must exceed, or null if the conditions say enough
 */
record MatchedRows(
    AccessPath path,
    List<RexNode> conditions,
    @Nullable RexNode score,
    @Nullable BigDecimal least) {
  /**
   * The rows of a subtree whose conditions demand a match, or null.
   *
   * @param computed expressions over its columns; the search may compute one score in them
   */
  static @Nullable MatchedRows demanded(
      RelNode rel, List<RexNode> computed, PlanLowering lowering) {
    AccessPath path = AccessPath.of(rel);
    if (path == null) {
      return null;
    }
    Matches matches = new Matches(path, lowering);
    List<RexNode> conjuncts = Threshold.conjuncts(path.filter(), rel.getCluster().getRexBuilder());
    if (conjuncts.stream().noneMatch(matches::narrows)) {
      return null;
    }
    List<RexNode> scores = new ArrayList<>();
    Rewrites.calls(
            call -> {
              if (ScoreSums.isSum(call) && matches.isScore(call)) {
                scores.add(path.onFields(call));
              }
              return null;
            })
        .visitEach(computed);
    for (RexNode conjunct : conjuncts) {
      if (matches.bound(conjunct) instanceof Matches.Bound bound) {
        scores.add(bound.score());
      }
    }
    return of(matches, scores.isEmpty() ? null : scores.getFirst(), rel);
  }

  /** The rows of a subtree with a score over its columns; null unless indexes compute that. */
  static @Nullable MatchedRows ranked(RelNode rel, RexNode score, PlanLowering lowering) {
    return AccessPath.of(rel) instanceof AccessPath path
            && new Matches(path, lowering).isScore(score)
        ? of(new Matches(path, lowering), path.onFields(score), rel)
        : null;
  }

  private static MatchedRows of(Matches matches, @Nullable RexNode score, RelNode rel) {
    RexBuilder builder = rel.getCluster().getRexBuilder();
    List<RexNode> conjuncts = Threshold.conjuncts(matches.path().filter(), builder);
    List<RexNode> conditions = conjuncts.stream().filter(matches::narrows).toList();
    List<RexNode> answered = new ArrayList<>();
    BigDecimal least = null;
    for (RexNode condition : conditions) {
      if (matches.isExact(condition)) {
        answered.add(condition);
      } else if (matches.bound(condition) instanceof Matches.Bound bound
          && isSame(bound.score(), score, matches)) {
        least = least == null ? bound.least() : least.max(bound.least());
        answered.add(condition);
      }
    }
    AccessPath rest =
        matches
            .path()
            .withFilter(RexUtil.composeConjunction(builder, conjuncts))
            .without(answered, builder);
    return new MatchedRows(rest, conditions, score, least);
  }

  private static boolean isSame(RexNode one, @Nullable RexNode other, Matches matches) {
    return one.equals(other)
        || (other != null
            && matches.call(one) instanceof MatchCall call
            && call.equals(matches.call(other)));
  }

  /** The same rows with some of their columns, given by their places in the path. */
  MatchedRows withColumns(List<Integer> places) {
    return new MatchedRows(path.withColumns(places), conditions, score, least);
  }

  /** The search below a projection, which reads the score instead of computing it. */
  RelNode under(Project project, TextSearchRel.@Nullable Best best, PlanLowering lowering) {
    Matches matches = new Matches(path, lowering);
    RexShuttle scored =
        Rewrites.calls(call ->
            matches.isScore(call) && isSame(path.onFields(call), score, matches)
                ? new RexInputRef(path.columns().size(), call.getType())
                : null);
    return under(scored.apply(project.getProjects()), project, best);
  }

  /** The search with the columns of the path alone. */
  RelNode alone(RelNode rel) {
    return under(Plans.columns(rel), rel, null);
  }

  /** The expressions are over the columns of the path, then the score. */
  private RelNode under(
      List<RexNode> expressions, RelNode replaced, TextSearchRel.@Nullable Best best) {
    RexBuilder builder = replaced.getCluster().getRexBuilder();
    int width = path.columns().size();
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(expressions, null);
    List<Integer> places = IntStream.range(0, width).filter(read::get).boxed().toList();
    RelNode search = new TextSearchRel(replaced.getCluster(), withColumns(places), best);
    RexNode found = Plans.columns(search).getLast();
    if (least != null) {
      search =
          LogicalFilter.create(
              search,
              builder.makeCall(
                  SqlStdOperatorTable.GREATER_THAN,
                  found,
                  builder.makeLiteral(least, found.getType(), true)));
    }
    RexShuttle moved =
        Rewrites.columns(reference ->
            reference.getIndex() == width
                ? found
                : new RexInputRef(places.indexOf(reference.getIndex()), reference.getType()));
    return Plans.projectAs(search, moved.apply(expressions), replaced);
  }
}
