package io.phenixdb.storage.shard.replication;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.encryption.SharedLogCipher;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts the entries of an encrypted database: all but their heads, which have format version
 * {@value #FORMAT_VERSION} then. Those of an unencrypted database are unchanged. Thread-safe.
 */
final class EntryCipher {
  static final byte FORMAT_VERSION = 2;

  private final @Nullable SharedLogCipher keys;

  /** With the keys of a database; null for a plain one. */
  EntryCipher(@Nullable SharedLogCipher keys) {
    this.keys = keys;
  }

  boolean isOn() {
    return keys != null;
  }

  /** What an entry grows by. */
  int extraBytes() {
    return keys == null ? 0 : SharedLogCipher.EXTRA_BYTES;
  }

  /** An entry of {@link EntryWriter} as it goes into the shared log. */
  ByteBuffer seal(ByteBuffer entry) {
    if (keys == null) {
      return entry;
    }
    byte[] head = Arrays.copyOf(entry.array(), EntryWriter.HEADER_BYTES);
    head[0] = FORMAT_VERSION;
    byte[] sealed = keys.seal(entry.array(), head.length, entry.limit() - head.length, head);
    return ByteBuffer.allocate(head.length + sealed.length).put(head).put(sealed).flip();
  }

  /**
   * An entry of the shared log as {@link EntryReader} takes it.
   *
   * @throws DatabaseException 0A000 when only one of it and the database is encrypted, XX001
   */
  ByteBuffer open(ByteBuffer entry) {
    byte version = entry.remaining() < EntryWriter.HEADER_BYTES ? 0 : entry.get(entry.position());
    if (version == (keys == null ? FORMAT_VERSION : EntryWriter.FORMAT_VERSION)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          "the nodes of a cluster are encrypted all or none, and this one differs from the others;"
              + " give it an empty folder, and it copies their database");
    }
    if (keys == null || version != FORMAT_VERSION) {
      return entry;
    }
    byte[] head = new byte[EntryWriter.HEADER_BYTES];
    byte[] sealed = new byte[entry.remaining() - head.length];
    entry.get(head).get(sealed);
    byte[] content = keys.open(sealed, head);
    if (content == null) {
      throw EntryReader.corrupt("an entry is not what was encrypted");
    }
    head[0] = EntryWriter.FORMAT_VERSION;
    return ByteBuffer.allocate(head.length + content.length).put(head).put(content).flip();
  }
}
