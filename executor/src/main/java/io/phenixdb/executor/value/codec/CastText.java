package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.VectorValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.column.type.VectorElement;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads values from text, as CAST from VARCHAR does. {@link ValueText} writes them. */
public final class CastText {
  /** The longest text of a decimal. Reading one takes time that is quadratic in its length. */
  private static final int MAX_NUMBER_CHARACTERS = 1_000;

  private CastText() {}

  /**
   * A value from text, in the layout of the type.
   *
   * @param zone the zone of a TIMESTAMP WITH TIME ZONE whose text names none
   * @throws DatabaseException 22P02 for text that is no value, 22003 out of range, 22007 and 22008
   *     for dates and times, 22000 for a vector's dimension or a component that is not finite,
   *     22001 for text too long
   */
  public static Object parse(String text, DataType type, ZoneId zone) {
    return parse(text, type, DatetimeInput.in(zone));
  }

  /** The same with the settings of a session. */
  public static Object parse(String text, DataType type, DatetimeInput datetimes) {
    return switch (type.kind()) {
      case NULL -> throw Errors.badText(text, type);
      case BOOLEAN -> parseBoolean(text);
      case TINYINT, SMALLINT, INTEGER, BIGINT -> parseInteger(text, type);
      case REAL -> parseReal(text);
      case DOUBLE -> parseDouble(text, type);
      case DECIMAL -> parseExact(text, type);
      case CHAR, VARCHAR -> fitText(text, type, false);
      case JSON -> {
        byte[] json = text.getBytes(StandardCharsets.UTF_8);
        if (type.equals(DataType.JSONB)) {
          yield JsonbParser.parse(json, 0, json.length);
        }
        JsonText.validate(text);
        yield json;
      }
      case VARBINARY -> fitBinary(BinaryText.parse(text), type);
      case DATE, TIME, TIMESTAMP, TIMESTAMP_TZ, INTERVAL_MONTH, INTERVAL_MICROS ->
          datetimes.parse(text, type);
      case UUID -> parseUuid(text);
      case ARRAY -> parseArray(text, type, datetimes);
      case VECTOR -> parseVector(text, type);
      case ENUM -> Objects.requireNonNull(type.enumeration()).code(text);
      case EXTENDED -> TypeCodec.of(type).parse(text, type, datetimes);
    };
  }

  private static Object parseBoolean(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "true", "t", "tr", "tru", "yes", "y", "ye", "on", "1" -> 1L;
      case "false", "f", "fa", "fal", "fals", "no", "n", "off", "of", "0" -> 0L;
      default -> throw Errors.badText(text, DataType.BOOLEAN);
    };
  }

  private static Object parseInteger(String text, DataType type) {
    long plain = PlainText.integer(text);
    if (plain != PlainText.OTHER) {
      Integers.check(plain, type);
      return plain;
    }
    String trimmed = text.strip();
    long value;
    try {
      value = Long.parseLong(trimmed);
    } catch (NumberFormatException e) {
      if (trimmed.matches("[+-]?[0-9]+")) {
        throw Errors.outOfRange(trimmed, type);
      }
      throw Errors.badText(text, type);
    }
    Integers.check(value, type);
    return value;
  }

  /** The digits are rounded once; rounding them to a double first can give the neighbour. */
  private static double parseReal(String text) {
    double value = parseDouble(text, DataType.REAL);
    return Double.isFinite(value) && (float) value != value
        ? Float.parseFloat(text.strip())
        : value;
  }

  private static double parseDouble(String text, DataType type) {
    String trimmed = text.strip();
    double value;
    try {
      value =
          switch (trimmed.toLowerCase(Locale.ROOT)) {
            case "nan" -> Double.NaN;
            case "infinity", "inf", "+infinity", "+inf" -> Double.POSITIVE_INFINITY;
            case "-infinity", "-inf" -> Double.NEGATIVE_INFINITY;
            default -> parseFinite(trimmed, type);
          };
    } catch (NumberFormatException e) {
      throw Errors.badText(text, type);
    }
    return value;
  }

  private static double parseFinite(String trimmed, DataType type) {
    char last = trimmed.isEmpty() ? ' ' : trimmed.charAt(trimmed.length() - 1);
    if (last != '.' && (last < '0' || last > '9')) {
      throw new NumberFormatException(trimmed); // Java accepts a suffix such as 1f
    }
    double value = Double.parseDouble(trimmed);
    if (Double.isInfinite(value)
        || (type.kind() == TypeKind.REAL && Float.isInfinite((float) value))) {
      throw Errors.outOfRange(trimmed, type);
    }
    return value;
  }

  private static Object parseExact(String text, DataType type) {
    if (type.layout() == Layout.LONG && type.precision() > 0) {
      long plain = PlainText.decimal(text, type.scale());
      if (plain != PlainText.OTHER && Math.abs(plain) < Decimals.power(type.precision())) {
        return plain;
      }
    }
    return Decimals.box(parseDecimal(text, type), type);
  }

  /** Raises 22003 for a number of more characters than can be read quickly. */
  public static void requireShortNumber(int characters) {
    if (characters > MAX_NUMBER_CHARACTERS) {
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
          "a number of "
              + characters
              + " characters is longer than the limit of "
              + MAX_NUMBER_CHARACTERS);
    }
  }

  /** A number with the digits that are written; 22P02 for no number, 22003 for a huge one. */
  public static BigDecimal parseDecimal(String text, DataType type) {
    String trimmed = text.strip();
    requireShortNumber(trimmed.length());
    try {
      BigDecimal value = new BigDecimal(trimmed);
      if (Math.abs((long) value.precision() - value.scale()) > 400 && value.signum() != 0) {
        throw Errors.outOfRange(trimmed, type); // bounds the work of rescaling 1e999999999
      }
      return value;
    } catch (NumberFormatException e) {
      throw Errors.badText(text, type);
    }
  }

  /**
   * Text in the form of a CHAR or VARCHAR type: padded for CHAR; too long is 22001 unless only
   * blanks would be lost or {@code truncate} is set.
   */
  public static byte[] fitText(String text, DataType type, boolean truncate) {
    int limit = type.precision();
    if (limit == DataType.UNBOUNDED) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    if (type.kind() == TypeKind.VARCHAR && text.length() <= limit) {
      return text.getBytes(StandardCharsets.UTF_8);
    }
    int length = text.codePointCount(0, text.length());
    if (length > limit) {
      int end = text.offsetByCodePoints(0, limit);
      if (!truncate && !text.substring(end).chars().allMatch(c -> c == ' ')) {
        throw new DatabaseException(
            SqlState.STRING_DATA_RIGHT_TRUNCATION,
            "value too long for type %s: it has %s characters"
                .formatted(
                    type.kind() == TypeKind.CHAR
                        ? "character(" + limit + ")"
                        : "character varying(" + limit + ")",
                    length));
      }
      return text.substring(0, end).getBytes(StandardCharsets.UTF_8);
    }
    String fitted = type.kind() == TypeKind.CHAR ? text + " ".repeat(limit - length) : text;
    return fitted.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] fitBinary(byte[] value, DataType type) {
    if (type.precision() != DataType.UNBOUNDED && value.length > type.precision()) {
      throw new DatabaseException(
          SqlState.STRING_DATA_RIGHT_TRUNCATION,
          "binary value of " + value.length + " bytes is too long for " + type);
    }
    return value;
  }

  private static byte[] parseUuid(String text) {
    String digits = text.strip().replace("-", "");
    if (digits.startsWith("{") && digits.endsWith("}")) {
      digits = digits.substring(1, digits.length() - 1);
    }
    if (digits.length() != 32) {
      throw Errors.badText(text, DataType.UUID);
    }
    try {
      return HexFormat.of().parseHex(digits);
    } catch (IllegalArgumentException e) {
      throw Errors.badText(text, DataType.UUID);
    }
  }

  private static @Nullable Object[] parseArray(
      String text, DataType type, DatetimeInput datetimes) {
    DataType component = Objects.requireNonNull(type.component());
    List<@Nullable Object> values = new ArrayList<>();
    for (String element : ArrayText.split(text, type)) {
      values.add(element == null ? null : parse(element, component, datetimes));
    }
    return values.toArray();
  }

  /** A vector from {@code [1,2,3]}; checks dimension and finiteness. */
  private static float[] parseVector(String text, DataType type) {
    String trimmed = text.strip();
    if (type.element() == VectorElement.BINARY && !trimmed.isEmpty() && trimmed.charAt(0) != '[') {
      char prefix = Character.toLowerCase(trimmed.charAt(0));
      return parseBits(
          prefix == 'x' ? bitsOfHex(trimmed, type) : trimmed.substring(prefix == 'b' ? 1 : 0),
          type);
    }
    if (trimmed.length() < 2 || trimmed.charAt(0) != '[' || !trimmed.endsWith("]")) {
      throw Errors.badText(text, type);
    }
    float[] values = new float[type.precision()];
    int count = 0;
    int start = 1;
    int end = trimmed.length() - 1;
    boolean empty = trimmed.substring(1, end).isBlank();
    while (!empty && start <= end) {
      int comma = trimmed.indexOf(',', start);
      int stop = comma < 0 ? end : comma;
      float value = component(trimmed.substring(start, stop), text, type);
      if (count < values.length) {
        values[count] = value;
      }
      count++;
      start = stop + 1;
    }
    if (count != values.length) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "vector has " + count + " dimensions, " + values.length + " are needed");
    }
    return values;
  }

  /** A vector of bits from {@code 1010}, as bit strings are written elsewhere. */
  private static float[] parseBits(String text, DataType type) {
    float[] bits = new float[text.length()];
    for (int i = 0; i < bits.length; i++) {
      char digit = text.charAt(i);
      if (digit != '0' && digit != '1') {
        throw Errors.badText(text, type);
      }
      bits[i] = digit - '0';
    }
    if (bits.length != type.precision()) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION,
          "vector has " + bits.length + " dimensions, " + type.precision() + " are needed");
    }
    return bits;
  }

  private static float component(String part, String text, DataType type) {
    float value;
    try {
      value = Float.parseFloat(part.strip());
    } catch (NumberFormatException e) {
      throw Errors.badText(text, type);
    }
    return VectorValues.component(value, type);
  }

  /** The first bits of {@code x1f...}, by which applications make a number of a hash. */
  private static String bitsOfHex(String text, DataType type) {
    if (!text.chars().skip(1).allMatch(HexFormat::isHexDigit)) {
      throw Errors.badText(text, type);
    }
    StringBuilder bits = new StringBuilder();
    for (int i = 0; i < type.precision(); i++) {
      int at = 1 + i / 4;
      bits.append(
          at < text.length() ? HexFormat.fromHexDigit(text.charAt(at)) >> (3 - i % 4) & 1 : 0);
    }
    return bits.toString();
  }

  /** A text without the blanks at its end. */
  public static String withoutBlanks(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return text.substring(0, end);
  }
}
