package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import org.jspecify.annotations.Nullable;

/**
 * Seals what the machines of a cluster send each other, with the data key that they have in common
 * since each is a copy of another. Thread-safe.
 */
public final class SharedLogCipher {
  /** What is sealed has this much more than what is in it. */
  public static final int EXTRA_BYTES = PieceCipher.EXTRA_BYTES;

  private final DataKeys keys;
  private final PieceCipher pieces;

  SharedLogCipher(DataKeys keys) {
    this.keys = keys;
    this.pieces = new PieceCipher(keys, "phenixdb cluster");
  }

  /**
   * Seals a part of an array.
   *
   * @param associated what stands beside it in the open and must not be changed either
   */
  public byte[] seal(byte[] bytes, int start, int count, byte[] associated) {
    return pieces.seal(keys.shared(), new Piece(bytes, start, count), associated);
  }

  /** The bytes as they were; null when they were changed, or sealed by another database. */
  public byte @Nullable [] open(byte[] sealed, byte[] associated) {
    return PieceCipher.keyId(sealed) == keys.shared().id() ? pieces.open(sealed, associated) : null;
  }
}
