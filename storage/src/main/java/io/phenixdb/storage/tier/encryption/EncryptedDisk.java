package io.phenixdb.storage.tier.encryption;

import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.DamagedFileException;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.runtime.file.FileMapping;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import io.phenixdb.storage.tier.encryption.EncryptedLayout.Header;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A disk that encrypts all new files except the {@link PlainFiles}. A file's header says whether it
 * is encrypted, so both kinds can coexist. Sizes and offsets refer to the plaintext. Encrypted
 * files are written sequentially. Thread-safe.
 */
final class EncryptedDisk extends ForwardingDisk {
  private static final long PIECE_BYTES = 1 << 20;

  private final Disk disk;
  private final DataKeys keys;

  /** The table that all new files are of; -1 when their names tell. */
  private final long tableId;

  private final PendingRewrites rewrites;

  EncryptedDisk(Disk disk, DataKeys keys) {
    this(disk, keys, -1);
  }

  EncryptedDisk(Disk disk, DataKeys keys, long tableId) {
    this(disk, keys, tableId, new PendingRewrites(() -> true));
  }

  EncryptedDisk(Disk disk, DataKeys keys, long tableId, PendingRewrites rewrites) {
    super(disk);
    this.disk = disk;
    this.keys = keys;
    this.tableId = tableId;
    this.rewrites = rewrites;
  }

  /** The key for what is written to a file from now on. */
  private DataKey key(Path file) {
    return tableId < 0 ? keys.ofFile(file) : keys.ofTable(tableId);
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    DiskFile created = disk.create(file);
    if (PlainFiles.contains(file)) {
      return created;
    }
    try {
      return EncryptedManifest.isName(file)
          ? new EncryptedManifest(created, keys.shared())
          : new EncryptedFileWriter(created, key(file));
    } catch (IOException | RuntimeException e) {
      created.close();
      throw e;
    }
  }

  /** The first bytes of a file, if it is sealed; null when it is plain. */
  private static byte @Nullable [] head(FileContent stored) throws IOException {
    if (stored.sizeBytes() < EncryptedLayout.HEADER_BYTES) {
      return null;
    }
    byte[] first = new byte[EncryptedLayout.HEADER_BYTES];
    stored.range(0, first.length).get(first);
    return EncryptedLayout.begins(first) ? first : null;
  }

  /** The sealed file in a manifest; every other file itself. */
  private static FileContent within(Path file, FileContent stored) throws IOException {
    return EncryptedManifest.isName(file) ? EncryptedManifest.stored(file, stored) : stored;
  }

  /** The content of a sealed file over its stored bytes; null when it is plain. */
  private @Nullable EncryptedContent sealed(Path file, FileContent stored) throws IOException {
    FileContent bytes = within(file, stored);
    byte[] first = head(bytes);
    if (first == null) {
      return null;
    }
    Header header = Header.read(first);
    if (header == null || header.version() > EncryptedLayout.FORMAT_VERSION) {
      throw new DamagedFileException(file, 0, "it has no header of an encrypted file");
    }
    return new EncryptedContent(file, bytes, header, keys.get(header.keyId(), file));
  }

  /**
   * Whether a file is sealed, be it damaged or not, and with the key of its schema if it has one.
   */
  boolean isRightlySealed(Path file) throws IOException {
    byte[] first = head(within(file, new Ranges(file)));
    Header header = first == null ? null : Header.read(first);
    int wanted = key(file).id();
    return first != null
        && (header == null || wanted == keys.shared().id() || header.keyId() == wanted);
  }

  /** The number of the data key of a file; -1 for a plain or damaged one. */
  int keyId(Path file) throws IOException {
    byte[] first = head(within(file, new Ranges(file)));
    Header header = first == null ? null : Header.read(first);
    return header == null ? -1 : header.keyId();
  }

  private boolean awaitsRewrite(Path file) throws IOException {
    return rewrites.exist()
        && !PlainFiles.contains(file)
        && !rewrites.reading(() -> isRightlySealed(file));
  }

  /** Encrypts a file with the right key, under its name. The folder is not synced. */
  void rewrite(Path file) throws IOException {
    rewrites.replace(disk, DurableFiles.copyBeside(this, file, file), file);
  }

  @Override
  public FileContent ranges(Path file) throws IOException {
    if (awaitsRewrite(file)) {
      return rewrites.content(this, file);
    }
    FileContent stored = disk.ranges(file);
    try {
      EncryptedContent content = PlainFiles.contains(file) ? null : sealed(file, stored);
      return content == null ? stored : content;
    } catch (IOException | RuntimeException e) {
      stored.close();
      throw e;
    }
  }

  /** The content of a sealed file read bit by bit; null when it is plain. */
  private @Nullable EncryptedContent opened(Path file) throws IOException {
    return PlainFiles.contains(file) ? null : sealed(file, new Ranges(file));
  }

  @Override
  public long sizeBytes(Path file) throws IOException {
    return rewrites.reading(() ->
        opened(file) instanceof EncryptedContent content
            ? content.sizeBytes()
            : disk.sizeBytes(file));
  }

  /** A file that is encrypted, or soon will be, is copied to memory. */
  @Override
  public FileMapping map(Path file) throws IOException {
    FileContent content = awaitsRewrite(file) ? rewrites.content(this, file) : opened(file);
    if (content == null) {
      return disk.map(file);
    }
    try (content) {
      MemorySegment memory = ScratchFiles.allocate(content.sizeBytes());
      for (long at = 0; at < content.sizeBytes(); at += PIECE_BYTES) {
        int count = (int) Math.min(PIECE_BYTES, content.sizeBytes() - at);
        memory.asSlice(at, count).copyFrom(MemorySegment.ofBuffer(content.range(at, count)));
      }
      return FileMapping.copied(memory);
    }
  }

  @Override
  public byte[] read(Path file, long offsetBytes, int lengthBytes) throws IOException {
    return rewrites.reading(() ->
        opened(file) instanceof EncryptedContent content
            ? content.read(offsetBytes, lengthBytes)
            : disk.read(file, offsetBytes, lengthBytes));
  }

  @Override
  public InputStream stream(Path file) throws IOException {
    EncryptedContent content = opened(file);
    return content == null ? disk.stream(file) : new ContentStream(content);
  }

  /** Reads each range of a file when it is asked for. */
  private final class Ranges implements FileContent {
    private final Path file;
    private final long sizeBytes;

    Ranges(Path file) throws IOException {
      this.file = file;
      this.sizeBytes = disk.sizeBytes(file);
    }

    @Override
    public long sizeBytes() {
      return sizeBytes;
    }

    @Override
    public ByteBuffer range(long offsetBytes, int lengthBytes) throws IOException {
      return ByteBuffer.wrap(disk.read(file, offsetBytes, lengthBytes));
    }
  }
}
