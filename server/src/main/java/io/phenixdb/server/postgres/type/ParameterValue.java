package io.phenixdb.server.postgres.type;

import io.phenixdb.executor.value.HeapLimits;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.server.postgres.message.ClientMessage;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Values that clients send, as Java values that a statement takes. Stateless.
 *
 * <p>A value that is shorter or longer than its type has it raises 22P03.
 */
public final class ParameterValue {
  private static final int MAX_ARRAY_DIMENSIONS = 6;
  private static final int MICROS_PER_MILLI = 1000;

  private ParameterValue() {}

  /**
   * A value in its text form.
   *
   * @param type of the parameter
   */
  public static Object ofText(ClientMessage value, DataType type) {
    String text = value.text(value.remaining());
    if (type.kind() != TypeKind.VECTOR || !text.startsWith("{")) {
      return text;
    }
    // A sparse vector ends with its dimension; an array does not.
    return text.endsWith("}")
        ? "[" + text.substring(1, text.length() - 1) + "]"
        : SparseVector.ofText(text);
  }

  /** A value in the binary form of one of our types. That of an enumeration is its label. */
  public static @Nullable Object ofBinary(ClientMessage value, DataType type) {
    DataType element = type;
    while (element.component() instanceof DataType inner) {
      element = inner;
    }
    if (element.definedId() == 0) {
      return ofBinary(value, WireType.oid(type));
    }
    if (type.component() != null) {
      return array(value, element);
    }
    return type.enumeration() != null
        ? value.text(value.remaining())
        : ExtendedForms.read(value, type);
  }

  /**
   * A value in its binary form.
   *
   * @param oid of the type that the client has declared or was told
   * @throws DatabaseException 0A000 for a type whose binary form is not known here
   */
  public static @Nullable Object ofBinary(ClientMessage value, int oid) {
    boolean array = WireType.elementOf(oid) != null || PostgresType.elementOf(oid) != null;
    try {
      Object read = array ? array(value, null) : scalar(value, oid);
      if (value.remaining() == 0) {
        return read;
      }
    } catch (DatabaseException e) {
      if (e.state() != SqlState.PROTOCOL_VIOLATION) {
        throw e;
      }
    }
    throw new DatabaseException(
        SqlState.INVALID_BINARY_REPRESENTATION,
        "a binary parameter has another length than its type, OID " + oid + ", asks for");
  }

  private static Object scalar(ClientMessage value, int oid) {
    WireType type = WireType.of(oid);
    PostgresType other = type == null ? PostgresType.of(oid) : null;
    if (other != null && other.columnType().extension() != null) {
      return ExtendedForms.read(value, other.columnType());
    }
    if (type == null) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the binary form of the type with OID " + oid + " is not known; send text");
    }
    return switch (type) {
      case BOOL -> value.int8() != 0;
      case BYTEA -> value.bytes(value.remaining());
      case CHAR, NAME, TEXT, UNKNOWN, BPCHAR, VARCHAR, JSON -> value.text(value.remaining());
      case JSONB -> jsonb(value);
      case INT2 -> (short) value.int16();
      case INT4 -> value.int32();
      case INT8 -> value.int64();
      case OID -> value.int32() & 0xffffffffL;
      case FLOAT4 -> value.float32();
      case FLOAT8 -> value.float64();
      case NUMERIC -> ExtendedForms.read(value, DataType.NUMERIC);
      case DATE -> date(value.int32());
      case TIME -> time(value.int64());
      case TIMESTAMP -> moment(value.int64()).toLocalDateTime();
      case TIMESTAMPTZ -> moment(value.int64());
      case INTERVAL -> interval(value);
      case UUID -> new UUID(value.int64(), value.int64());
      case BIT, VARBIT -> bits(value);
      case VECTOR -> vector(value, false);
      case HALFVEC -> vector(value, true);
      case SPARSEVEC -> SparseVector.ofBinary(value);
    };
  }

  private static String jsonb(ClientMessage value) {
    int version = value.int8();
    if (version != 1) {
      throw new DatabaseException(
          SqlState.INVALID_BINARY_REPRESENTATION, "there is no version " + version + " of jsonb");
    }
    return value.text(value.remaining());
  }

  private static LocalDate date(int days) {
    return switch (days) {
      case Integer.MAX_VALUE -> LocalDate.MAX;
      case Integer.MIN_VALUE -> LocalDate.MIN;
      default -> LocalDate.ofEpochDay(days + BinaryForms.EPOCH_DAYS);
    };
  }

  private static Object time(long micros) {
    if (micros == DateTimes.MICROS_PER_DAY) {
      return "24:00:00"; // LocalTime ends before it
    }
    if (micros < 0 || micros > DateTimes.MICROS_PER_DAY) {
      throw new DatabaseException(
          SqlState.DATETIME_FIELD_OVERFLOW, micros + " microseconds are no time of a day");
    }
    return LocalTime.ofNanoOfDay(micros * MICROS_PER_MILLI);
  }

  private static OffsetDateTime moment(long micros) {
    if (micros == Long.MAX_VALUE || micros == Long.MIN_VALUE) {
      return micros > 0 ? OffsetDateTime.MAX : OffsetDateTime.MIN;
    }
    return Instant.EPOCH
        .plus(micros, ChronoUnit.MICROS)
        .plus(BinaryForms.EPOCH_DAYS, ChronoUnit.DAYS)
        .atOffset(ZoneOffset.UTC);
  }

  private static Object interval(ClientMessage value) {
    long micros = value.int64();
    int days = value.int32();
    int months = value.int32();
    if (months != 0 && (micros != 0 || days != 0)) {
      return String.format(
          Locale.ROOT, "%+d months %+d days %+d microseconds", months, days, micros);
    }
    return months != 0
        ? Period.ofMonths(months)
        : Duration.ofDays(days).plus(micros, ChronoUnit.MICROS);
  }

  private static float[] vector(ClientMessage value, boolean half) {
    float[] components = new float[boundedCount(value.count(), value, half ? 2 : 4)];
    value.int16();
    for (int i = 0; i < components.length; i++) {
      components[i] = half ? Float.float16ToFloat((short) value.int16()) : value.float32();
    }
    return components;
  }

  private static float[] bits(ClientMessage value) {
    int count = value.int32();
    byte[] packed = value.bytes(value.remaining());
    if (count < 0 || count > packed.length * (long) Byte.SIZE) {
      throw tooShort(count);
    }
    float[] bits = new float[count];
    for (int i = 0; i < count; i++) {
      bits[i] = packed[i / Byte.SIZE] >> 7 - i % Byte.SIZE & 1;
    }
    return bits;
  }

  /** A count of things that follow, so that a message cannot make the server reserve more. */
  static int boundedCount(int count, ClientMessage value, int bytesEach) {
    if (count < 0 || (long) count * bytesEach > value.remaining()) {
      throw tooShort(count);
    }
    return count;
  }

  private static DatabaseException tooShort(int count) {
    return new DatabaseException(
        SqlState.INVALID_BINARY_REPRESENTATION,
        "a binary value announces " + count + " elements and has fewer");
  }

  /** An array whose elements are of a type that users have defined, or else of the one it names. */
  private static @Nullable Object[] array(ClientMessage value, @Nullable DataType defined) {
    int dimensions = value.int32();
    value.int32();
    int named = value.int32();
    Function<ClientMessage, @Nullable Object> element =
        part -> defined == null ? ofBinary(part, named) : ofBinary(part, defined);
    if (dimensions == 0) {
      return new Object[0];
    }
    if (dimensions < 0 || dimensions > MAX_ARRAY_DIMENSIONS) {
      throw new DatabaseException(
          SqlState.INVALID_BINARY_REPRESENTATION,
          "an array cannot have " + dimensions + " dimensions");
    }
    int[] lengths = new int[dimensions];
    long count = 1;
    for (int i = 0; i < dimensions; i++) {
      lengths[i] = value.int32();
      count *= Math.max(1, lengths[i]);
      HeapLimits.requireFew(count, "elements in the array");
      value.int32();
    }
    return elements(value, element, lengths, 0);
  }

  private static @Nullable Object[] elements(
      ClientMessage value,
      Function<ClientMessage, @Nullable Object> element,
      int[] lengths,
      int dimension) {
    @Nullable Object[] elements =
        new @Nullable Object[boundedCount(lengths[dimension], value, Integer.BYTES)];
    for (int i = 0; i < elements.length; i++) {
      if (dimension + 1 < lengths.length) {
        elements[i] = elements(value, element, lengths, dimension + 1);
      } else {
        int length = value.int32();
        elements[i] = length < 0 ? null : element.apply(value.part(length));
      }
    }
    return elements;
  }
}
