package io.phenixdb.planner.binder.scope;

import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import org.apache.calcite.rel.RelFieldCollation;
import org.apache.calcite.rex.RexFieldCollation;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/** One key of an ORDER BY. */
public record OrderKey(RexNode value, boolean descending, boolean nullsFirst) {
  /**
   * Reads an item of ORDER BY. NULLs sort above all values unless the item says otherwise.
   *
   * @param binder binds the item's expression
   */
  public static OrderKey of(SqlNode item, Function<SqlNode, RexNode> binder) {
    SqlKind kind = item.getKind();
    if (kind != SqlKind.DESCENDING && kind != SqlKind.NULLS_FIRST && kind != SqlKind.NULLS_LAST) {
      return new OrderKey(binder.apply(item), false, false);
    }
    OrderKey inner = of(((SqlCall) item).operand(0), binder);
    return new OrderKey(
        inner.value, inner.descending || kind == SqlKind.DESCENDING, kind != SqlKind.NULLS_LAST);
  }

  /** The same order of another value. */
  public OrderKey with(RexNode other) {
    return new OrderKey(other, descending, nullsFirst);
  }

  /** The key as that of a sort by a field. */
  public RelFieldCollation at(int field) {
    return new RelFieldCollation(
        field,
        descending ? RelFieldCollation.Direction.DESCENDING : RelFieldCollation.Direction.ASCENDING,
        nullsFirst ? RelFieldCollation.NullDirection.FIRST : RelFieldCollation.NullDirection.LAST);
  }

  /** The key as that of a window. */
  public RexFieldCollation inWindow() {
    Set<SqlKind> flags = EnumSet.of(nullsFirst ? SqlKind.NULLS_FIRST : SqlKind.NULLS_LAST);
    if (descending) {
      flags.add(SqlKind.DESCENDING);
    }
    return new RexFieldCollation(value, flags);
  }

  /** An item of ORDER BY without DESC and NULLS FIRST or LAST. */
  public static SqlNode expression(SqlNode item) {
    return switch (item.getKind()) {
      case DESCENDING, NULLS_FIRST, NULLS_LAST -> expression(((SqlCall) item).operand(0));
      default -> item;
    };
  }
}
