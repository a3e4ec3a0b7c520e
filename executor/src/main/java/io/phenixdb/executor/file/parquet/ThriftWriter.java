package io.phenixdb.executor.file.parquet;

import io.phenixdb.storage.column.codec.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Writes structures in Thrift's compact protocol, which the metadata of a Parquet file has. Fields
 * come in ascending order of their numbers. Confined to one thread.
 */
final class ThriftWriter {
  private static final int TRUE = 1;
  private static final int FALSE = 2;
  private static final int BYTE = 3;
  private static final int I32 = 5;
  private static final int I64 = 6;
  private static final int BINARY = 8;
  private static final int LIST = 9;
  private static final int STRUCT = 12;

  /** What the elements of a list are. */
  enum Elements {
    NUMBERS(I32),
    TEXTS(BINARY),
    STRUCTS(STRUCT);

    private final int type;

    Elements(int type) {
      this.type = type;
    }
  }

  private final ByteWriter out = new ByteWriter(256);
  private final Deque<Integer> outer = new ArrayDeque<>();
  private int lastField;

  /** The bytes of the outermost structure, which ends here. */
  byte[] finish() {
    out.putByte(0);
    return out.toByteArray();
  }

  private void header(int field, int type) {
    int step = field - lastField;
    assert step > 0 && step < 16 : field + " after " + lastField;
    out.putByte(step << 4 | type);
    lastField = field;
  }

  private void zigzag(long value) {
    out.putVarLong((value << 1) ^ (value >> 63));
  }

  ThriftWriter flag(int field, boolean value) {
    header(field, value ? TRUE : FALSE);
    return this;
  }

  ThriftWriter small(int field, int value) {
    header(field, BYTE);
    out.putByte(value);
    return this;
  }

  ThriftWriter number(int field, int value) {
    header(field, I32);
    zigzag(value);
    return this;
  }

  ThriftWriter large(int field, long value) {
    header(field, I64);
    zigzag(value);
    return this;
  }

  ThriftWriter text(int field, String value) {
    header(field, BINARY);
    out.putString(value);
    return this;
  }

  ThriftWriter bytes(int field, byte[] value) {
    header(field, BINARY);
    out.putVarLong(value.length);
    out.putBytes(value, 0, value.length);
    return this;
  }

  /** Begins a structure as a field; {@link #end} ends it. */
  ThriftWriter begin(int field) {
    header(field, STRUCT);
    return beginElement();
  }

  /** Begins a structure as an element of a list; {@link #end} ends it. */
  ThriftWriter beginElement() {
    outer.push(lastField);
    lastField = 0;
    return this;
  }

  ThriftWriter end() {
    out.putByte(0);
    lastField = outer.pop();
    return this;
  }

  /** Begins a list; its elements follow. */
  ThriftWriter list(int field, Elements elements, int size) {
    header(field, LIST);
    if (size < 15) {
      out.putByte(size << 4 | elements.type);
    } else {
      out.putByte(0xF0 | elements.type);
      out.putVarLong(size);
    }
    return this;
  }

  /** An element of a list of numbers. */
  ThriftWriter element(int value) {
    zigzag(value);
    return this;
  }

  /** An element of a list of texts. */
  ThriftWriter element(String value) {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    out.putVarLong(bytes.length);
    out.putBytes(bytes, 0, bytes.length);
    return this;
  }
}
