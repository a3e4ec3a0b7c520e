package io.phenixdb.jdbc.wire;

import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How the parameters of a statement make up its distribution key. The key is encoded as in
 * docs/formats/keys.md and hashed as the storage engine does.
 *
 * @param parts one for each column of the distribution key
 * @param readOnly whether the statement changes nothing, so that it may be repeated
 */
public record RoutingKey(List<Part> parts, boolean readOnly) {
  /** The position of values that only the server can convert. */
  public static final long UNKNOWN = -1;

  private static final Hasher64 HASH = Hashing.xxh3_64();

  /** The type of a key column. The order is part of the format. */
  public enum Kind {
    CONSTANT,
    NUMBER,
    VARCHAR,
    CHAR,
    VARBINARY,
    UUID,
    DATE,
    TIMESTAMP,
    TIMESTAMP_TZ,
    BOOLEAN
  }

  /**
   * One column of the key.
   *
   * @param parameter its position from 0; unused for a constant
   * @param scale the fractional digits of a number
   * @param constant the encoded value of a constant, and otherwise empty
   */
  @SuppressWarnings("ArrayRecordComponent")
  public record Part(Kind kind, int parameter, int scale, byte[] constant) {}

  public RoutingKey {
    parts = List.copyOf(parts);
  }

  /** The position on the hash ring for some parameter values, or {@link #UNKNOWN}. */
  public long position(List<? extends @Nullable Object> values) {
    KeyBytes key = new KeyBytes();
    for (Part part : parts) {
      if (part.kind() == Kind.CONSTANT) {
        key.appendEncoded(part.constant());
      } else if (part.parameter() >= values.size()
          || !key.append(part, values.get(part.parameter()))) {
        return UNKNOWN;
      }
    }
    return HASH.hashBytesToLong(key.toByteArray()) >>> Integer.SIZE;
  }

  /** Writes an optional key. */
  public static void write(WireOutput output, @Nullable RoutingKey key) {
    output.putBoolean(key != null);
    if (key != null) {
      output.putBoolean(key.readOnly).putInt(key.parts.size());
      for (Part part : key.parts) {
        output
            .putByte(part.kind().ordinal())
            .putInt(part.parameter())
            .putByte(part.scale())
            .putBytes(part.constant());
      }
    }
  }

  /** Reads a key; null if there is none, or if it has a kind of a later release. */
  public static @Nullable RoutingKey read(WireInput input) throws SQLException {
    if (!input.getBoolean()) {
      return null;
    }
    boolean readOnly = input.getBoolean();
    int count = input.getCount(10);
    Kind[] kinds = Kind.values();
    List<Part> parts = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      int kind = input.getByte();
      int parameter = input.getInt();
      int scale = input.getByte();
      byte[] constant = input.getBytes();
      if (kind < 0 || parameter < 0) {
        throw WireInput.malformed("key column of kind " + kind + " in parameter " + parameter);
      }
      if (kind < kinds.length) {
        parts.add(new Part(kinds[kind], parameter, scale, constant));
      }
    }
    return parts.size() == count ? new RoutingKey(parts, readOnly) : null;
  }
}
