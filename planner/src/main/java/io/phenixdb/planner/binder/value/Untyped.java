package io.phenixdb.planner.binder.value;

import io.phenixdb.planner.logical.operator.TypedOperator;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.NlsString;
import org.jspecify.annotations.Nullable;

/**
 * A string literal or a parameter whose context has not decided its type yet: PostgreSQL's {@code
 * unknown}. {@link Coercion} replaces it, so no plan holds one. Immutable.
 */
public final class Untyped extends TypedOperator {
  private final SqlNode place;
  private final @Nullable String text;
  private final @Nullable RelDataType declared;

  private Untyped(
      String name,
      SqlNode place,
      @Nullable String text,
      RelDataType type,
      @Nullable RelDataType declared) {
    super(name, type);
    this.place = place;
    this.text = text;
    this.declared = declared;
  }

  /** A string literal. */
  public static RexNode literal(Expressions make, String text, SqlNode place) {
    return call(make, "UNTYPED '" + text, place, text, null);
  }

  static RexNode parameter(Expressions make, SqlDynamicParam parameter) {
    return call(make, "UNTYPED ?" + parameter.getIndex(), parameter, null, null);
  }

  private static RexNode call(
      Expressions make,
      String name,
      SqlNode place,
      @Nullable String text,
      @Nullable RelDataType declared) {
    RelDataType type = make.type(DataType.NULL, true);
    return make.builder().makeCall(type, new Untyped(name, place, text, type, declared), List.of());
  }

  /**
   * The same value under a cast to a vector of any dimension. It stays untyped, so that its context
   * can give the dimension, and has this type otherwise.
   */
  public RexNode declaredAs(Expressions make, RelDataType type) {
    return call(make, getName(), place, text, type);
  }

  @Nullable RelDataType declared() {
    return declared;
  }

  /** What an expression is if it is untyped; else null. */
  public static @Nullable Untyped of(RexNode node) {
    return node instanceof RexCall call && call.getOperator() instanceof Untyped untyped
        ? untyped
        : null;
  }

  /** The text of a string literal, typed or not; null for any other expression. */
  public static @Nullable String textOf(RexNode node) {
    String text = valueOf(node);
    return text == null ? null : TypingTrace.inspected(text);
  }

  /** The same for code that only converts the value, as it would that of a parameter. */
  public static @Nullable String valueOf(RexNode node) {
    Untyped untyped = of(node);
    if (untyped != null) {
      return untyped.text;
    }
    return node instanceof RexLiteral literal && literal.getValue() instanceof NlsString value
        ? value.getValue()
        : null;
  }

  /** The literal or the parameter as it is written. */
  public SqlNode place() {
    return place;
  }

  /** The text of a literal; null for a parameter. */
  public @Nullable String text() {
    return text == null ? null : TypingTrace.inspected(text);
  }

  /** The same for code that only converts the value, as it would that of a parameter. */
  @Nullable String value() {
    return text;
  }
}
