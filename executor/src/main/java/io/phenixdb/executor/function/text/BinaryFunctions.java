package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.BitSet;

/** Functions of the bytes and bits of binary values. */
final class BinaryFunctions {
  private BinaryFunctions() {}

  /** GET_BYTE for a width of 8 bits, GET_BIT for 1. */
  static RowFunction get(Arguments args, int widthBits) {
    return (row, out) -> {
      long bit = firstBit(args, row, widthBits);
      int value = args.bytes(0)[args.start(0, row) + (int) (bit / Byte.SIZE)];
      out.appendLong((value >> (bit % Byte.SIZE)) & mask(widthBits));
    };
  }

  /** SET_BYTE for a width of 8 bits, SET_BIT for 1. */
  static RowFunction set(Arguments args, int widthBits) {
    return (row, out) -> {
      long bit = firstBit(args, row, widthBits);
      int value = args.intAt(2, row);
      if (widthBits == 1 && value != 0 && value != 1) {
        throw Errors.invalidArgument("the new bit is " + value + "; it must be 0 or 1");
      }
      byte[] bytes = Arrays.copyOfRange(args.bytes(0), args.start(0, row), args.end(0, row));
      int index = (int) (bit / Byte.SIZE);
      int shift = (int) (bit % Byte.SIZE);
      bytes[index] = (byte) ((bytes[index] & ~(mask(widthBits) << shift)) | (value << shift));
      out.appendBytes(bytes, 0, bytes.length);
    };
  }

  private static int mask(int widthBits) {
    return (1 << widthBits) - 1;
  }

  private static long firstBit(Arguments args, int row, int widthBits) {
    long count = (long) (args.end(0, row) - args.start(0, row)) * Byte.SIZE / widthBits;
    long index = args.longAt(1, row);
    if (index < 0 || index >= count) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR,
          "index " + index + " is outside the range 0 to " + (count - 1));
    }
    return index * widthBits;
  }

  /** Removes the bytes of the second argument from the ends of the first. */
  static RowFunction trim(Arguments args, boolean leading, boolean trailing) {
    return (row, out) -> {
      BitSet removed = new BitSet();
      for (int i = args.start(1, row); i < args.end(1, row); i++) {
        removed.set(args.bytes(1)[i] & 0xff);
      }
      byte[] bytes = args.bytes(0);
      int start = args.start(0, row);
      int end = args.end(0, row);
      while (leading && start < end && removed.get(bytes[start] & 0xff)) {
        start++;
      }
      while (trailing && start < end && removed.get(bytes[end - 1] & 0xff)) {
        end--;
      }
      out.appendBytes(bytes, start, end - start);
    };
  }
}
