package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.ZoneId;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** NUMERIC; {@link Numerics} describes its values. */
public final class NumericCodec implements TypeCodec {
  private static final MathContext DOUBLE_DIGITS = new MathContext(15, RoundingMode.HALF_EVEN);
  private static final MathContext REAL_DIGITS = new MathContext(6, RoundingMode.HALF_EVEN);
  private static final int GROUP_DIGITS = 4;
  private static final int BASE = 10_000;
  private static final int NEGATIVE = 0x4000;
  private static final int NAN = 0xc000;
  private static final int INFINITY = 0xd000;
  private static final int NEGATIVE_INFINITY = 0xf000;

  /** The number in a row of a column of any numeric type, as {@link Numerics} has it. */
  public static Number get(ColumnVector column, int row) {
    if (column instanceof DoubleColumn doubles) {
      return ofDouble(doubles.get(row), column.type());
    }
    return column instanceof BytesColumn bytes && column.type().extension() != null
        ? Numerics.decode(bytes.bytes(), bytes.start(row), bytes.offsets()[row + 1])
        : Decimals.get(column, row);
  }

  /** Appends a number to a NUMERIC column; 22003 if it does not fit the type. */
  public static void append(ColumnBuilder out, Number number) {
    byte[] value = box(number, out.type());
    out.appendBytes(value, 0, value.length);
  }

  /** The value of a number, rounded to the scale of the type; 22003 if it does not fit. */
  public static byte[] box(Number number, DataType type) {
    if (type.precision() == DataType.UNBOUNDED
        || (number instanceof Double special && special.isNaN())) {
      return Numerics.encode(number);
    }
    if (number instanceof BigDecimal finite) {
      Numerics.requireInRange(finite);
      BigDecimal rounded = finite.setScale(type.scale(), RoundingMode.HALF_UP);
      if (rounded.precision() <= type.precision()) {
        return Numerics.encode(rounded);
      }
    }
    throw Errors.outOfRange(Numerics.text(number), type);
  }

  /** A floating-point number with the digits that are always significant in its type. */
  private static Number ofDouble(double value, DataType type) {
    if (!Double.isFinite(value)) {
      return value;
    }
    MathContext digits = type.kind() == TypeKind.REAL ? REAL_DIGITS : DOUBLE_DIGITS;
    BigDecimal shortest = new BigDecimal(value, digits).stripTrailingZeros();
    return shortest.setScale(Math.max(0, shortest.scale()), RoundingMode.UNNECESSARY);
  }

  @Override
  public byte[] parse(String text, DataType type, DatetimeInput datetimes) {
    String trimmed = text.strip().toLowerCase(Locale.ROOT);
    Number number =
        switch (trimmed) {
          case "nan" -> Double.NaN;
          case "infinity", "inf", "+infinity", "+inf" -> Double.POSITIVE_INFINITY;
          case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
          default -> parseFinite(trimmed, type);
        };
    return box(number, type);
  }

  private static BigDecimal parseFinite(String text, DataType type) {
    if (text.length() > Numerics.MAX_WHOLE_DIGITS + Numerics.MAX_SCALE + 2) {
      throw Numerics.overflow();
    }
    try {
      if (text.chars().allMatch(c -> c < 0x80)) {
        return new BigDecimal(text);
      }
    } catch (NumberFormatException e) {
      if (text.matches("[+-]?(\\d+\\.?\\d*|\\.\\d+)e[+-]?\\d+")) {
        throw Numerics.overflow();
      }
    }
    throw Errors.badText(text, type);
  }

  @Override
  public String text(byte[] value, DataType type, TextOutput output) {
    return Numerics.text(Numerics.decode(value));
  }

  @Override
  public byte[] fit(byte[] value, DataType type) {
    return box(Numerics.decode(value), type);
  }

  @Override
  public @Nullable UnaryOperator<Object> conversion(
      DataType from, DataType to, DatetimeInput datetimes) {
    if (!from.isNumeric() || !to.isNumeric()) {
      return null;
    } else if (from.layout() == Layout.DOUBLE) {
      return value -> box(ofDouble((Double) value, from), to);
    } else if (to.is(ExtendedKind.NUMERIC)) {
      return value -> box(Decimals.of(value, from), to);
    }
    return switch (to.kind()) {
      case REAL, DOUBLE -> value -> toDouble(Numerics.decode((byte[]) value), to);
      case DECIMAL -> value -> Decimals.box(finite(Numerics.decode((byte[]) value), to), to);
      default -> value -> toInteger(finite(Numerics.decode((byte[]) value), to), to);
    };
  }

  /** A number for a target that has neither NaN nor infinities; 0A000 for these. */
  public static BigDecimal finite(Number number, Object target) {
    if (number instanceof BigDecimal finite) {
      return finite;
    }
    throw Errors.notSupported(number + " cannot be converted to " + target);
  }

  private static double toDouble(Number number, DataType type) {
    double value = type.kind() == TypeKind.REAL ? number.floatValue() : number.doubleValue();
    if (number instanceof BigDecimal finite
        && (Double.isInfinite(value) || (value == 0 && finite.signum() != 0))) {
      throw Errors.outOfRange(finite, type);
    }
    return value;
  }

  private static long toInteger(BigDecimal number, DataType type) {
    BigInteger whole = number.setScale(0, RoundingMode.HALF_UP).unscaledValue();
    if (whole.bitLength() >= Long.SIZE) {
      throw Errors.outOfRange(whole, type);
    }
    Integers.check(whole.longValue(), type);
    return whole.longValue();
  }

  @Override
  public Object toJava(byte[] value, DataType type, ZoneId zone) {
    return Numerics.decode(value);
  }

  @Override
  public byte @Nullable [] fromJava(Object value, DataType type) {
    return switch (value) {
      case Boolean flag -> box(flag ? BigDecimal.ONE : BigDecimal.ZERO, type);
      case BigDecimal decimal -> box(decimal, type);
      case BigInteger integer -> box(new BigDecimal(integer), type);
      case Number number when !Double.isFinite(number.doubleValue()) ->
          box(number.doubleValue(), type);
      case Number number -> box(new BigDecimal(number.toString()), type);
      default -> null;
    };
  }

  @Override
  public void send(byte[] value, DataType type, BinaryOutput out) {
    send(Numerics.decode(value), out);
  }

  /**
   * Writes digits in base 10,000, after their count, the power of the first, a sign and a scale.
   */
  public static void send(Number number, BinaryOutput out) {
    if (!(number instanceof BigDecimal value)) {
      double special = number.doubleValue();
      int sign = Double.isNaN(special) ? NAN : special > 0 ? INFINITY : NEGATIVE_INFINITY;
      out.integer(0, 4).integer(sign, 2).integer(0, 2);
      return;
    }
    int fraction = Math.ceilDiv(value.scale(), GROUP_DIGITS);
    String plain = value.movePointRight(fraction * GROUP_DIGITS).toBigInteger().abs().toString();
    int count = Math.ceilDiv(plain.length(), GROUP_DIGITS);
    String digits = "0".repeat(count * GROUP_DIGITS - plain.length()) + plain;
    int used = count;
    while (used > 0 && group(digits, used - 1) == 0) {
      used--;
    }
    out.integer(used, 2).integer(used == 0 ? 0 : count - fraction - 1, 2);
    out.integer(value.signum() < 0 ? NEGATIVE : 0, 2).integer(value.scale(), 2);
    for (int i = 0; i < used; i++) {
      out.integer(group(digits, i), 2);
    }
  }

  private static int group(String digits, int index) {
    return Integer.parseInt(digits, index * GROUP_DIGITS, (index + 1) * GROUP_DIGITS, 10);
  }

  @Override
  public Object receive(DataType type, BinaryInput in) {
    int count = (int) in.integer(2) & 0xffff;
    int weight = (int) in.integer(2);
    int sign = (int) in.integer(2) & 0xffff;
    int scale = (int) in.integer(2) & 0xffff;
    StringBuilder digits = new StringBuilder(sign == NEGATIVE ? "-0" : "0");
    for (int i = 0; i < count; i++) {
      long digit = in.integer(2);
      if (digit < 0 || digit >= BASE) {
        throw BinaryInput.malformed(type, "has the digit " + digit + " in base 10,000");
      }
      digits.append(Long.toString(BASE + digit), 1, GROUP_DIGITS + 1);
    }
    if (scale > Numerics.MAX_SCALE) {
      throw BinaryInput.malformed(type, "has the scale " + scale);
    }
    return switch (sign) {
      case NAN -> Double.NaN;
      case INFINITY -> Double.POSITIVE_INFINITY;
      case NEGATIVE_INFINITY -> Double.NEGATIVE_INFINITY;
      case 0, NEGATIVE -> {
        BigDecimal exact =
            new BigDecimal(new BigInteger(digits.toString()), (count - weight - 1) * GROUP_DIGITS);
        Numerics.requireInRange(exact);
        BigDecimal shown = exact.setScale(scale, RoundingMode.DOWN);
        yield shown.compareTo(exact) == 0 ? shown : exact;
      }
      default -> throw BinaryInput.malformed(type, "has the sign " + sign);
    };
  }
}
