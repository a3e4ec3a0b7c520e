package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.type.Casts;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlBinaryOperator;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;

/**
 * What the binder decides about the expressions of a statement: the operators with their types, and
 * the literals whose values it looks at. A statement and its template mean the same only if their
 * traces are equal. A parameter has no value to look at, so a literal that decides more than its
 * own value is never shared. Confined to one planning.
 */
public final class TypingTrace {
  private static final ScopedValue<TypingTrace> CURRENT = ScopedValue.newInstance();

  private final List<Object> decisions = new ArrayList<>();

  /** Runs a planning and records its decisions. */
  public <T> T during(Supplier<T> planning) {
    return ScopedValue.where(CURRENT, this).call(planning::get);
  }

  /** Whether both plannings have made the same decisions. */
  public boolean matches(TypingTrace other) {

    return decisions.equals(other.decisions);
  }

  /** Records that binding depends on the value of a literal; returns that value. */
  public static <T> T inspected(T value) {
    if (CURRENT.isBound()) {
      CURRENT.get().decisions.add(value);
    }
    return value;
  }

  /**
   * Records a call before it is folded. Conversions show in the operands of other calls, and
   * comparisons are recorded by {@link #comparison}.
   */
  static void call(SqlOperator operator, RelDataType result, List<RexNode> operands) {
    if (CURRENT.isBound()
        && !(operator instanceof ConversionOperator)
        && operator.getKind() != SqlKind.CAST
        && !(operator instanceof SqlBinaryOperator)) {
      CURRENT
          .get()
          .decisions
          .add(List.of(operator.getName(), TypeMapping.dataType(result), kinds(operands)));
    }
  }

  /** Records a comparison before a constant takes the type of the other side. */
  static void comparison(SqlKind kind, RexNode left, RexNode right) {
    if (CURRENT.isBound()) {
      CURRENT.get().decisions.add(List.of(kind, kinds(List.of(left, right))));
    }
  }

  /** Functions take integers of any width as they are, but literals are widened for them. */
  private static List<TypeKind> kinds(List<RexNode> values) {
    return values.stream()
        .map(Expressions::typeOf)
        .map(type -> Casts.isInteger(type) ? TypeKind.BIGINT : type.kind())
        .toList();
  }
}
