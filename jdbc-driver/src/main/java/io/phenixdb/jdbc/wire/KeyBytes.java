package io.phenixdb.jdbc.wire;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Encodes parameter values as a key of docs/formats/keys.md. Confined to a thread. */
final class KeyBytes {
  private static final int END = 0x00;
  private static final int LOW_ESCAPE = 0x01;
  private static final int ZERO = 0x20;
  private static final int SMALL_NUMBERS = 0xC0;
  private static final int HIGH_ESCAPE = 0xFD;
  private static final int NULL = 0xFE;

  private final WireOutput bytes = new WireOutput(64);

  byte[] toByteArray() {
    return bytes.toByteArray();
  }

  void appendEncoded(byte[] value) {
    bytes.putRaw(value, 0, value.length);
  }

  /** Appends a value; false if it does not have the column's type. */
  boolean append(RoutingKey.Part column, @Nullable Object value) {
    if (value == null) {
      bytes.putByte(NULL);
      return true;
    }
    Object stored = stored(column, value);
    if (stored instanceof Long number) {
      appendLong(number);
    } else if (stored instanceof byte[] string) {
      appendString(string);
    }
    return stored != null;
  }

  /** A value as the engine stores it: a long or bytes. */
  private static @Nullable Object stored(RoutingKey.Part column, Object value) {
    return switch (column.kind()) {
      case NUMBER -> unscaled(value, column.scale());
      case VARCHAR -> value instanceof String text ? text.getBytes(StandardCharsets.UTF_8) : null;
      case CHAR -> value instanceof String text ? unpadded(text) : null;
      case VARBINARY -> value instanceof byte[] ? value : null;
      case UUID ->
          value instanceof UUID id
              ? ByteBuffer.allocate(16)
                  .putLong(id.getMostSignificantBits())
                  .putLong(id.getLeastSignificantBits())
                  .array()
              : null;
      case DATE -> value instanceof LocalDate date ? date.toEpochDay() : null;
      case TIMESTAMP ->
          value instanceof LocalDateTime time ? micros(time.toInstant(ZoneOffset.UTC)) : null;
      case TIMESTAMP_TZ -> value instanceof OffsetDateTime time ? micros(time.toInstant()) : null;
      case BOOLEAN -> value instanceof Boolean flag ? Long.valueOf(flag ? 1 : 0) : null;
      case CONSTANT -> null;
    };
  }

  private static @Nullable Long unscaled(Object value, int scale) {
    boolean integer =
        value instanceof Long
            || value instanceof Integer
            || value instanceof Short
            || value instanceof Byte;
    Object number = integer ? BigDecimal.valueOf(((Number) value).longValue()) : value;
    try {
      return number instanceof BigDecimal decimal
          ? decimal.scaleByPowerOfTen(scale).longValueExact()
          : null;
    } catch (ArithmeticException e) {
      return null; // The server rounds it or rejects it.
    }
  }

  private static @Nullable Long micros(Instant time) {
    return time.getNano() % 1_000 == 0
        ? time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000
        : null;
  }

  private static byte[] unpadded(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) == ' ') {
      end--;
    }
    return text.substring(0, end).getBytes(StandardCharsets.UTF_8);
  }

  private void appendLong(long value) {
    if (value >= 0 && value < SMALL_NUMBERS) {
      bytes.putByte(ZERO + (int) value);
      return;
    }
    int count = Math.max(1, Long.BYTES - Long.numberOfLeadingZeros(value ^ (value >> 63)) / 8);
    bytes.putByte(value < 0 ? ZERO - count : ZERO + SMALL_NUMBERS + count);
    for (int i = count - 1; i >= 0; i--) {
      bytes.putByte((int) (value >> (8 * i)));
    }
  }

  private void appendString(byte[] string) {
    for (byte each : string) {
      int value = each & 0xFF;
      if (value <= LOW_ESCAPE || value >= HIGH_ESCAPE) {
        bytes.putByte(value <= LOW_ESCAPE ? LOW_ESCAPE : HIGH_ESCAPE);
      }
      bytes.putByte(value);
    }
    bytes.putByte(END);
  }
}
