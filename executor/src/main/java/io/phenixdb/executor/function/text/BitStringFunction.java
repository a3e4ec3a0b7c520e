package io.phenixdb.executor.function.text;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.DOUBLE;
import static io.phenixdb.storage.column.type.DataType.INTEGER;
import static io.phenixdb.storage.column.type.DataType.VARBIT;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.nio.charset.StandardCharsets;
import java.util.function.IntBinaryOperator;

/** Functions and operators of bit strings. Two operands of a bitwise operator have one length. */
public enum BitStringFunction implements ComputedFunction {
  BITS_AND(takes(VARBIT, VARBIT).gives(VARBIT).named("&")),
  BITS_OR(takes(VARBIT, VARBIT).gives(VARBIT).named("|")),
  BITS_XOR(takes(VARBIT, VARBIT).gives(VARBIT).named("#")),
  BITS_NOT(takes(VARBIT).gives(VARBIT).named("~")),
  BITS_LEFT(takes(VARBIT, INTEGER).gives(VARBIT).named("<<")),
  BITS_RIGHT(takes(VARBIT, INTEGER).gives(VARBIT).named(">>")),
  BITS_CONCAT(takes(VARBIT, VARBIT).gives(VARBIT).named("||")),
  BITS_LENGTH(takes(VARBIT).gives(INTEGER).named("LENGTH", "BIT_LENGTH")),
  BITS_OCTET_LENGTH(takes(VARBIT).gives(INTEGER).named("OCTET_LENGTH")),
  BITS_COUNT(takes(VARBIT).gives(BIGINT).named("BIT_COUNT")),
  /** Arguments: bits, position from 0. */
  BITS_GET(takes(VARBIT, INTEGER).gives(INTEGER).named("GET_BIT")),
  BITS_SET(takes(VARBIT, INTEGER, INTEGER).gives(VARBIT).named("SET_BIT")),
  /** Arguments: bits, start from 1 [, length]. */
  BITS_SUBSTRING(takes(VARBIT, INTEGER, INTEGER).requiring(2).gives(VARBIT).named("SUBSTRING")),
  /** Arguments: the bits to find, the bits to search. */
  BITS_POSITION(takes(VARBIT, VARBIT).gives(INTEGER).named("POSITION")),
  BITS_HAMMING_DISTANCE(takes(VARBIT, VARBIT).gives(DOUBLE).named("HAMMING_DISTANCE", "<~>")),
  BITS_JACCARD_DISTANCE(takes(VARBIT, VARBIT).gives(DOUBLE).named("JACCARD_DISTANCE", "<%>")),
  /** Arguments: bits, length; an explicit cast to BIT(n), which cuts or adds zeros at the end. */
  BITS_RESIZED(takes(VARBIT, INTEGER).gives(VARBIT).named("$BITS_RESIZED").hidden()),
  /** Arguments: integer, length; a cast to BIT(n), which takes the last bits. */
  BITS_OF_INTEGER(takes(BIGINT, INTEGER).gives(VARBIT).named("$BITS_OF_INTEGER").hidden());

  private final Declaration declaration;

  BitStringFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    return switch (this) {
      case BITS_AND -> boxed((args, row) -> combined(args, row, (a, b) -> a & b));
      case BITS_OR -> boxed((args, row) -> combined(args, row, (a, b) -> a | b));
      case BITS_XOR -> boxed((args, row) -> combined(args, row, (a, b) -> a ^ b));
      case BITS_NOT ->
          boxed((args, row) ->
              args.string(0, row).replace('0', '2').replace('1', '0').replace('2', '1'));
      case BITS_LEFT -> boxed((args, row) -> shifted(args.string(0, row), args.longAt(1, row)));
      case BITS_RIGHT -> boxed((args, row) -> shifted(args.string(0, row), -args.longAt(1, row)));
      case BITS_CONCAT -> boxed((args, row) -> args.string(0, row) + args.string(1, row));
      case BITS_LENGTH -> boxed(BitStringFunction::length);
      case BITS_OCTET_LENGTH -> boxed((args, row) -> Math.ceilDiv(length(args, row), Byte.SIZE));
      case BITS_COUNT ->
          boxed((args, row) -> ones(args.bytes(0), args.start(0, row), args.end(0, row)));
      case BITS_GET ->
          boxed((args, row) -> args.bytes(0)[args.start(0, row) + position(args, row)] - '0');
      case BITS_SET -> boxed(BitStringFunction::withBit);
      case BITS_SUBSTRING -> boxed(BitStringFunction::substring);
      case BITS_POSITION ->
          boxed((args, row) ->
              args.string(1, row).isEmpty()
                  ? 0
                  : args.string(1, row).indexOf(args.string(0, row)) + 1);
      case BITS_HAMMING_DISTANCE ->
          boxed((args, row) -> (double) ones(combined(args, row, (a, b) -> a ^ b)));
      case BITS_JACCARD_DISTANCE -> boxed(BitStringFunction::jaccardDistance);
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
          SqlState.SUBSTRING_ERROR, "the length of a substring is negative");
    }
    return bits.substring(Math.clamp(start, 0, bits.length()), Math.clamp(end, 0, bits.length()));
  }

  private static long ones(String bits) {
    return ones(bits.getBytes(StandardCharsets.US_ASCII), 0, bits.length());
  }

  private static long ones(byte[] digits, int start, int end) {
    int count = 0;
    for (int i = start; i < end; i++) {
      count += digits[i] - '0';
    }
    return count;
  }

  private static int length(Arguments args, int row) {
    return args.end(0, row) - args.start(0, row);
  }

  private static int position(Arguments args, int row) {
    int position = args.intAt(1, row);
    int length = length(args, row);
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
