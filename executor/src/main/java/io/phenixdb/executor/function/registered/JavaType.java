package io.phenixdb.executor.function.registered;

import io.phenixdb.executor.udf.JavaFunction;
import io.phenixdb.executor.udf.SqlType;
import io.phenixdb.executor.value.Integers;
import io.phenixdb.executor.value.codec.CastText;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.executor.value.codec.HstoreCodec;
import io.phenixdb.executor.value.codec.NumericCodec;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.TypeCodec;
import io.phenixdb.executor.value.codec.VectorCodec;
import io.phenixdb.executor.value.ltree.LabelPath;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Converts the values of one {@link SqlType} between columns and Java objects. Immutable.
 *
 * @param element that of an array; else null
 */
record JavaType(SqlType<?> declared, DataType type, @Nullable JavaType element) {
  private static final Map<SqlType<?>, DataType> TYPES =
      Map.ofEntries(
          Map.entry(SqlType.BOOLEAN, DataType.BOOLEAN),
          Map.entry(SqlType.SMALLINT, DataType.SMALLINT),
          Map.entry(SqlType.INTEGER, DataType.INTEGER),
          Map.entry(SqlType.BIGINT, DataType.BIGINT),
          Map.entry(SqlType.REAL, DataType.REAL),
          Map.entry(SqlType.DOUBLE, DataType.DOUBLE),
          Map.entry(SqlType.NUMERIC, DataType.NUMERIC),
          Map.entry(SqlType.VARCHAR, DataType.VARCHAR),
          Map.entry(SqlType.VARBINARY, DataType.VARBINARY),
          Map.entry(SqlType.DATE, DataType.DATE),
          Map.entry(SqlType.TIME, DataType.TIME),
          Map.entry(SqlType.TIMESTAMP, DataType.TIMESTAMP),
          Map.entry(SqlType.TIMESTAMPTZ, DataType.TIMESTAMP_TZ),
          Map.entry(SqlType.UUID, DataType.UUID),
          Map.entry(SqlType.JSON, DataType.JSON),
          Map.entry(SqlType.JSONB, DataType.JSONB),
          Map.entry(SqlType.VECTOR, DataType.OPEN_VECTOR),
          Map.entry(SqlType.HSTORE, DataType.HSTORE),
          Map.entry(SqlType.LTREE, DataType.LTREE));

  /** The conversions of a type; 42704 for an unknown name. */
  static JavaType of(SqlType<?> declared) {
    if (declared.element() instanceof SqlType<?> inner) {
      JavaType element = of(inner);
      return new JavaType(declared, DataType.array(element.type()), element);
    }
    DataType type = TYPES.get(declared);
    return new JavaType(declared, type == null ? extended(declared.name()) : type, null);
  }

  private static DataType extended(String name) {
    return Arrays.stream(ExtendedKind.values())
        .filter(kind -> kind != ExtendedKind.ROW && kind.typeName().equals(name))
        .map(DataType::of)
        .findFirst()
        .orElseThrow(() ->
            new DatabaseException(
                SqlState.UNDEFINED_OBJECT,
                "a Java function cannot pass values of a type \"" + name + "\" as text"));
  }

  /** The value of a row that is not NULL. */
  Object read(ColumnVector column, int row) {
    return switch (column) {
      case LongColumn longs -> ofLong(longs.get(row));
      case DoubleColumn doubles when type.kind() == TypeKind.REAL -> (float) doubles.get(row);
      case DoubleColumn doubles -> doubles.get(row);
      case BytesColumn bytes -> ofBytes(bytes, row);
      case VectorColumn vectors -> vectors.get(row);
      case ArrayColumn arrays -> {
        List<@Nullable Object> values = new ArrayList<>();
        ColumnVector elements = arrays.elements();
        for (int i = arrays.offsets()[row]; i < arrays.offsets()[row + 1]; i++) {
          values.add(elements.isNull(i) ? null : Objects.requireNonNull(element).read(elements, i));
        }
        yield values;
      }
    };
  }

  private Object ofLong(long value) {
    return switch (type.kind()) {
      case BOOLEAN -> value != 0;
      case SMALLINT -> (short) value;
      case INTEGER -> (int) value;
      case DATE -> DateTimes.javaDate(value);
      case TIME -> DateTimes.javaTime(value);
      case TIMESTAMP -> DateTimes.javaTimestamp(value);
      case TIMESTAMP_TZ -> DateTimes.javaMoment(value);
      default -> value;
    };
  }

  private Object ofBytes(BytesColumn column, int row) {
    return switch (type.kind()) {
      case VARCHAR, JSON ->
          column.type().kind() == TypeKind.CHAR
              ? CastText.withoutBlanks(column.string(row))
              : column.string(row);
      case UUID -> {
        ByteBuffer bytes = ByteBuffer.wrap(column.get(row));
        yield new UUID(bytes.getLong(), bytes.getLong());
      }
      case EXTENDED -> ofExtended(column, row);
      default -> column.get(row);
    };
  }

  private Object ofExtended(BytesColumn column, int row) {
    if (declared.equals(SqlType.HSTORE)) {
      return HstoreCodec.pairs(column.get(row));
    } else if (declared.equals(SqlType.LTREE)) {
      return LabelPath.decode(column.get(row)).labels();
    } else if (declared.equals(SqlType.VECTOR)) {
      return VectorCodec.get(column, row);
    } else if (declared.equals(SqlType.NUMERIC)) {
      Number number = NumericCodec.get(column, row);
      if (number instanceof BigDecimal) {
        return number;
      }
      throw new DatabaseException(
          SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "a BigDecimal cannot hold " + number);
    }
    return TypeCodec.of(type).text(column.get(row), type, TextOutput.postgres(ZoneOffset.UTC));
  }

  /**
   * A result in the layout of the type.
   *
   * @param function names it in errors
   * @throws DatabaseException 42804 for a value of another class, 22xxx for an invalid one
   */
  @Nullable Object toLayout(@Nullable Object value, JavaFunction function) {
    if (value == null) {
      return null;
    }
    // An array of objects holds the literal 1 as an Integer, whatever the column's type is.
    if (isInteger()
        && (value instanceof Long || value instanceof Integer || value instanceof Short)) {
      long number = ((Number) value).longValue();
      Integers.check(number, type);
      return number;
    }
    return switch (checked(value, declared.javaClass(), function)) {
      case String text -> CastText.parse(text, type, ZoneOffset.UTC);
      case Boolean flag -> flag ? 1L : 0L;
      case Float number -> (double) number;
      case BigDecimal number -> NumericCodec.box(number, type);
      case LocalDate date -> DateTimes.days(date);
      case LocalTime time ->
          time.equals(LocalTime.MAX) ? DateTimes.MICROS_PER_DAY : time.toNanoOfDay() / 1000;
      case LocalDateTime timestamp -> DateTimes.micros(timestamp);
      case OffsetDateTime moment -> DateTimes.micros(moment.toInstant());
      case UUID uuid ->
          ByteBuffer.allocate(2 * Long.BYTES)
              .putLong(uuid.getMostSignificantBits())
              .putLong(uuid.getLeastSignificantBits())
              .array();
      case float[] components -> VectorCodec.box(components, type);
      case byte[] bytes -> bytes.clone();
      case Map<?, ?> pairs -> hstore(pairs, function);
      case List<?> values -> ofList(values, function);
      default -> value;
    };
  }

  /** Whether it is SMALLINT, INTEGER or BIGINT. */
  boolean isInteger() {
    return type.kind() == TypeKind.SMALLINT
        || type.kind() == TypeKind.INTEGER
        || type.kind() == TypeKind.BIGINT;
  }

  private Object ofList(List<?> values, JavaFunction function) {
    JavaType inner = element;
    return inner != null
        ? values.stream().map(each -> inner.toLayout(each, function)).toArray()
        : LabelPath.of(values.stream().map(each -> checked(each, String.class, function)).toList())
            .encode();
  }

  private byte[] hstore(Map<?, ?> given, JavaFunction function) {
    Map<String, @Nullable String> pairs = new HashMap<>();
    given.forEach((key, value) ->
        pairs.put(
            checked(key, String.class, function),
            value == null ? null : checked(value, String.class, function)));
    return HstoreCodec.box(pairs);
  }

  private <T> T checked(@Nullable Object value, Class<T> wanted, JavaFunction function) {
    if (value == null || !wanted.isInstance(value)) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "the Java function %s returned %s where the type %s needs a %s"
              .formatted(
                  function,
                  value == null ? "null" : "a " + value.getClass().getTypeName(),
                  declared,
                  wanted.getTypeName()));
    }
    return wanted.cast(value);
  }
}
