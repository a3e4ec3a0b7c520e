package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.log.manifest.ManifestFile;
import io.phenixdb.storage.runtime.file.DamagedFileException;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.FileContent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/**
 * Writes MANIFEST.json as text that older releases understand as far as to refuse it: a sealed file
 * in Base64 is a member of it. Confined to one thread.
 */
final class EncryptedManifest implements DiskFile {
  private static final String BEFORE =
      "{\n  \"format\": \"phenixdb\",\n  \"formatVersion\": "
          + ManifestFile.SEALED_VERSION
          + ",\n  \"sealed\": \"";

  private static final String BEHIND = "\"\n}\n";

  private final DiskFile file;
  private final HeapFile sealed = new HeapFile();
  private final EncryptedFileWriter writer;
  private boolean written;

  EncryptedManifest(DiskFile file, DataKey key) throws IOException {
    this.file = file;
    this.writer = new EncryptedFileWriter(sealed, key);
  }

  /** Whether a file is, or becomes, a manifest. */
  static boolean isName(Path file) {
    return PlainFiles.finalName(file).equals(ManifestFile.NAME);
  }

  /** The sealed file in a manifest, or the manifest itself when it is plain. */
  static FileContent stored(Path file, FileContent text) throws IOException {
    int head = BEFORE.length();
    long size = text.sizeBytes();
    if (size < head || !ascii(text, 0, head).equals(BEFORE)) {
      return text;
    }
    int length = (int) Math.min(Integer.MAX_VALUE - head, size - head - BEHIND.length());
    if (length < 0 || !ascii(text, (long) head + length, BEHIND.length()).equals(BEHIND)) {
      throw new DamagedFileException(file, size, "it has been cut off");
    }
    byte[] encoded = new byte[length];
    text.range(head, length).get(encoded);
    try {
      return new HeapContent(Base64.getDecoder().decode(encoded));
    } catch (IllegalArgumentException e) {
      throw new DamagedFileException(file, head, "it is no Base64");
    }
  }

  private static String ascii(FileContent text, long from, int count) throws IOException {
    return StandardCharsets.ISO_8859_1.decode(text.range(from, count)).toString();
  }

  /** Bytes in memory. */
  private record HeapContent(byte[] bytes) implements FileContent {
    @Override
    public long sizeBytes() {
      return bytes.length;
    }

    @Override
    public ByteBuffer range(long offsetBytes, int lengthBytes) {
      return ByteBuffer.wrap(bytes, (int) offsetBytes, lengthBytes).slice();
    }
  }

  @Override
  public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
    writer.write(offsetBytes, bytes, start, count);
  }

  private void finish() throws IOException {
    if (!written) {
      written = true;
      writer.close();
      String encoded = Base64.getEncoder().encodeToString(sealed.content());
      byte[] text = (BEFORE + encoded + BEHIND).getBytes(StandardCharsets.ISO_8859_1);
      file.write(0, text, 0, text.length);
    }
  }

  @Override
  public void force() throws IOException {
    finish();
    file.force();
  }

  @Override
  public long sizeBytes() {
    return writer.sizeBytes();
  }

  @Override
  public void close() throws IOException {
    try (DiskFile ending = file) {
      assert ending == file;
      finish();
    }
  }
}
