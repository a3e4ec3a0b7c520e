package io.phenixdb.sqltests.reference;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.core.AsofJoin;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/** Joins by nested loops. */
record Joins(Evaluation evaluation, Expressions expressions, Environment outer) {

  Rows of(Join join, List<Row> left, List<Row> right) {
    List<Row> result = new ArrayList<>();
    BitSet matched = new BitSet();
    for (Row row : left) {
      evaluation.scalars().step(right.size());
      List<Row> partners = new ArrayList<>();
      for (int i = 0; i < right.size(); i++) {
        Row pair = row.plus(right.get(i));
        if (expressions.holds(join.getCondition(), outer.at(pair, join))) {
          partners.add(pair);
          matched.set(i);
        }
      }
      if (join instanceof AsofJoin asof) {
        partners = nearest(asof, partners);
      }
      if (partners.isEmpty() && join.getJoinType().generatesNullsOnRight()) {
        result.add(row.plus(Row.nulls(join.getRight().getRowType().getFieldCount())));
      }
      result.addAll(partners);
    }
    if (join.getJoinType().generatesNullsOnLeft()) {
      Row nulls = Row.nulls(join.getLeft().getRowType().getFieldCount());
      IntStream.range(0, right.size())
          .filter(i -> !matched.get(i))
          .forEach(i -> result.add(nulls.plus(right.get(i))));
    }
    return Rows.unordered(result);
  }

  /** Of the pairs that satisfy the match condition, one whose right row is nearest in time. */
  private List<Row> nearest(AsofJoin join, List<Row> pairs) {
    RexCall match = (RexCall) join.getMatchCondition();
    int leftWidth = join.getLeft().getRowType().getFieldCount();
    boolean rightIsFirst =
        RelOptUtil.InputFinder.bits(match.getOperands().getFirst()).nextSetBit(leftWidth) >= 0;
    RexNode moment = match.getOperands().get(rightIsFirst ? 0 : 1);
    boolean greater = match.isA(SqlKind.GREATER_THAN) || match.isA(SqlKind.GREATER_THAN_OR_EQUAL);
    Order.Key key = new Order.Key(0, Expressions.typeOf(moment), greater != rightIsFirst, false);
    List<List<Row>> peers =
        new Order(evaluation.scalars(), List.of(key))
            .peers(
                pairs.stream()
                    .filter(pair -> expressions.holds(match, outer.at(pair, join)))
                    .toList(),
                pair -> Row.single(expressions.value(moment, outer.at(pair, join))));
    return peers.isEmpty() ? List.of() : List.of(evaluation.choices().oneOf(peers.getFirst()));
  }
}
