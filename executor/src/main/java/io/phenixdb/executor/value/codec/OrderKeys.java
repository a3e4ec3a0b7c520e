package io.phenixdb.executor.value.codec;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.Numerics;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes values of any type as bytes whose unsigned order is the order of the values, NULL last. No
 * key is the prefix of another, so keys can follow each other. JSON values get keys that are equal
 * when they are, in the order of their canonical text. The format is stored. Stateless.
 */
final class OrderKeys {
  private static final int END = 0;
  private static final int VALUE = 1;
  private static final int NULL = 2;

  private OrderKeys() {}

  /** Appends the key of a value in the layout of its type. */
  static void append(ByteWriter out, DataType type, @Nullable Object value) {
    out.putByte(value == null ? NULL : VALUE);
    switch (value) {
      case null -> {}
      case Long number -> appendLong(out, number);
      case Double number -> appendLong(out, ValueOrder.sortKey(number));
      case byte[] bytes -> appendBytes(out, comparedBytes(type, bytes));
      case float[] components -> {
        for (float component : components) {
          append(out, DataType.DOUBLE, (double) component);
        }
        out.putByte(END);
      }
      default -> {
        for (Object element : (Object[]) value) {
          append(out, Objects.requireNonNull(type.component()), element);
        }
        out.putByte(END);
      }
    }
  }

  private static byte[] comparedBytes(DataType type, byte[] value) {
    return switch (type.kind()) {
      case CHAR -> Arrays.copyOf(value, ValueOrder.trimmedEnd(value, 0, value.length));
      case JSON -> CanonicalJson.of(value, 0, value.length);
      case DECIMAL -> ExtendedValues.key(Numerics.encode(Decimals.of(value, type)));
      case EXTENDED -> ExtendedValues.key(value);
      default -> value;
    };
  }

  private static void appendLong(ByteWriter out, long value) {
    out.putLong(Long.reverseBytes(value ^ Long.MIN_VALUE));
  }

  /** A zero byte is followed by 255, and two zero bytes end the string. */
  private static void appendBytes(ByteWriter out, byte[] bytes) {
    for (byte each : bytes) {
      out.putByte(each);
      if (each == 0) {
        out.putByte(0xff);
      }
    }
    out.putByte(END);
    out.putByte(END);
  }
}
