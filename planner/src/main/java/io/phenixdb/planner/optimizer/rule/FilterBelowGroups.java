package io.phenixdb.planner.optimizer.rule;

import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.rel.core.Aggregate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.rules.FilterAggregateTransposeRule;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Calcite's rule that moves a filter below an aggregate, except where a grouping set is empty: that
 * set has a row even without input.
 */
final class FilterBelowGroups {
  static final RelOptRule RULE =
      FilterAggregateTransposeRule.Config.DEFAULT
          .withOperandSupplier(filter ->
              filter
                  .operand(Filter.class)
                  .oneInput(input ->
                      input
                          .operand(Aggregate.class)
                          .predicate(
                              aggregate -> !aggregate.getGroupSets().contains(ImmutableBitSet.of()))
                          .anyInputs()))
          .toRule();

  private FilterBelowGroups() {}
}
