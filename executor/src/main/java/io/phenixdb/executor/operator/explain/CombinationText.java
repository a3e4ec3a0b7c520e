package io.phenixdb.executor.operator.explain;

import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.MatchCombination;
import io.phenixdb.planner.plan.physical.MatchCombination.RowSet;
import io.phenixdb.planner.plan.physical.MatchCombination.Score;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes a search of several full-text queries. A match is written {@code index(query)}. */
record CombinationText(MatchCombination plan) {
  @Nullable String rows() {
    return plan.rows() instanceof RowSet set ? text(set, false) : null;
  }

  @Nullable String score() {
    return plan.score() instanceof Score sum ? text(sum, false) : null;
  }

  private String text(RowSet set, boolean nested) {
    return switch (set) {
      case MatchCombination.Matching one -> match(one.match());
      case MatchCombination.Selected selected -> "[" + access(selected.rowIds()) + "]";
      case MatchCombination.Union union -> joined(union.sets(), " OR ", nested);
      case MatchCombination.Intersection all -> joined(all.sets(), " AND ", nested);
    };
  }

  private String joined(List<RowSet> sets, String operator, boolean nested) {
    return enclosed(
        sets.stream().map(set -> text(set, true)).collect(Collectors.joining(operator)), nested);
  }

  private String text(Score score, boolean nested) {
    return switch (score) {
      case MatchCombination.Relevance one -> match(one.match());
      case MatchCombination.Sum sum ->
          enclosed(text(sum.left(), false) + " + " + text(sum.right(), true), nested);
      case MatchCombination.Weighted part ->
          text(part.score(), true)
              + (part.divides() ? " / " : " * ")
              + ExpressionText.of(part.weight(), List.of());
    };
  }

  private static String enclosed(String text, boolean nested) {
    return nested ? "(" + text + ")" : text;
  }

  private String match(int position) {
    MatchCombination.Match match = plan.matches().get(position);
    return match.index().name().name()
        + "("
        + ExpressionText.of(match.query().text(), List.of())
        + (match.query().typos() ? " with typos" : "")
        + (match.query().synonyms() instanceof Expression synonyms
            ? " with synonyms " + ExpressionText.of(synonyms, List.of())
            : "")
        + ")";
  }

  /** The operators that read the table. */
  private static String access(PhysicalPlan rowIds) {
    return rowIds instanceof PhysicalPlan.Project project
        ? access(project.input())
        : OperatorText.of(rowIds).line();
  }
}
