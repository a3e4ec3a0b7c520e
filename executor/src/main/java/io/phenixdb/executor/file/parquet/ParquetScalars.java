package io.phenixdb.executor.file.parquet;

import dev.hardwood.metadata.LogicalType;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.parquet.FieldShape.Scalar;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Infinity;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.UUID;

/**
 * The SQL type and the conversion of each logical type of Parquet. The conversions start from the
 * stored numbers and bytes, because the library's Java classes lack unsigned numbers, infinity and
 * 24:00. Source: LogicalTypes.md of the format. Stateless.
 */
final class ParquetScalars {
  private static final int UNSIGNED_LONG_DIGITS = 20;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  /** Converts a stored value to one that {@code ValueConversion} and {@link ParquetValues} take. */
  @FunctionalInterface
  interface Decoder {
    Object decode(Object stored);
  }

  private ParquetScalars() {}

  /**
   * An annotation that only labels its bytes, such as BSON or GEOMETRY, leaves them as they are.
   */
  static Scalar of(SchemaNode.PrimitiveNode node) {
    return switch (node.logicalType()) {
      case null -> physical(node);
      case LogicalType.IntType whole -> whole(whole.bitWidth(), whole.isSigned());
      case LogicalType.DecimalType decimal ->
          new Scalar(
              decimal.precision() <= DataType.MAX_DECIMAL_PRECISION
                  ? DataType.decimal(decimal.precision(), decimal.scale())
                  : DataType.VARCHAR,
              stored ->
                  stored instanceof byte[] bytes
                      ? new BigDecimal(new BigInteger(bytes), decimal.scale())
                      : BigDecimal.valueOf(((Number) stored).longValue(), decimal.scale()));
      case LogicalType.DateType _ -> new Scalar(DataType.DATE, stored -> date((Integer) stored));
      case LogicalType.TimeType time ->
          new Scalar(DataType.TIME, stored -> time(((Number) stored).longValue(), time.unit()));
      case LogicalType.TimestampType moment ->
          new Scalar(
              moment.isAdjustedToUTC() ? DataType.TIMESTAMP_TZ : DataType.TIMESTAMP,
              stored -> timestamp(instant(stored, moment.unit()), moment.isAdjustedToUTC()));
      case LogicalType.StringType _, LogicalType.EnumType _ ->
          new Scalar(DataType.VARCHAR, ParquetScalars::text);
      case LogicalType.JsonType _ -> new Scalar(DataType.JSON, ParquetScalars::text);
      case LogicalType.UuidType _ -> new Scalar(DataType.UUID, ParquetScalars::uuid);
      case LogicalType.Float16Type _ ->
          new Scalar(
              DataType.REAL, stored -> Float.float16ToFloat(littleEndian(stored).getShort()));
      case LogicalType.IntervalType _ -> new Scalar(DataType.VARCHAR, ParquetScalars::interval);
      default -> physical(node);
    };
  }

  private static Scalar physical(SchemaNode.PrimitiveNode node) {
    Decoder unchanged = stored -> stored;
    return switch (node.type()) {
      case BOOLEAN -> new Scalar(DataType.BOOLEAN, unchanged);
      case INT32 -> new Scalar(DataType.INTEGER, unchanged);
      case INT64 -> new Scalar(DataType.BIGINT, unchanged);
      case INT96 -> new Scalar(DataType.TIMESTAMP_TZ, ParquetScalars::int96);
      case FLOAT -> new Scalar(DataType.REAL, unchanged);
      case DOUBLE -> new Scalar(DataType.DOUBLE, unchanged);
      case BYTE_ARRAY, FIXED_LEN_BYTE_ARRAY -> new Scalar(DataType.VARBINARY, unchanged);
    };
  }

  private static Scalar whole(int bits, boolean signed) {
    DataType type =
        switch (signed ? bits : 2 * bits) {
          case 8 -> DataType.TINYINT;
          case 16 -> DataType.SMALLINT;
          case 32 -> DataType.INTEGER;
          case 64 -> DataType.BIGINT;
          default -> DataType.decimal(UNSIGNED_LONG_DIGITS, 0);
        };
    return new Scalar(type, signed ? stored -> stored : ParquetScalars::unsigned);
  }

  private static Object unsigned(Object stored) {
    return switch (stored) {
      case Integer small -> Integer.toUnsignedLong(small);
      case Long large when large < 0 -> new BigDecimal(Long.toUnsignedString(large));
      default -> stored;
    };
  }

  private static String text(Object stored) {
    byte[] bytes = (byte[]) stored;
    String text = new String(bytes, StandardCharsets.UTF_8);
    try {
      return text.indexOf('\uFFFD') < 0
          ? text
          : StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT, "a string is not valid UTF-8: " + text, e);
    }
  }

  private static UUID uuid(Object stored) {
    ByteBuffer bytes = ByteBuffer.wrap((byte[]) stored);
    return new UUID(bytes.getLong(), bytes.getLong());
  }

  /** Parquet has no infinity. Writers use a number at the end of the range, as we do. */
  private static Object date(int days) {
    return Math.abs(days) == Infinity.DATE ? Infinity.text(days) : LocalDate.ofEpochDay(days);
  }

  private static Object time(long count, LogicalType.TimeUnit unit) {
    long nanos = Math.multiplyExact(count, NANOS_PER_SECOND / perSecond(unit));
    return nanos == DateTimes.MICROS_PER_DAY * 1000 ? "24:00:00" : LocalTime.ofNanoOfDay(nanos);
  }

  private static long perSecond(LogicalType.TimeUnit unit) {
    return switch (unit) {
      case MILLIS -> 1000;
      case MICROS -> DateTimes.MICROS_PER_SECOND;
      case NANOS -> NANOS_PER_SECOND;
    };
  }

  /** Reads a count of units since the epoch, which has 64 or 96 bits. */
  private static Instant instant(Object stored, LogicalType.TimeUnit unit) {
    long units = perSecond(unit);
    if (stored instanceof Long count) {
      return Instant.ofEpochSecond(count / units, count % units * (NANOS_PER_SECOND / units));
    }
    ByteBuffer bytes = littleEndian(stored);
    BigInteger[] parts =
        new BigInteger(
                ByteBuffer.allocate(12).putInt(bytes.getInt(8)).putLong(bytes.getLong(0)).array())
            .divideAndRemainder(BigInteger.valueOf(units));
    return Instant.ofEpochSecond(
        parts[0].longValueExact(), parts[1].longValue() * (NANOS_PER_SECOND / units));
  }

  private static Object timestamp(Instant instant, boolean utc) {
    if (Math.abs(instant.getEpochSecond()) >= Infinity.TIMESTAMP / DateTimes.MICROS_PER_SECOND) {
      return Infinity.text(instant.getEpochSecond());
    }
    return utc ? instant : LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
  }

  /**
   * Spark's sum overflows for the last years of its range, so it overflows here in the same way.
   */
  private static Instant int96(Object stored) {
    ByteBuffer bytes = littleEndian(stored);
    long nanos = bytes.getLong();
    long micros =
        (bytes.getInt() - StoredNumbers.JULIAN_DAY_OF_EPOCH) * DateTimes.MICROS_PER_DAY
            + nanos / 1000;
    return Instant.EPOCH.plus(micros, ChronoUnit.MICROS).plusNanos(nanos % 1000);
  }

  private static String interval(Object stored) {
    ByteBuffer bytes = littleEndian(stored);
    Duration time = Duration.ofMillis(Integer.toUnsignedLong(bytes.getInt(8)));
    return String.format(
        Locale.ROOT,
        "%d months %d days %02d:%02d:%02d.%03d",
        Integer.toUnsignedLong(bytes.getInt(0)),
        Integer.toUnsignedLong(bytes.getInt(4)),
        time.toHours(),
        time.toMinutesPart(),
        time.toSecondsPart(),
        time.toMillisPart());
  }

  private static ByteBuffer littleEndian(Object stored) {
    return ByteBuffer.wrap((byte[]) stored).order(ByteOrder.LITTLE_ENDIAN);
  }
}
