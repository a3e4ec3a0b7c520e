package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.LogRecord;
import io.phenixdb.storage.tier.encryption.Sealing.Piece;
import java.nio.ByteBuffer;

/** Seals the payloads of log records, and opens them again. Thread-safe. */
final class LogCipher {
  private static final byte[] NOTHING = new byte[0];

  private final DataKeys keys;
  private final PieceCipher pieces;

  LogCipher(DataKeys keys) {
    this.keys = keys;
    this.pieces = new PieceCipher(keys, "phenixdb log");
  }

  /** What a record says of itself in the open. */
  private static byte[] associated(LogRecord content) {
    return ByteBuffer.allocate(1 + 3 * Long.BYTES)
        .put((byte) content.type().code())
        .putLong(content.transactionId())
        .putLong(content.commitTimestamp())
        .putLong(content.schemaVersion())
        .array();
  }

  /** The same record with a payload that is sealed with the key of the schema whose rows it has. */
  LogRecord seal(LogRecord content) {
    DataKey key = keys.ofSchema(content.schema());
    return content.with(pieces.seal(key, Piece.of(content.payload()), associated(content)), true);
  }

  /**
   * The same record with its payload as it was; without one when its schema's key is destroyed.
   *
   * @throws DatabaseException XX001 when it is not what was sealed
   */
  LogRecord open(LogRecord content) {
    if (!content.sealed()) {
      return content;
    }
    if (keys.lostSchema(PieceCipher.keyId(content.payload())) != null) {
      return content.with(NOTHING, false);
    }
    byte[] payload = pieces.open(content.payload(), associated(content));
    if (payload == null) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          "a record of the log with timestamp "
              + content.commitTimestamp()
              + " is damaged: it is not what was encrypted there; restore the log from a backup");
    }
    return content.with(payload, false);
  }
}
