package io.phenixdb.executor.function.comparison;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.parser.routine.HashClasses;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Objects;

/**
 * The hash by which PostgreSQL assigns rows to hash partitions, so that a dump of one partition
 * loads into the same partition here. It is Bob Jenkins's lookup3 with a 64-bit seed. Its results
 * decide what stored partitions show and must never change. One instance computes one hash.
 */
public final class PartitionHash {
  private static final long SEED = HashClasses.SEED;
  private static final long COMBINER = 0x49a0f4dd15e5a8e3L;
  private static final int INITIAL = 0x9e3779b9 + 3_923_095;
  private static final int BLOCK_BYTES = 12;
  private static final int GROUP_DIGITS = 4;
  private static final long DAYS_BEFORE_2000 = 10_957;
  private static final long MICROS_BEFORE_2000 = DAYS_BEFORE_2000 * 86_400_000_000L;
  private static final int[] MIX_ROTATIONS = {4, 6, 8, 16, 19, 4};
  private static final int[] FINAL_ROTATIONS = {14, 11, 25, 16, 4, 14, 24};

  private final int[] state = new int[3];

  private PartitionHash() {}

  /** The function over a modulus and the values of a key, or their hashes. */
  public static RowFunction remainder(Arguments args, boolean ofHashes) {
    return (row, out) -> {
      long hash = 0;
      for (int i = 1; i < args.count(); i++) {
        if (!args.isNull(i, row)) {
          long part = ofHashes ? args.longAt(i, row) : ofValue(args, i, row);
          hash ^= part + COMBINER + (hash << 54) + (hash >>> 7);
        }
      }
      out.appendLong(Long.remainderUnsigned(hash, args.longAt(0, row)));
    };
  }

  /** The hash of an argument that is not NULL. */
  public static long ofValue(Arguments args, int argument, int row) {
    DataType type = args.type(argument);
    if (type.kind() == TypeKind.DECIMAL || type.is(ExtendedKind.NUMERIC)) {
      return args.number(argument, row) instanceof BigDecimal finite ? ofNumber(finite) : SEED;
    }
    return new PartitionHash()
        .of(
            type.is(ExtendedKind.CITEXT)
                ? ExtendedValues.key(args.value(argument, row))
                : bytes(args, argument, row));
  }

  /** Hashes the significant digits in base 10,000 and the weight of the first, without the sign. */
  private static long ofNumber(BigDecimal value) {
    if (value.signum() == 0) {
      return SEED - 1;
    }
    BigDecimal size = value.abs().stripTrailingZeros();
    int fractionGroups = Math.ceilDiv(size.scale(), GROUP_DIGITS);
    String digits =
        size.setScale(GROUP_DIGITS * fractionGroups, RoundingMode.UNNECESSARY)
            .unscaledValue()
            .toString();
    int groups = Math.ceilDiv(digits.length(), GROUP_DIGITS);
    ByteBuffer key = ByteBuffer.allocate(groups * Short.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (int end = digits.length() - GROUP_DIGITS * (groups - 1);
        key.hasRemaining();
        end += GROUP_DIGITS) {
      key.putShort(Short.parseShort(digits.substring(Math.max(0, end - GROUP_DIGITS), end)));
    }
    return new PartitionHash().of(key.array()) ^ (groups - fractionGroups - 1);
  }

  private static byte[] bytes(Arguments args, int argument, int row) {
    return switch (args.type(argument).kind()) {
      case BOOLEAN, TINYINT, SMALLINT, INTEGER, BIGINT, TIME -> folded(args.longAt(argument, row));
      case DATE -> folded(args.longAt(argument, row) - DAYS_BEFORE_2000);
      case TIMESTAMP, TIMESTAMP_TZ -> folded(args.longAt(argument, row) - MICROS_BEFORE_2000);
      case VARCHAR, VARBINARY, UUID ->
          (byte[])
              Objects.requireNonNull(
                  BoxedValues.get(args.column(argument), args.position(argument, row)));
      default ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              "values of type " + args.type(argument) + " have no hash for partitions");
    };
  }

  /** Four bytes that are the same for a number in all integer types. */
  private static byte[] folded(long number) {
    int high = (int) (number >> 32);
    return ByteBuffer.allocate(Integer.BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt((int) number ^ (number >= 0 ? high : ~high))
        .array();
  }

  private long of(byte[] key) {
    Arrays.fill(state, INITIAL + key.length);
    state[0] += (int) (SEED >>> 32);
    state[1] += (int) SEED;
    mix();
    int whole = key.length - key.length % BLOCK_BYTES;
    for (int i = 0; i < key.length; i++) {
      int place = i % BLOCK_BYTES;
      // The last, partial block leaves the lowest byte of the third word alone.
      int shift = place % Integer.BYTES + (i >= whole && place >= 2 * Integer.BYTES ? 1 : 0);
      state[place / Integer.BYTES] += (key[i] & 0xff) << (Byte.SIZE * shift);
      if (place == BLOCK_BYTES - 1) {
        mix();
      }
    }
    for (int i = 0; i < FINAL_ROTATIONS.length; i++) {
      int source = state[(i + 1) % 3];
      state[(i + 2) % 3] =
          (state[(i + 2) % 3] ^ source) - Integer.rotateLeft(source, FINAL_ROTATIONS[i]);
    }
    return (long) state[1] << 32 | Integer.toUnsignedLong(state[2]);
  }

  private void mix() {
    for (int i = 0; i < MIX_ROTATIONS.length; i++) {
      int source = state[(i + 2) % 3];
      state[i % 3] = (state[i % 3] - source) ^ Integer.rotateLeft(source, MIX_ROTATIONS[i]);
      state[(i + 2) % 3] += state[(i + 1) % 3];
    }
  }
}
