package io.phenixdb.executor.function.text;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.builtin.BitStringFunction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.function.IntBinaryOperator;

/** The functions of bit strings, which are held as texts of 0 and 1. */
public final class BitStringFunctions {
  private BitStringFunctions() {}

  /** The computation of a function. */
  public static RowFunction.Factory of(BitStringFunction function) {
    return switch (function) {
      case BITS_AND -> boxed((args, row) -> combined(args, row, (a, b) -> a & b));
      case BITS_OR -> boxed((args, row) -> combined(args, row, (a, b) -> a | b));
      case BITS_XOR -> boxed((args, row) -> combined(args, row, (a, b) -> a ^ b));
      case BITS_NOT ->
          boxed((args, row) ->
              args.string(0, row).replace('0', '2').replace('1', '0').replace('2', '1'));
      case BITS_LEFT -> boxed((args, row) -> shifted(args.string(0, row), args.longAt(1, row)));
      case BITS_RIGHT -> boxed((args, row) -> shifted(args.string(0, row), -args.longAt(1, row)));
      case BITS_CONCAT -> boxed((args, row) -> args.string(0, row) + args.string(1, row));
      case BITS_LENGTH -> boxed((args, row) -> args.string(0, row).length());
      case BITS_OCTET_LENGTH ->
          boxed((args, row) -> Math.ceilDiv(args.string(0, row).length(), Byte.SIZE));
      case BITS_COUNT -> boxed((args, row) -> ones(args.string(0, row)));
      case BITS_GET -> boxed((args, row) -> args.string(0, row).charAt(position(args, row)) - '0');
      case BITS_SET -> boxed(BitStringFunctions::withBit);
      case BITS_SUBSTRING -> boxed(BitStringFunctions::substring);
      case BITS_POSITION ->
          boxed((args, row) ->
              args.string(1, row).isEmpty()
                  ? 0
                  : args.string(1, row).indexOf(args.string(0, row)) + 1);
      case BITS_HAMMING_DISTANCE ->
          boxed((args, row) -> (double) ones(combined(args, row, (a, b) -> a ^ b)));
      case BITS_JACCARD_DISTANCE -> boxed(BitStringFunctions::jaccardDistance);
      case BITS_RESIZED ->
          boxed((args, row) ->
              (args.string(0, row) + "0".repeat(args.intAt(1, row)))
                  .substring(0, args.intAt(1, row)));
      case BITS_OF_INTEGER ->
          boxed((args, row) -> lastBits(args.longAt(0, row), args.intAt(1, row)));
    };
  }

  private static RowFunction.Factory boxed(BoxedFunction function) {
    return function.appending();
  }

  private static String combined(Arguments args, int row, IntBinaryOperator operator) {
    char[] left = args.string(0, row).toCharArray();
    String right = args.string(1, row);
    if (left.length != right.length()) {
      throw new DatabaseException(
          SqlState.STRING_DATA_LENGTH_MISMATCH,
          "strings of " + left.length + " and " + right.length() + " bits cannot be combined");
    }
    for (int i = 0; i < left.length; i++) {
      left[i] = (char) ('0' + operator.applyAsInt(left[i] - '0', right.charAt(i) - '0'));
    }
    return new String(left);
  }

  private static String shifted(String bits, long left) {
    int count = (int) Math.min(Math.abs(left), bits.length());
    String zeros = "0".repeat(count);
    return left >= 0
        ? bits.substring(count) + zeros
        : zeros + bits.substring(0, bits.length() - count);
  }

  private static String substring(Arguments args, int row) {
    String bits = args.string(0, row);
    long start = args.longAt(1, row) - 1;
    long end = args.count() > 2 ? start + args.longAt(2, row) : Long.MAX_VALUE;
    if (end < start) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT, "the length of a substring is negative");
    }
    return bits.substring(Math.clamp(start, 0, bits.length()), Math.clamp(end, 0, bits.length()));
  }

  private static long ones(String bits) {
    return bits.chars().filter(bit -> bit == '1').count();
  }

  private static int position(Arguments args, int row) {
    int position = args.intAt(1, row);
    int length = args.string(0, row).length();
    if (position < 0 || position >= length) {
      throw new DatabaseException(
          SqlState.ARRAY_ELEMENT_ERROR, "a string of " + length + " bits has no bit " + position);
    }
    return position;
  }

  private static String withBit(Arguments args, int row) {
    int position = position(args, row);
    long bit = args.longAt(2, row);
    if (bit != 0 && bit != 1) {
      throw Errors.invalidArgument("a bit is 0 or 1, not " + bit);
    }
    return new StringBuilder(args.string(0, row))
        .replace(position, position + 1, Long.toString(bit))
        .toString();
  }

  private static double jaccardDistance(Arguments args, int row) {
    long both = ones(combined(args, row, (a, b) -> a & b));
    return both == 0 ? 1 : 1 - (double) both / (double) ones(combined(args, row, (a, b) -> a | b));
  }

  private static String lastBits(long number, int count) {
    StringBuilder bits = new StringBuilder(count);
    for (int i = count - 1; i >= 0; i--) {
      bits.append(number >> Math.min(i, Long.SIZE - 1) & 1);
    }
    return bits.toString();
  }
}
