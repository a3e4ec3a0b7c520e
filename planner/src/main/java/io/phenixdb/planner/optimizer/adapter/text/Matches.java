package io.phenixdb.planner.optimizer.adapter.text;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.optimizer.adapter.search.ScoreSums;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.planner.optimizer.fact.Dependence;
import io.phenixdb.planner.optimizer.fact.Failure;
import io.phenixdb.storage.catalog.Catalog;
import java.math.BigDecimal;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the conditions and scores that the full-text indexes of one table answer. A match is a
 * set of rows, so OR is a union and AND an intersection. Conditions are over the fields of the
 * table in the plan.
 */
record Matches(AccessPath path, PlanLowering lowering) {
  Catalog catalog() {
    return lowering.context().catalog();
  }

  /** A condition {@code score > least}, which only rows that match something pass. */
  record Bound(RexNode score, BigDecimal least) {}

  /** The MATCH that an expression is, or null. */
  @Nullable MatchCall call(RexNode node) {
    return MatchCall.of(node, path, catalog());
  }

  /** The search that finds the rows of a condition with {@code @@}, or null. */
  @Nullable LexemeSearch lexemes(RexNode condition) {
    return LexemeSearch.of(condition, path, lowering);
  }

  /** Whether an expression is a MATCH, or a weighted sum of them, that the indexes can compute. */
  boolean isScore(RexNode node) {
    return ScoreSums.isSum(node)
        ? terms(node).stream().allMatch(term -> call(term) != null)
        : call(node) != null;
  }

  /** The MATCH calls of a score. */
  static List<RexNode> terms(RexNode score) {
    if (ScoreSums.isSum(score)) {
      return operands(score).stream().flatMap(each -> terms(each).stream()).toList();
    }
    return ScoreSums.weighted(score) instanceof ScoreSums.Weighted weighted
        ? terms(weighted.score())
        : List.of(score);
  }

  /** The bound that a condition is, or null. */
  @Nullable Bound bound(RexNode condition) {
    if (condition.getKind() != SqlKind.GREATER_THAN) {
      return null;
    }
    RexNode score = operands(condition).getFirst();
    return isScore(score)
            && isZeroWithoutMatch(score)
            && MatchCall.number(operands(condition).getLast()) instanceof BigDecimal least
            && least.signum() >= 0
        ? new Bound(score, least)
        : null;
  }

  /** A parameter may be NaN or infinite, and then so is its product with 0. */
  private static boolean isZeroWithoutMatch(RexNode score) {
    if (ScoreSums.isSum(score)) {
      return operands(score).stream().allMatch(Matches::isZeroWithoutMatch);
    }
    return !(ScoreSums.weighted(score) instanceof ScoreSums.Weighted weighted)
        || (MatchCall.number(weighted.weight()) != null && isZeroWithoutMatch(weighted.score()));
  }

  /** Whether a search of the full-text indexes helps to find the rows that pass a condition. */
  boolean narrows(RexNode condition) {
    if (condition.isA(SqlKind.AND)) {
      return operands(condition).stream().anyMatch(this::narrows);
    }
    if (condition.isA(SqlKind.OR)) {
      return operands(condition).stream().anyMatch(this::narrows)
          && operands(condition).stream().allMatch(this::hasRowSet);
    }
    return lexemes(condition) != null || bound(condition) != null;
  }

  /** Whether the rows of a condition, or a superset, are found without analyzing any text. */
  boolean hasRowSet(RexNode condition) {
    return narrows(condition) || (isOrdinary(condition) && canRepeatPolicies());
  }

  /** Whether the row set of a condition has no row that fails it. */
  boolean isExact(RexNode condition) {
    if (!narrows(condition)) {
      return hasRowSet(condition);
    }
    if (condition.isA(SqlKind.AND) || condition.isA(SqlKind.OR)) {
      return operands(condition).stream().allMatch(this::isExact);
    }
    return bound(condition) instanceof Bound bound
        ? bound.least().signum() == 0 && call(bound.score()) != null
        : !requireNonNull(lexemes(condition)).recheck();
  }

  /**
   * Whether a condition analyzes no text and may be evaluated on its own. It then also sees rows
   * that other conditions decide, so it must not fail for them.
   */
  static boolean isOrdinary(RexNode condition) {
    return !hasTextSearch(condition)
        && Dependence.readsOnlyItsRow(condition)
        && !Failure.forSomeRows(condition).isAtLeast(Failure.ON_OVERFLOW);
  }

  /** The conjuncts of row policies must be evaluated before any ordinary condition. */
  private boolean canRepeatPolicies() {
    return catalog().rowPolicies().of(path.table().id()).isEmpty()
        || path.conjuncts().stream().allMatch(each -> isOrdinary(each) || hasTextSearch(each));
  }

  private static boolean hasTextSearch(RexNode node) {
    return BuiltinOperator.functionOf(node) instanceof SearchFunction
        || (node instanceof RexCall call
            && call.getOperands().stream().anyMatch(Matches::hasTextSearch));
  }

  static List<RexNode> operands(RexNode call) {
    return ((RexCall) call).getOperands();
  }
}
