package io.phenixdb.jdbc;

import io.phenixdb.jdbc.error.SqlErrors;
import io.phenixdb.jdbc.value.ColumnType;
import io.phenixdb.jdbc.value.MemoryArray;
import io.phenixdb.jdbc.value.PostgresObjects;
import io.phenixdb.jdbc.value.SqlTimes;
import io.phenixdb.jdbc.value.TypedText;
import io.phenixdb.jdbc.value.ValueKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.Temporal;
import java.util.Calendar;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a prepared statement: what users bind becomes one of the classes that the
 * engine takes (see {@code io.phenixdb.jdbc.wire.ParameterCodec}). Confined to a thread.
 */
final class ParameterValues {
  private static final Object UNBOUND = new Object();

  private static final ColumnType ANY_ARRAY =
      new ColumnType(ValueKind.ARRAY, -1, 0, ColumnType.of(ValueKind.VARCHAR));

  private List<ColumnType> types;
  private final @Nullable Object[] values;

  /**
   * While the types are assumed, what was given where the type has decided the value; else null.
   */
  private @Nullable Map<Integer, Given> given;

  private record Given(Object value, @Nullable Calendar calendar) {}

  ParameterValues(List<ColumnType> types, boolean assumed) {
    this.given = assumed ? new HashMap<>() : null;
    this.types = types;
    this.values = new @Nullable Object[types.size()];
    clear();
  }

  int size() {
    return values.length;
  }

  void clear() {
    java.util.Arrays.fill(values, UNBOUND);
    if (given != null) {
      given.clear();
    }
  }

  boolean hasAssumedTypes() {
    return given != null;
  }

  /** Whether the type decides what a value becomes, and no copy is kept to convert it again. */
  static boolean needsTrueType(@Nullable Object value) {
    return !(isPlain(value)
        || value instanceof java.util.Date
        || value instanceof float[]
        || value instanceof byte[]
        || value instanceof Temporal);
  }

  /** Replaces the assumed types, and converts the values again that depend on them. */
  void setTypes(List<ColumnType> described) throws SQLException {
    Map<Integer, Given> again = Objects.requireNonNull(given);
    given = null;
    types = described;
    for (Map.Entry<Integer, Given> each : again.entrySet()) {
      setObject(each.getKey(), each.getValue().value(), each.getValue().calendar());
    }
  }

  private void keep(int index, @Nullable Object value, @Nullable Calendar calendar) {
    Object copy =
        value instanceof java.util.Date date
            ? date.clone()
            : value instanceof float[] vector
                ? vector.clone()
                : value instanceof OffsetTime ? value : null;
    if (given != null && copy != null) {
      given.put(index, new Given(copy, calendar == null ? null : (Calendar) calendar.clone()));
    }
  }

  /** The values as they are now; a copy. */
  List<@Nullable Object> snapshot() throws SQLException {
    return java.util.Arrays.asList(bound().clone());
  }

  /** The values that are set, by their indexes from 1. */
  Map<Integer, @Nullable Object> byIndex() {
    Map<Integer, @Nullable Object> set = new HashMap<>();
    for (int i = 0; i < values.length; i++) {
      if (values[i] != UNBOUND) {
        set.put(i + 1, values[i]);
      }
    }
    return set;
  }

  /** The values themselves, not to be kept or changed. */
  @Nullable Object[] bound() throws SQLException {
    for (int i = 0; i < values.length; i++) {
      if (values[i] == UNBOUND) {
        throw SqlErrors.of(
            SqlErrors.UNBOUND_PARAMETER, "parameter " + (i + 1) + " has no value; set it first");
      }
    }
    return values;
  }

  /** Binds a value that is in an engine's class already. */
  void set(int index, @Nullable Object value) throws SQLException {
    if (index < 1 || index > values.length) {
      throw SqlErrors.of(
          SqlErrors.INVALID_INDEX,
          "parameter " + index + " of a statement that has " + values.length);
    }
    values[index - 1] = value;
    if (given != null) {
      given.remove(index);
    }
  }

  /** Whether a parameter has the type of an OID. */
  boolean takesOid(int index) {
    return index >= 1 && index <= values.length && types.get(index - 1).kind() == ValueKind.BIGINT;
  }

  /** The bytes of a Blob, or the text of a Clob. */
  static Object content(Object lob) throws SQLException {
    // Those of Hibernate read a stream, whose length they may not know.
    return Objects.requireNonNull(
        lob instanceof Blob blob
            ? bytes(blob.getBinaryStream(), -1)
            : text(((Clob) lob).getCharacterStream(), -1));
  }

  /** Binds whatever a user gave. */
  void setObject(int index, @Nullable Object value, @Nullable Calendar calendar)
      throws SQLException {
    ColumnType type =
        index >= 1 && index <= values.length ? types.get(index - 1) : ColumnType.of(ValueKind.NULL);
    try {
      set(
          index,
          isPlain(value) ? value : normalize(PostgresObjects.parameter(value), type, calendar));
      if (given != null) {
        keep(index, value, calendar);
      }
    } catch (DateTimeException e) {
      throw SqlErrors.of(
          "22008",
          "parameter " + index + " is not a date of the Gregorian calendar: " + e.getMessage(),
          e);
    }
  }

  /** Whether the engine takes a value as it is, and it has no fraction of a second to round. */
  private static boolean isPlain(@Nullable Object value) {
    return value == null
        || value instanceof String
        || value instanceof Long
        || value instanceof Integer
        || value instanceof Double
        || value instanceof Boolean
        || value instanceof BigDecimal
        || value instanceof Float
        || value instanceof Short
        || value instanceof Byte
        || value instanceof UUID
        || value instanceof LocalDate;
  }

  private static @Nullable Object normalize(
      @Nullable Object value, ColumnType type, @Nullable Calendar calendar) throws SQLException {
    if (value == null
        || isPlain(value)
        || value instanceof LocalTime
        || value instanceof LocalDateTime
        || value instanceof OffsetDateTime
        || value instanceof Period
        || value instanceof Duration
        || value instanceof TypedText) {
      return value;
    }
    if (value instanceof java.util.Date date) {
      return type.typeName().equals("timetz")
          ? DateTimeFormatter.ISO_OFFSET_TIME.format(
              SqlTimes.toLocalDateTime(date, calendar)
                  .atOffset(SqlTimes.offset(date.getTime(), calendar)))
          : normalizeDate(date, type.kind(), calendar);
    }
    if (value instanceof byte[] bytes) {
      return bytes.clone();
    }
    if (value instanceof BigInteger integer) {
      return new BigDecimal(integer);
    }
    if (value instanceof ZonedDateTime dateTime) {
      return dateTime.toOffsetDateTime();
    }
    if (value instanceof Instant instant) {
      return instant.atOffset(ZoneOffset.UTC);
    }
    if (value instanceof OffsetTime time) {
      return type.kind() == ValueKind.TIME
          ? time.toLocalTime()
          : new TypedText("timetz", DateTimeFormatter.ISO_OFFSET_TIME.format(time));
    }
    if (value instanceof Calendar moment) {
      return SqlTimes.toLocalDateTime(moment.getTime(), moment)
          .atOffset(SqlTimes.offset(moment.getTimeInMillis(), moment));
    }
    if (value instanceof Character || value instanceof Enum<?> || value instanceof java.net.URL) {
      return value.toString();
    }
    return normalizeLarge(value, type, calendar);
  }

  private static Object normalizeDate(
      java.util.Date value, ValueKind kind, @Nullable Calendar calendar) {
    if (value instanceof Date date) {
      LocalDate day = SqlTimes.toLocalDate(date, calendar);
      return kind == ValueKind.TIMESTAMP_TZ
          ? SqlTimes.toOffsetDateTime(SqlTimes.toTimestamp(day.atStartOfDay(), calendar), calendar)
          : day;
    }
    if (value instanceof Time time) {
      return SqlTimes.toLocalTime(time, calendar);
    }
    Timestamp timestamp = value instanceof Timestamp given ? given : new Timestamp(value.getTime());
    if (kind == ValueKind.TIMESTAMP_TZ) {
      return SqlTimes.toOffsetDateTime(timestamp, calendar);
    }
    LocalDateTime local = SqlTimes.toLocalDateTime(timestamp, calendar);
    // Where the type is not known yet, text with an offset is right with and without a time zone.
    return kind == ValueKind.NULL && local.getYear() > 0 && local.getYear() <= 9999
        ? DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
            local.atOffset(SqlTimes.offset(timestamp.getTime(), calendar)))
        : local;
  }

  private static @Nullable Object normalizeLarge(
      Object value, ColumnType type, @Nullable Calendar calendar) throws SQLException {
    ValueKind kind = type.kind();
    if (value instanceof float[] vector) {
      return kind == ValueKind.ARRAY ? elements(vector, type, calendar) : vector.clone();
    }
    if (value instanceof double[] vector) {
      return kind == ValueKind.ARRAY || kind == ValueKind.NULL
          ? elements(vector, type, calendar)
          : floats(vector);
    }
    TypedText whole =
        value instanceof MemoryArray array && takesArrays(type) ? array.asText() : null;
    if (whole != null) {
      return whole;
    }
    if (value instanceof Array array) {
      return normalizeLarge(array.getArray(), type, calendar);
    }
    if (value instanceof Collection<?> collection) {
      return elements(collection.toArray(), type, calendar);
    }
    if (value.getClass().isArray()) {
      return elements(value, type, calendar);
    }
    if (value instanceof Blob blob) {
      return blob.getBytes(1, Math.toIntExact(blob.length()));
    }
    if (value instanceof Clob clob) {
      return clob.getSubString(1, Math.toIntExact(clob.length()));
    }
    if (value instanceof SQLXML xml) {
      String text = xml.getString();
      return text == null ? null : new TypedText("xml", text);
    }
    if (value instanceof AtomicInteger || value instanceof AtomicLong) {
      return ((Number) value).longValue();
    }
    if (value instanceof InputStream stream) {
      return bytes(stream, -1);
    }
    if (value instanceof Reader reader) {
      return text(reader, -1);
    }
    throw SqlErrors.unsupported("a parameter of class " + value.getClass().getName());
  }

  /** Whether a parameter is an array, or has a type that was only guessed. */
  private static boolean takesArrays(ColumnType type) {
    return type.kind() == ValueKind.ARRAY || type.typeName().equals("text");
  }

  private static @Nullable Object[] elements(
      Object array, ColumnType type, @Nullable Calendar calendar) throws SQLException {
    ColumnType arrayType = type.kind() == ValueKind.ARRAY ? type : ANY_ARRAY;
    @Nullable Object[] elements = new @Nullable Object[java.lang.reflect.Array.getLength(array)];
    for (int i = 0; i < elements.length; i++) {
      Object element = java.lang.reflect.Array.get(array, i);
      Object value =
          normalize(
              isPlain(element) ? element : PostgresObjects.parameter(element),
              element instanceof java.util.Date ? elementType(arrayType) : arrayType,
              calendar);
      elements[i] = value instanceof TypedText typed ? typed.text() : value;
    }
    return elements;
  }

  private static ColumnType elementType(ColumnType type) {
    return type.kind() == ValueKind.ARRAY ? elementType(type.elementType()) : type;
  }

  private static float[] floats(double[] vector) throws SQLException {
    float[] floats = new float[vector.length];
    for (int i = 0; i < vector.length; i++) {
      floats[i] = (float) vector[i];
      if (Float.isInfinite(floats[i]) && !Double.isInfinite(vector[i])) {
        throw SqlErrors.of(
            "22003", "component " + (i + 1) + " of the vector, " + vector[i] + ", exceeds float32");
      }
    }
    return floats;
  }

  /** All bytes of a stream, or the first {@code length} when that is not negative. */
  static byte @Nullable [] bytes(@Nullable InputStream stream, long length) throws SQLException {
    if (stream == null) {
      return null;
    }
    try {
      byte[] bytes =
          length < 0
              ? stream.readAllBytes()
              : stream.readNBytes((int) Math.min(Integer.MAX_VALUE, length));
      checkLength(bytes.length, length);
      return bytes;
    } catch (IOException e) {
      throw SqlErrors.of("58030", "the parameter's stream broke: " + e.getMessage(), e);
    }
  }

  /** All characters of a reader, or the first {@code length} when that is not negative. */
  static @Nullable String text(@Nullable Reader reader, long length) throws SQLException {
    if (reader == null) {
      return null;
    }
    try {
      StringWriter writer = new StringWriter();
      char[] chunk = new char[8192];
      long left = length < 0 ? Long.MAX_VALUE : length;
      while (left > 0) {
        int count = reader.read(chunk, 0, (int) Math.min(chunk.length, left));
        if (count < 0) {
          break;
        }
        writer.write(chunk, 0, count);
        left -= count;
      }
      String text = writer.toString();
      checkLength(text.length(), length);
      return text;
    } catch (IOException e) {
      throw SqlErrors.of("58030", "the parameter's stream broke: " + e.getMessage(), e);
    }
  }

  /** ASCII text from a stream. */
  static @Nullable String ascii(@Nullable InputStream stream, long length) throws SQLException {
    byte[] bytes = bytes(stream, length);
    return bytes == null ? null : new String(bytes, StandardCharsets.US_ASCII);
  }

  private static void checkLength(long actual, long promised) throws SQLException {
    if (promised >= 0 && actual != promised) {
      throw SqlErrors.of(
          "22000", "the parameter's stream ended after " + actual + " of " + promised);
    }
  }
}
