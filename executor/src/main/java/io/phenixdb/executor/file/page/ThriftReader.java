package io.phenixdb.executor.file.page;

import java.nio.ByteBuffer;
import java.util.function.IntConsumer;

/**
 * Reads structures in Thrift's compact protocol, as far as page headers need it: whole numbers and
 * structures; everything else is skipped. Bytes that are no such structure end in a {@link
 * java.nio.BufferUnderflowException} or an {@link IllegalArgumentException}. Confined to one
 * thread.
 */
final class ThriftReader {
  private static final int TRUE = 1;
  private static final int FALSE = 2;
  private static final int BYTE = 3;
  private static final int I16 = 4;
  private static final int I32 = 5;
  private static final int I64 = 6;
  private static final int DOUBLE = 7;
  private static final int BINARY = 8;
  private static final int LIST = 9;
  private static final int SET = 10;
  private static final int STRUCT = 12;

  private static final int MAX_DEPTH = 16;

  private final ByteBuffer in;
  private int type;
  private int depth;

  /** A reader that moves the buffer's position. */
  ThriftReader(ByteBuffer in) {
    this.in = in;
  }

  /** Reads a structure: each field is announced by its number, and may be read or left. */
  void structure(IntConsumer field) {
    if (++depth > MAX_DEPTH) {
      throw new IllegalArgumentException("structures are nested too deeply");
    }
    int number = 0;
    for (int header = in.get() & 0xFF; header != 0; header = in.get() & 0xFF) {
      number = header >>> 4 == 0 ? (int) signed(in) : number + (header >>> 4);
      type = header & 0xF;
      field.accept(number);
      if (type != 0) {
        skip(type);
      }
    }
    depth--;
    type = 0;
  }

  /** The value of the current field, which has to be a number of 32 bits. */
  int number() {
    if (type != I32) {
      throw new IllegalArgumentException("a field of type " + type + " is no number of 32 bits");
    }
    type = 0;
    long value = signed(in);
    if (value != (int) value) {
      throw new IllegalArgumentException(value + " has more than 32 bits");
    }
    return (int) value;
  }

  /** The value of the current field, which has to be true or false. */
  boolean flag() {
    if (type != TRUE && type != FALSE) {
      throw new IllegalArgumentException("a field of type " + type + " is no flag");
    }
    return type == TRUE;
  }

  /** Reads a number in the zigzag encoding, whose lowest bit is the sign. */
  static long signed(ByteBuffer in) {
    long bits = unsigned(in);
    return (bits >>> 1) ^ -(bits & 1);
  }

  /** Reads a number of up to 64 bits, seven in a byte, the lowest first. */
  static long unsigned(ByteBuffer in) {
    long bits = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte next = in.get();
      bits |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return bits;
      }
    }
    throw new IllegalArgumentException("a number has too many bytes");
  }

  private void skip(int skipped) {
    switch (skipped) {
      case TRUE, FALSE -> {} // true and false have no bytes of their own
      case BYTE -> advance(1);
      case I16, I32, I64 -> unsigned(in);
      case DOUBLE -> advance(Double.BYTES);
      case BINARY -> advance(unsigned(in));
      case LIST, SET -> skipList();
      case STRUCT -> structure(field -> {});
      default -> throw new IllegalArgumentException("there is no type " + skipped);
    }
  }

  private void skipList() {
    int header = in.get() & 0xFF;
    long size = header >>> 4 == 15 ? unsigned(in) : header >>> 4;
    int element = header & 0xF;
    for (long i = 0; i < size; i++) {
      // An element that is true or false has a byte, other than a field.
      skip(element <= FALSE ? BYTE : element);
    }
  }

  private void advance(long bytes) {
    if (bytes < 0 || bytes > in.remaining()) {
      throw new IllegalArgumentException("a value has " + bytes + " bytes");
    }
    in.position(in.position() + (int) bytes);
  }
}
