package io.phenixdb.planner.logical.operator;

import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;

/** A conversion that may fail or lose information. Immutable. */
public final class ConversionOperator extends TypedOperator {
  private final boolean safe;

  /**
   * A conversion to a type.
   *
   * @param safe whether a value that does not fit gives NULL instead of an error
   */
  public ConversionOperator(RelDataType type, boolean safe) {
    super((safe ? "TRY_CAST AS " : "CAST AS ") + type, type);
    this.safe = safe;
  }

  /** Whether an expression is a conversion of either kind: Calcite's lossless cast, or this. */
  public static boolean isConversion(RexNode node) {
    return node instanceof RexCall call
        && (call.isA(SqlKind.CAST) || call.getOperator() instanceof ConversionOperator);
  }

  /** Whether a value that does not fit gives NULL. */
  public boolean safe() {
    return safe;
  }
}
