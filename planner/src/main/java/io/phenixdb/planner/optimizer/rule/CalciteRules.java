package io.phenixdb.planner.optimizer.rule;

import io.phenixdb.planner.optimizer.pass.Rewrite;
import io.phenixdb.planner.plan.verification.Rule;
import java.util.List;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.rel.rules.AggregateRemoveRule;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.rel.rules.FilterCorrelateRule;
import org.apache.calcite.rel.rules.FilterJoinRule.FilterIntoJoinRule.FilterIntoJoinRuleConfig;
import org.apache.calcite.rel.rules.FilterJoinRule.JoinConditionPushRule.JoinConditionPushRuleConfig;
import org.apache.calcite.rel.rules.FilterMergeRule;
import org.apache.calcite.rel.rules.ProjectMergeRule;
import org.apache.calcite.rel.rules.ProjectRemoveRule;
import org.apache.calcite.rel.rules.SubQueryRemoveRule;
import org.apache.calcite.rel.rules.UnionMergeRule;

/**
 * The rules of Calcite that the optimizer uses. Calcite's {@code CoreRules} has them too, but loads
 * a thousand classes for all the others. Stateless.
 */
final class CalciteRules {
  static final Rewrite MERGE_FILTERS =
      new Rewrite(Rule.MERGE_FILTERS, FilterMergeRule.Config.DEFAULT.toRule());
  static final Rewrite MERGE_PROJECTS =
      new Rewrite(Rule.MERGE_PROJECTS, ProjectMergeRule.Config.DEFAULT.toRule());
  static final Rewrite MERGE_UNIONS =
      new Rewrite(Rule.MERGE_UNIONS, UnionMergeRule.Config.DEFAULT.toRule());
  static final Rewrite REMOVE_PROJECT =
      new Rewrite(Rule.REMOVE_PROJECT, ProjectRemoveRule.Config.DEFAULT.toRule());
  static final Rewrite REMOVE_AGGREGATE =
      new Rewrite(Rule.REMOVE_AGGREGATE, AggregateRemoveRule.Config.DEFAULT.toRule());
  static final Rewrite FILTER_INTO_JOIN =
      new Rewrite(Rule.FILTER_INTO_JOIN, FilterIntoJoinRuleConfig.DEFAULT.toRule());
  static final Rewrite JOIN_CONDITION_PUSHDOWN =
      new Rewrite(Rule.JOIN_CONDITION_PUSHDOWN, JoinConditionPushRuleConfig.DEFAULT.toRule());

  private CalciteRules() {}

  /** The rules that most statements do not need. They are loaded on first use. */
  static final class Rare {
    static final RelOptRule FILTER_BELOW_AGGREGATE =
        FilterAggregateTransposeRule.Config.DEFAULT.toRule();
    static final Rewrite FILTER_BELOW_LATERAL_JOIN =
        new Rewrite(Rule.FILTER_BELOW_LATERAL_JOIN, FilterCorrelateRule.Config.DEFAULT.toRule());
    static final List<Rewrite> SUBQUERY_TO_LATERAL_JOIN =
        List.of(
            new Rewrite(Rule.SUBQUERY_TO_LATERAL_JOIN, SubQueryRemoveRule.Config.FILTER.toRule()),
            new Rewrite(Rule.SUBQUERY_TO_LATERAL_JOIN, SubQueryRemoveRule.Config.PROJECT.toRule()),
            new Rewrite(Rule.SUBQUERY_TO_LATERAL_JOIN, SubQueryRemoveRule.Config.JOIN.toRule()));

    private Rare() {}
  }
}
