package io.phenixdb.executor.connection.forwarding;

import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a statement as bytes. They travel as Java values, so that the leader converts
 * them to the types of its own plan and reports what does not fit. Stateless.
 */
final class ParameterCodec {
  private static final int NULL = 0;
  private static final int BYTES = 1;
  private static final int FLOATS = 2;
  private static final int DOUBLES = 3;
  private static final int ARRAY = 4;

  /** The tag of the first of {@link #TEXT_FORMS}. */
  private static final int FIRST_TEXT = 5;

  /** A class whose {@code toString} loses nothing. */
  private record TextForm(Class<?> type, Function<String, Object> parser) {}

  /** Their order is part of the protocol. */
  private static final List<TextForm> TEXT_FORMS =
      List.of(
          new TextForm(String.class, text -> text),
          new TextForm(Integer.class, Integer::valueOf),
          new TextForm(Long.class, Long::valueOf),
          new TextForm(Boolean.class, Boolean::valueOf),
          new TextForm(Double.class, Double::valueOf),
          new TextForm(Float.class, Float::valueOf),
          new TextForm(Short.class, Short::valueOf),
          new TextForm(Byte.class, Byte::valueOf),
          new TextForm(BigDecimal.class, BigDecimal::new),
          new TextForm(UUID.class, UUID::fromString),
          new TextForm(LocalDate.class, LocalDate::parse),
          new TextForm(LocalTime.class, LocalTime::parse),
          new TextForm(LocalDateTime.class, LocalDateTime::parse),
          new TextForm(OffsetDateTime.class, OffsetDateTime::parse),
          new TextForm(Instant.class, Instant::parse),
          new TextForm(Period.class, Period::parse),
          new TextForm(Duration.class, Duration::parse),
          new TextForm(BigInteger.class, BigInteger::new),
          new TextForm(ZonedDateTime.class, ZonedDateTime::parse),
          new TextForm(Timestamp.class, Timestamp::valueOf));

  private ParameterCodec() {}

  /**
   * Writes the parameters of one execution.
   *
   * @param types of the parameters; a value of another class is converted to its type here
   */
  static void write(
      List<? extends @Nullable Object> values,
      List<DataType> types,
      ValueConversion conversion,
      ByteWriter out) {
    out.putVarLong(values.size());
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i);
      if (!isWritable(value)) {
        // The leader refuses surplus parameters, whatever they are.
        value =
            i < types.size()
                ? conversion.toJava(conversion.toColumn(List.of(values), 0, 1, i, types.get(i)), 0)
                : null;
      }
      write(value, out);
    }
  }

  private static boolean isWritable(@Nullable Object value) {
    return value instanceof Object[] elements
        ? Arrays.stream(elements).allMatch(ParameterCodec::isWritable)
        : value == null
            || value instanceof byte[]
            || value instanceof float[]
            || value instanceof double[]
            || textForm(value) >= 0;
  }

  private static int textForm(Object value) {
    for (int i = 0; i < TEXT_FORMS.size(); i++) {
      if (TEXT_FORMS.get(i).type().isInstance(value)) {
        return i;
      }
    }
    return -1;
  }

  private static void write(@Nullable Object value, ByteWriter out) {
    switch (value) {
      case null -> out.putByte(NULL);
      case byte[] bytes -> begin(BYTES, bytes.length, out).putBytes(bytes, 0, bytes.length);
      case float[] floats -> begin(FLOATS, floats.length, out).putFloats(floats, 0, floats.length);
      case double[] doubles ->
          begin(DOUBLES, doubles.length, out).putDoubles(doubles, 0, doubles.length);
      case Object[] elements -> {
        begin(ARRAY, elements.length, out);
        Arrays.stream(elements).forEach(element -> write(element, out));
      }
      default -> {
        out.putByte(FIRST_TEXT + textForm(value));
        out.putString(value.toString());
      }
    }
  }

  private static ByteWriter begin(int tag, int length, ByteWriter out) {
    out.putByte(tag);
    out.putVarLong(length);
    return out;
  }

  /** Reads the parameters of one execution. */
  static List<@Nullable Object> read(ByteReader in) {
    List<@Nullable Object> values = new ArrayList<>();
    for (int left = in.getCount(1); left > 0; left--) {
      values.add(readValue(in));
    }
    return values;
  }

  private static @Nullable Object readValue(ByteReader in) {
    int tag = in.getByte();
    return switch (tag) {
      case NULL -> null;
      case BYTES -> in.getBytes(in.getCount(1));
      case FLOATS -> in.getFloats(in.getCount(Float.BYTES));
      case DOUBLES -> in.getDoubles(in.getCount(Double.BYTES));
      case ARRAY -> read(in).toArray();
      default -> {
        if (tag >= FIRST_TEXT + TEXT_FORMS.size()) {
          throw in.corrupt("a parameter of kind " + tag);
        }
        yield TEXT_FORMS.get(tag - FIRST_TEXT).parser().apply(in.getString());
      }
    };
  }
}
