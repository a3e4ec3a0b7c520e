package io.phenixdb.executor.function.standard;

import static io.phenixdb.planner.catalog.builtin.Parameters.takes;
import static io.phenixdb.storage.column.type.DataType.BIGINT;
import static io.phenixdb.storage.column.type.DataType.SMALLINT;
import static io.phenixdb.storage.column.type.DataType.TIMESTAMP_TZ;
import static io.phenixdb.storage.column.type.DataType.UUID;
import static io.phenixdb.storage.column.type.DataType.VARBINARY;
import static io.phenixdb.storage.column.type.DataType.VARCHAR;

import io.phenixdb.executor.function.Arguments;
import io.phenixdb.executor.function.BoxedFunction;
import io.phenixdb.executor.function.ComputedFunction;
import io.phenixdb.executor.function.RowFunction;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.Parameters;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.util.zip.Checksum;
import org.jspecify.annotations.Nullable;

/** Functions that read the bits of binary values, integers and UUIDs. */
public enum BitsFunction implements ComputedFunction {
  CRC32(takes(VARBINARY).gives(BIGINT)),
  CRC32C(takes(VARBINARY).gives(BIGINT)),
  REVERSE_BYTES(takes(VARBINARY).gives(VARBINARY).named("REVERSE").hidden()),
  TO_BIN(takes(Parameters.WHOLE).gives(VARCHAR)),
  TO_OCT(takes(Parameters.WHOLE).gives(VARCHAR)),
  UUID_EXTRACT_VERSION(takes(UUID).gives(SMALLINT).nullable()),
  UUID_EXTRACT_TIMESTAMP(takes(UUID).gives(TIMESTAMP_TZ).nullable());

  /** From 1582-10-15, the epoch of version 1, to 1970. */
  private static final long GREGORIAN_MICROS = 12_219_292_800_000_000L;

  private final Declaration declaration;

  BitsFunction(Declaration declaration) {
    this.declaration = declaration.of(name());
  }

  @Override
  public Declaration declaration() {
    return declaration;
  }

  @Override
  public RowFunction.Factory rows(DataType type) {
    BoxedFunction function =
        switch (this) {
          case CRC32 -> (args, row) -> checksum(new java.util.zip.CRC32(), args.value(0, row));
          case CRC32C -> (args, row) -> checksum(new java.util.zip.CRC32C(), args.value(0, row));
          case REVERSE_BYTES -> (args, row) -> reversed(args.value(0, row));
          case TO_BIN -> (args, row) -> Long.toBinaryString(unsigned(args, row));
          case TO_OCT -> (args, row) -> Long.toOctalString(unsigned(args, row));
          case UUID_EXTRACT_VERSION -> (args, row) -> version(args.value(0, row));
          case UUID_EXTRACT_TIMESTAMP -> (args, row) -> micros(args.value(0, row));
        };
    return function.appending();
  }

  private static long checksum(Checksum sum, byte[] bytes) {
    sum.update(bytes);
    return sum.getValue();
  }

  private static byte[] reversed(byte[] bytes) {
    byte[] result = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      result[i] = bytes[bytes.length - 1 - i];
    }
    return result;
  }

  private static long unsigned(Arguments args, int row) {
    return args.type(0).equals(BIGINT)
        ? args.longAt(0, row)
        : Integer.toUnsignedLong(args.intAt(0, row));
  }

  /** Only the variant of RFC 9562 has a version. */
  private static @Nullable Integer version(byte[] uuid) {
    return (uuid[8] & 0xc0) == 0x80 ? Integer.valueOf((uuid[6] & 0xf0) >> 4) : null;
  }

  private static @Nullable Long micros(byte[] uuid) {
    long high = ByteBuffer.wrap(uuid).getLong();
    return switch (version(uuid)) {
      case 1 -> new java.util.UUID(high, 0).timestamp() / 10 - GREGORIAN_MICROS;
      case 7 -> 1000 * (high >>> 16);
      case null, default -> null;
    };
  }
}
