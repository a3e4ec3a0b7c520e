package io.phenixdb.planner.binder.value;

import io.phenixdb.parser.datetime.IntervalText;
import io.phenixdb.parser.expression.IntervalLiterals;
import io.phenixdb.planner.logical.operator.ConstantOperator;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.util.Locale;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** The values and types of numbers and intervals as they are written. Confined to one statement. */
public final class Literals {
  private static final long MICROS_PER_DAY = 86_400_000_000L;

  /** Longer texts are left to the executor, which limits their digits before it reads them. */
  private static final int MAX_NUMBER_CHARACTERS = 100;

  private final Expressions make;

  Literals(Expressions make) {
    this.make = make;
  }

  /**
   * An exact number: an INTEGER or a BIGINT if it is written as one, else a DECIMAL or a NUMERIC.
   */
  public RexNode number(BigDecimal value, boolean integer) {
    if (integer && value.scale() == 0 && value.unscaledValue().bitLength() < Long.SIZE) {
      return make.integer(value.longValueExact());
    }
    DataType type = decimalType(value);
    return type.kind() == TypeKind.DECIMAL
        ? make.builder().makeExactLiteral(value.setScale(type.scale()), make.type(type, false))
        : make.literal(make.text(value.toString()), make.type(type, false));
  }

  /** The value of a numeric literal, for a decision that depends on it; else null. */
  static @Nullable Number inspect(RexNode node) {
    return node instanceof RexLiteral literal && literal.getValue() instanceof Number value
        ? TypingTrace.inspected(value)
        : null;
  }

  /** The smallest DECIMAL that holds a number; NUMERIC if there is none. */
  public static DataType decimalType(BigDecimal value) {
    long scale = Math.max(0, value.scale());
    long digits = Math.max(1, Math.max((long) value.precision() - value.scale(), 0) + scale);
    return digits > DataType.MAX_DECIMAL_PRECISION
        ? DataType.NUMERIC
        : DataType.decimal((int) digits, (int) scale);
  }

  /** The type that holds the number in a text; NUMERIC for any other text, such as NaN. */
  public static DataType decimalType(String text) {
    try {
      return text.length() > MAX_NUMBER_CHARACTERS
          ? DataType.NUMERIC
          : decimalType(new BigDecimal(text.strip()));
    } catch (NumberFormatException e) {
      return DataType.NUMERIC;
    }
  }

  /**
   * A literal as one of another numeric or interval type that holds the same value, or as a DOUBLE;
   * else null.
   */
  @Nullable RexNode exactly(RexNode node, DataType type) {
    if (type.equals(DataType.INTERVAL)
        && Expressions.typeOf(node).kind() == TypeKind.INTERVAL_MICROS
        && !IntervalTypes.hasDays(node.getType())
        && node instanceof RexCall call
        && call.getOperator() instanceof ConstantOperator known
        && known.constant().value() instanceof Long micros) {
      return ofAllFields(new IntervalText(0, 0, micros), type);
    }
    if (!(node instanceof RexLiteral literal)
        || !(literal.getValue() instanceof BigDecimal value)
        || !Expressions.typeOf(node).isNumeric()) {
      return null;
    }
    if (type.kind() == TypeKind.DOUBLE) {
      return make.builder().makeConstant(value.doubleValue(), make.type(type, false));
    }
    BigDecimal stripped = value.stripTrailingZeros();
    boolean fits =
        switch (type.kind()) {
          case TINYINT, SMALLINT, INTEGER, BIGINT ->
              stripped.scale() <= 0 && stripped.toBigInteger().bitLength() < bits(type);
          case DECIMAL ->
              stripped.scale() <= type.scale()
                  && value.setScale(type.scale()).precision() <= type.precision();
          default -> false;
        };
    return fits
        ? make.builder().makeExactLiteral(value.setScale(type.scale()), make.type(type, false))
        : null;
  }

  private RexNode ofAllFields(IntervalText value, DataType type) {
    String text =
        String.format(
            Locale.ROOT,
            "%+d months %+d days %+d microseconds",
            value.months(),
            value.days(),
            value.micros());
    return make.literal(make.text(text), make.type(type, false));
  }

  /** The width of an integer type. */
  public static int bits(DataType integer) {
    return switch (integer.kind()) {
      case TINYINT -> Byte.SIZE;
      case SMALLINT -> Short.SIZE;
      case INTEGER -> Integer.SIZE;
      default -> Long.SIZE;
    };
  }

  /**
   * An interval in the narrowest type that holds it: months, whole days, a time, days and a time,
   * or all three fields.
   *
   * @param ofMonths whether an interval of no length counts months
   */
  public RexNode interval(IntervalText value, boolean ofMonths) {
    boolean dayTime = value.days() != 0 || value.micros() != 0;
    if (!dayTime && (value.months() != 0 || ofMonths)) {
      return make.builder()
          .makeConstant((long) value.months(), make.type(DataType.INTERVAL_MONTH, false));
    }
    // One number of microseconds cannot tell a day from 24 hours.

    if (value.months() != 0
        || !value.isDayTime()
        || Math.abs(value.days()) >= Long.MAX_VALUE / MICROS_PER_DAY
        || value.micros() == Long.MIN_VALUE) {
      return ofAllFields(value, DataType.INTERVAL);
    }
    return make.builder()
        .makeConstant(
            value.dayTimeMicros(),
            IntervalTypes.of(make, value.days() != 0 || !dayTime, value.micros() != 0));
  }

  /** The interval of a text. A sign that depends on intervalstyle is read by a cast at run time. */
  public RexNode interval(String text, SqlNode place, boolean yearMonth) {
    return IntervalLiterals.hasAmbiguousSign(text)
        ? make.literal(make.text(text), make.type(DataType.INTERVAL, false))
        : interval(IntervalLiterals.parse(place.getParserPosition(), text), yearMonth);
  }
}
