package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import java.util.List;

/**
 * Encrypts temporary files with a key that is only in memory, so they are unreadable once the
 * process has ended. Thread-safe.
 */
public final class ScratchCipher {
  /** What a sealed piece has more than the piece. */
  public static final int EXTRA_BYTES = PieceCipher.EXTRA_BYTES;

  private static final byte[] NOTHING = new byte[0];

  private final DataKey key = DataKey.random(0);
  private final PieceCipher pieces =
      new PieceCipher(new DataKeys(List.of(key)), "phenixdb scratch");

  /** The first bytes of an array as they are to be written. */
  public byte[] seal(byte[] bytes, int count) {
    return pieces.seal(key, new Piece(bytes, 0, count), NOTHING);
  }

  /**
   * The piece that was sealed.
   *
   * @throws DatabaseException XX001 when these bytes are none
   */
  public byte[] open(byte[] sealed) {
    byte[] piece = pieces.open(sealed, NOTHING);
    if (piece == null) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "a temporary file is damaged; run the statement again");
    }
    return piece;
  }
}
