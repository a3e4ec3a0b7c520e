package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.convention.Rewrites;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.Catalog;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexShuttle;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.Nullable;

/**
 * An access path and what its conditions demand of one MATCH.
 *
 * @param path without the condition that the index makes true
 * @param least what the score must exceed; null where rows that do not match count, too
 */
record MatchedRows(AccessPath path, MatchCall match, @Nullable BigDecimal least) {

  /** The rows of a subtree whose conditions demand a match, or null. */
  static @Nullable MatchedRows demanded(RelNode rel, Catalog catalog) {
    AccessPath path = AccessPath.of(rel);
    if (path == null) {
      return null;
    }
    for (RexNode condition : path.conjuncts()) {
      MatchCall.Demanded demanded = MatchCall.Demanded.of(condition, path, catalog);
      if (demanded != null) {
        return new MatchedRows(
            demanded.recheck()
                ? path
                : path.without(List.of(condition), rel.getCluster().getRexBuilder()),
            demanded.call(),
            demanded.least());
      }
    }
    return null;
  }

  /** The rows of a subtree with the demands that its conditions make on a match, or null. */
  static @Nullable MatchedRows of(RelNode rel, RexNode score, Catalog catalog) {
    AccessPath path = AccessPath.of(rel);
    MatchCall match = path == null ? null : MatchCall.of(score, path, catalog);
    if (path == null || match == null) {
      return null;
    }
    for (RexNode condition : path.conjuncts()) {
      MatchCall.Demanded demanded = MatchCall.Demanded.of(condition, path, catalog);
      if (demanded != null && demanded.call().equals(match)) {
        return new MatchedRows(
            path.without(List.of(condition), rel.getCluster().getRexBuilder()),
            match,
            demanded.least());
      }
    }
    return new MatchedRows(path, match, null);
  }

  /** The search below a projection, which reads the score instead of computing it. */
  RelNode under(Project project, TextSearchRel.@Nullable Best best, Catalog catalog) {
    return under(project.getCluster(), project.getProjects(), project, best, catalog);
  }

  /** The search with the columns of the path alone. */
  RelNode alone(RelNode rel) {
    List<RexNode> columns = new ArrayList<>();
    for (int i = 0; i < path.columns().size(); i++) {
      columns.add(new RexInputRef(i, rel.getRowType().getFieldList().get(i).getType()));
    }
    return under(rel.getCluster(), columns, rel, null, null);
  }

  private RelNode under(
      RelOptCluster cluster,
      List<RexNode> expressions,
      RelNode replaced,
      TextSearchRel.@Nullable Best best,
      @Nullable Catalog catalog) {
    RexBuilder builder = cluster.getRexBuilder();
    int score = path.columns().size();
    List<RexNode> scored = catalog == null ? expressions : scored(expressions, score, catalog);
    ImmutableBitSet read = RelOptUtil.InputFinder.bits(scored, null);
    List<Integer> places = IntStream.range(0, score).filter(read::get).boxed().toList();
    RelNode search = new TextSearchRel(cluster, path.withColumns(places), match, best);
    RexNode found =
        new RexInputRef(
            places.size(), search.getRowType().getFieldList().get(places.size()).getType());
    if (least != null && least.signum() > 0) {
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
            reference.getIndex() == score
                ? found
                : new RexInputRef(places.indexOf(reference.getIndex()), reference.getType()));
    return Plans.projectAs(search, moved.apply(scored), replaced);
  }

  private List<RexNode> scored(List<RexNode> expressions, int score, Catalog catalog) {
    RexShuttle shuttle =
        Rewrites.calls(call ->
            match.equals(MatchCall.of(call, path, catalog))
                ? new RexInputRef(score, call.getType())
                : null);
    return shuttle.apply(expressions);
  }
}
