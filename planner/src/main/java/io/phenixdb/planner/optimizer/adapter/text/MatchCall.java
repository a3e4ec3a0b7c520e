package io.phenixdb.planner.optimizer.adapter.text;

import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SearchFunction;
import io.phenixdb.planner.logical.operator.BuiltinOperator;
import io.phenixdb.planner.optimizer.adapter.segment.AccessPath;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.index.text.QueryMode;
import java.math.BigDecimal;
import java.util.List;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.SqlTypeUtil;
import org.jspecify.annotations.Nullable;

/**
 * {@code MATCH ... AGAINST} over the columns of an access path, with a query that is the same for
 * all rows.
 *
 * @param query constant
 * @param synonyms constant; null for none
 * @param tenants constant arrays, as {@link MatchedTenants} finds them
 */
record MatchCall(
    TextIndexDefinition index,
    QueryMode mode,
    RexNode query,
    boolean typos,
    @Nullable RexNode synonyms,
    List<RexNode> tenants) {

  /** The call that an expression is, or null. */
  static @Nullable MatchCall of(RexNode node, AccessPath path, Catalog catalog) {
    if (!(node instanceof RexCall call)
        || !isScore(call)
        || !RexUtil.isConstant(call.getOperands().get(2))
        || !RexUtil.isConstant(call.getOperands().get(4))
        || !tenants(call).stream().allMatch(RexUtil::isConstant)) {
      return null;
    }
    BigDecimal id = number(call.getOperands().get(0));
    for (TextIndexDefinition index : catalog.textIndexesOf(path.table().id())) {
      if (id != null && index.id() == id.longValue()) {
        String mode = ((RexLiteral) call.getOperands().get(1)).getValueAs(String.class);
        RexNode synonyms = call.getOperands().get(4);
        return new MatchCall(
            index,
            QueryMode.valueOf(mode),
            call.getOperands().get(2),
            call.getOperands().get(3).isAlwaysTrue(),
            "".equals(text(synonyms)) ? null : synonyms,
            tenants(call));
      }
    }
    return null;
  }

  /** The arrays of tenants behind the texts of a score. */
  static List<RexNode> tenants(RexCall call) {
    return call.getOperands().stream()
        .filter(operand -> operand.getType().getComponentType() != null)
        .toList();
  }

  /** Whether a call is the score of a MATCH. */
  static boolean isScore(RexCall call) {
    return isCall(call, SearchFunction.MATCH_SCORE);
  }

  static boolean isCall(RexNode node, ScalarFunction function) {
    return function.equals(BuiltinOperator.functionOf(node));
  }

  /** The value of a text literal; null for anything else. */
  static @Nullable String text(RexNode node) {
    RexNode value = node.getKind() == SqlKind.CAST ? ((RexCall) node).getOperands().get(0) : node;
    return value instanceof RexLiteral literal && SqlTypeUtil.inCharFamily(value.getType())
        ? literal.getValueAs(String.class)
        : null;
  }

  /** The value of a finite literal; null for anything else. */
  static @Nullable BigDecimal number(RexNode node) {
    RexNode value = node.getKind() == SqlKind.CAST ? ((RexCall) node).getOperands().get(0) : node;
    return value instanceof RexLiteral literal
            && literal.getValue() instanceof Number number
            && Double.isFinite(number.doubleValue())
        ? literal.getValueAs(BigDecimal.class)
        : null;
  }
}
