package io.phenixdb.storage.transaction;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.column.type.Interval;
import io.phenixdb.storage.column.type.Numerics;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the values of a key as users write them, for messages. Stateless. */
final class KeyText {
  private static final int MAX_CHARACTERS = 80;
  private static final DateTimeFormatter TIMESTAMP =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE)
          .appendLiteral(' ')
          .append(DateTimeFormatter.ISO_LOCAL_TIME)
          .toFormatter(Locale.ROOT);

  private KeyText() {}

  /** The values of a row in parentheses. */
  static String of(ColumnVector[] columns, int row) {
    StringJoiner values = new StringJoiner(", ", "(", ")");
    for (ColumnVector column : columns) {
      String text = of(column, row);
      values.add(
          text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + "...");
    }
    return values.toString();
  }

  private static String of(ColumnVector column, int row) {
    if (column.isNull(row)) {
      return "NULL";
    }
    return switch (column) {
      case LongColumn longs -> of(column.type(), longs.get(row));
      case DoubleColumn doubles ->
          column.type().kind() == TypeKind.REAL
              ? Float.toString((float) doubles.get(row))
              : Double.toString(doubles.get(row));
      case BytesColumn bytes -> of(bytes, row);
      case ArrayColumn arrays -> of(arrays, row);
      case VectorColumn _ -> column.type().toString();
    };
  }

  private static String of(ArrayColumn column, int row) {
    return IntStream.range(column.offsets()[row], column.offsets()[row + 1])
        .limit(MAX_CHARACTERS)
        .mapToObj(element -> of(column.elements(), element))
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String of(DataType type, long value) {
    if (Infinity.is(type.kind(), value)) {
      return Infinity.text(value);
    }
    try {
      return switch (type.kind()) {
        case BOOLEAN -> Boolean.toString(value != 0);
        case DECIMAL -> BigDecimal.valueOf(value, type.scale()).toPlainString();
        case DATE -> LocalDate.ofEpochDay(value).toString();
        case TIME -> DateTimeFormatter.ISO_LOCAL_TIME.format(timestamp(value));
        case TIMESTAMP -> TIMESTAMP.format(timestamp(value));
        case TIMESTAMP_TZ -> TIMESTAMP.format(timestamp(value)) + "+00";
        case INTERVAL_MONTH -> value + " months";
        case INTERVAL_MICROS ->
            BigDecimal.valueOf(value, 6).stripTrailingZeros().toPlainString() + " seconds";
        case ENUM -> Objects.requireNonNull(type.enumeration()).text(value);
        default -> Long.toString(value);
      };
    } catch (DateTimeException | DatabaseException unknown) {
      // Out of range, or a label that is newer than the rows: the violation is reported anyway.
      return Long.toString(value);
    }
  }

  private static LocalDateTime timestamp(long micros) {
    return LocalDate.EPOCH.atStartOfDay().plus(micros, ChronoUnit.MICROS);
  }

  private static String of(BytesColumn column, int row) {
    int start = column.start(row);
    int length = column.length(row);
    ByteBuffer bytes = ByteBuffer.wrap(column.bytes(), start, length);
    return switch (column.type().kind()) {
      case DECIMAL ->
          new BigDecimal(new BigInteger(column.bytes(), start, length), column.type().scale())
              .toPlainString();
      case UUID -> new java.util.UUID(bytes.getLong(), bytes.getLong()).toString();
      case VARBINARY ->
          "\\x"
              + HexFormat.of()
                  .formatHex(column.bytes(), start, start + Math.min(length, MAX_CHARACTERS));
      case EXTENDED -> extended(column.type(), column.get(row));
      default -> column.string(row);
    };
  }

  /** Only the executor knows the text of most extended types. */
  private static String extended(DataType type, byte[] value) {
    if (type.is(ExtendedKind.CITEXT)) {
      byte[] spelling = ExtendedValues.tail(value);
      return new String(
          spelling.length > 0 ? spelling : ExtendedValues.key(value), StandardCharsets.UTF_8);
    }
    if (type.is(ExtendedKind.INTERVAL)) {
      Interval interval = Interval.decode(value);
      return interval.months()
          + " months "
          + interval.days()
          + " days "
          + of(DataType.INTERVAL_MICROS, interval.micros());
    }
    return type.isNumeric() ? Numerics.text(Numerics.decode(value)) : "a value of " + type;
  }
}
