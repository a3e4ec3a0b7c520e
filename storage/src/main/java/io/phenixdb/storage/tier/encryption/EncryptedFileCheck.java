package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.tier.encryption.EncryptedLayout.Header;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;

/** Verifies sealed files by their checksums, for which no key is needed. Stateless. */
public final class EncryptedFileCheck {
  private EncryptedFileCheck() {}

  /** What is wrong with a file, as sentences; nothing for a whole or a plain one. */
  public static List<String> problems(Disk stored, Path file) throws IOException {
    try (FileContent text = stored.ranges(file)) {
      return problems(text, file);
    }
  }

  private static List<String> problems(FileContent text, Path file) throws IOException {
    FileContent bytes =
        EncryptedManifest.isName(file) ? EncryptedManifest.stored(file, text) : text;
    if (bytes.sizeBytes() < EncryptedLayout.HEADER_BYTES) {
      return List.of();
    }
    byte[] header = new byte[EncryptedLayout.HEADER_BYTES];
    bytes.range(0, header.length).get(header);
    if (!EncryptedLayout.begins(header)) {
      return List.of();
    }
    if (Header.read(header) == null) {
      return damaged(file, 0, "its header has another checksum");
    }
    long chunks = EncryptedLayout.chunks(bytes.sizeBytes());
    for (long chunk = 0; chunk < chunks; chunk++) {
      if (!isWhole(bytes, chunk, chunk == chunks - 1)) {
        return damaged(
            file, EncryptedLayout.offset(chunk), "it has another checksum, or is cut off");
      }
    }
    return chunks == 0 ? damaged(file, bytes.sizeBytes(), "it is cut off") : List.of();
  }

  private static boolean isWhole(FileContent bytes, long chunk, boolean last) throws IOException {
    long from = EncryptedLayout.offset(chunk);
    int length = (int) (Math.min(EncryptedLayout.offset(chunk + 1), bytes.sizeBytes()) - from);
    byte[] stored = new byte[length];
    bytes.range(from, length).get(stored);
    int sealed = length - Integer.BYTES;
    return ByteBuffer.wrap(stored).order(ByteOrder.LITTLE_ENDIAN).getInt(sealed)
        == EncryptedLayout.checksum(chunk, last, stored, 0, sealed);
  }

  private static List<String> damaged(Path file, long offsetBytes, String what) {
    return List.of(file + " is damaged at offset " + offsetBytes + ": " + what);
  }
}
