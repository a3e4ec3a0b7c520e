package io.phenixdb.cluster;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.shard.wire.Codecs;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Encodes {@link ShardRequest}s and their replies behind a version byte. Thread-safe. */
final class ShardWire {
  private static final byte VERSION = 1;
  private static final Codecs CODECS = new Codecs();
  private static final Catalog NO_TABLES = CatalogVersion.empty();

  private ShardWire() {}

  static <T> byte[] encode(Class<T> type, T message) {
    byte[] body = CODECS.encode(type, message, NO_TABLES);
    return ByteBuffer.allocate(1 + body.length).put(VERSION).put(body).array();
  }

  /** Raises 0A000 for another version, and XX001 for invalid bytes. */
  static <T> T decode(Class<T> type, byte[] bytes) {
    if (bytes.length == 0 || bytes[0] != VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "a message about shards does not have version "
              + VERSION
              + "; run the same release on all nodes");
    }
    return CODECS.decode(type, Arrays.copyOfRange(bytes, 1, bytes.length), NO_TABLES);
  }
}
