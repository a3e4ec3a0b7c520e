package io.phenixdb.planner.optimizer.join;

import io.phenixdb.planner.optimizer.fact.Dependence;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * A join's condition, with its equalities between the sides taken apart. Entries at the same
 * position of the first four lists belong together.
 *
 * @param left values over the left side
 * @param right values over the right side, whose fields begin at 0
 * @param nullSafe whether two NULLs are equal
 * @param equalities the conjuncts that the values come from
 * @param rest the other conjuncts, over the fields of both sides
 */
public record JoinKeys(
    List<RexNode> left,
    List<RexNode> right,
    List<Boolean> nullSafe,
    List<RexNode> equalities,
    List<RexNode> rest) {

  public static JoinKeys of(Join join) {
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    JoinKeys keys =
        new JoinKeys(
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    for (RexNode conjunct : RelOptUtil.conjunctions(join.getCondition())) {
      if (!keys.add(conjunct, leftWidth)) {
        keys.rest.add(conjunct);
      }
    }
    return keys;
  }

  private boolean add(RexNode conjunct, int leftWidth) {
    boolean equals = conjunct.getKind() == SqlKind.EQUALS;
    boolean notDistinct = conjunct.getKind() == SqlKind.IS_NOT_DISTINCT_FROM;
    if (!equals && !notDistinct) {
      return false;
    }
    RexNode first = ((RexCall) conjunct).getOperands().get(0);
    RexNode second = ((RexCall) conjunct).getOperands().get(1);
    if (isOf(second, true, leftWidth) && isOf(first, false, leftWidth)) {
      RexNode swap = first;
      first = second;
      second = swap;
    }
    if (!isOf(first, true, leftWidth) || !isOf(second, false, leftWidth)) {
      return false;
    }
    RexNode ofRight = RexUtil.shift(second, -leftWidth);
    if (!has(first, ofRight, notDistinct) || Dependence.isVolatile(conjunct)) {
      left.add(first);
      right.add(ofRight);
      nullSafe.add(notDistinct);
      equalities.add(conjunct);
    }
    return true;
  }

  private boolean has(RexNode ofLeft, RexNode ofRight, boolean notDistinct) {
    return IntStream.range(0, left.size())
        .anyMatch(i ->
            left.get(i).equals(ofLeft)
                && right.get(i).equals(ofRight)
                && nullSafe.get(i) == notDistinct);
  }

  /** Whether an expression reads columns of one side, and of that alone. */
  private static boolean isOf(RexNode node, boolean left, int leftWidth) {
    ImmutableBitSet columns = RelOptUtil.InputFinder.bits(node);
    return !columns.isEmpty()
        && (left ? columns.length() <= leftWidth : columns.nextSetBit(0) >= leftWidth);
  }
}
