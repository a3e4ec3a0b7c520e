package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Seals pieces of files that others write, little endian: u32 number of the data key, the salt of
 * this opening, u64 number of the piece, the sealed bytes with their tag. Numbers grow within an
 * opening, and each opening has keys of its own: a piece that takes the place of a torn one, or of
 * one in a copy of the database, is sealed in another way. Thread-safe.
 */
final class PieceCipher {
  private static final int SALT_OFFSET = Integer.BYTES;
  private static final int NUMBER_OFFSET = SALT_OFFSET + DataKey.SALT_BYTES;
  private static final int HEADER_BYTES = NUMBER_OFFSET + Long.BYTES;

  /** What a sealed piece has more than the piece. */
  static final int EXTRA_BYTES = HEADER_BYTES + Sealing.TAG_BYTES;

  private final DataKeys keys;
  private final String purpose;
  private final byte[] salt = DataKey.randomBytes(DataKey.SALT_BYTES);
  private final AtomicLong next = new AtomicLong();

  /** By data key, what this opening seals with. */
  private final Map<Integer, Sealing> own = new ConcurrentHashMap<>();

  /** By data key, what was needed last for reading; the pieces of an opening follow each other. */
  private final Map<Integer, Known> known = new ConcurrentHashMap<>();

  private record Known(byte[] salt, Sealing sealing) {}

  /**
   * Seals with the keys of a database.
   *
   * @param purpose keeps the pieces of one kind of file from passing for those of another
   */
  PieceCipher(DataKeys keys, String purpose) {
    this.keys = keys;
    this.purpose = purpose;
  }

  /** The number of the data key of a sealed piece; -1 for what is none. */
  static int keyId(byte[] sealed) {
    return sealed.length < EXTRA_BYTES
        ? -1
        : ByteBuffer.wrap(sealed).order(ByteOrder.LITTLE_ENDIAN).getInt();
  }

  /**
   * Seals a piece.
   *
   * @param key one of the database
   * @param associated what stands beside it in the open and must not be changed either
   */
  byte[] seal(DataKey key, Piece piece, byte[] associated) {
    Sealing sealing = own.get(key.id());
    if (sealing == null) {
      sealing = own.computeIfAbsent(key.id(), id -> new Sealing(key.derive(salt, purpose)));
    }
    byte[] out = new byte[Math.addExact(EXTRA_BYTES, piece.count())];
    long number = next.getAndIncrement();
    ByteBuffer.wrap(out).order(ByteOrder.LITTLE_ENDIAN).putInt(key.id()).put(salt).putLong(number);
    sealing.seal(number, 0, associated, piece, out, HEADER_BYTES);
    return out;
  }

  /** The piece as it was; null when these bytes are not what was sealed. */
  byte @Nullable [] open(byte[] sealed, byte[] associated) {
    int length = sealed.length - EXTRA_BYTES;
    if (length < 0) {
      return null;
    }
    byte[] out = new byte[length];
    Piece piece = new Piece(sealed, HEADER_BYTES, sealed.length - HEADER_BYTES);
    long number = ByteBuffer.wrap(sealed).order(ByteOrder.LITTLE_ENDIAN).getLong(NUMBER_OFFSET);
    return sealing(keyId(sealed), sealed).open(number, 0, associated, piece, out, 0) ? out : null;
  }

  private Sealing sealing(int id, byte[] sealed) {
    Known last = known.get(id);
    if (last == null
        || !Arrays.equals(last.salt, 0, DataKey.SALT_BYTES, sealed, SALT_OFFSET, NUMBER_OFFSET)) {
      byte[] its = Arrays.copyOfRange(sealed, SALT_OFFSET, NUMBER_OFFSET);
      last = new Known(its, new Sealing(keys.get(id, "a piece of the log").derive(its, purpose)));
      known.put(id, last);
    }
    return last.sealing;
  }
}
