package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Crc32c;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Some codes or links of an index. A page is in memory until a large index file is saved, and is
 * then read from the mapped file. Its content never changes after it was given to a {@link
 * StructureWriter}. Thread-safe.
 *
 * <p>A page of a file that was opened is verified when it is first read. A damaged page reads as
 * zeros and notifies its index, so that a commit that reads it does not fail.
 */
public final class Page {
  private static final Logger LOGGER = LoggerFactory.getLogger(Page.class);

  /** Pages of at least this size start at a cache line of their file. */
  private static final int ALIGNED_FROM_BYTES = 1 << 16;

  private static final int CACHE_LINE_BYTES = 64;

  private final int lengthBytes;
  private volatile byte @Nullable [] array;
  private volatile @Nullable ByteBuffer buffer;
  private volatile @Nullable IntBuffer ints;
  private @Nullable MappedFile file;
  private long offsetBytes;

  /** A file in which each page is followed by its CRC32C. */
  record MappedFile(StructureReader.Source content, String location, Runnable onDamage) {}

  /** A page on the heap. */
  public Page(byte[] content) {
    this.lengthBytes = content.length;
    this.array = content;
  }

  /** A page outside the heap. */
  public Page(ByteBuffer content) {
    this.lengthBytes = content.limit();
    this.buffer = content;
  }

  Page(MappedFile file, long offsetBytes, int lengthBytes) {
    this.lengthBytes = lengthBytes;
    this.file = file;
    this.offsetBytes = offsetBytes;
  }

  /** Zeroed little-endian memory outside the heap, which lives as long as it is referred to. */
  public static ByteBuffer allocate(int lengthBytes) {
    try {
      return ScratchFiles.allocate(lengthBytes).asByteBuffer().order(ByteOrder.LITTLE_ENDIAN);
    } catch (IOException e) {
      throw new DatabaseException(
          SqlState.OUT_OF_MEMORY, "there is no memory outside of the heap for a vector index", e);
    }
  }

  /** Where a page starts in a file whose previous content ends at an offset. */
  static long start(long offsetBytes, int lengthBytes) {
    return lengthBytes < ALIGNED_FROM_BYTES
        ? offsetBytes
        : (offsetBytes + CACHE_LINE_BYTES - 1) & -CACHE_LINE_BYTES;
  }

  /** Whether the bytes of a page match the checksum that follows them. */
  static boolean isIntact(ByteBuffer stored) {
    int length = stored.limit() - Integer.BYTES;
    return Crc32c.of(stored.slice(0, length))
        == stored.order(ByteOrder.LITTLE_ENDIAN).getInt(length);
  }

  public int lengthBytes() {
    return lengthBytes;
  }

  /** The content if it is on the heap; not to be changed. */
  public byte @Nullable [] array() {
    return array;
  }

  /** Copies some of the content to an array. */
  public void copy(int from, byte[] out, int offset, int count) {
    if (array instanceof byte[] bytes) {
      System.arraycopy(bytes, from, out, offset, count);
    } else {
      (buffer instanceof ByteBuffer known ? known : load()).get(from, out, offset, count);
    }
  }

  /** The content of a page outside the heap, for absolute reads. */
  public IntBuffer ints() {
    IntBuffer known = ints;
    return known != null ? known : loadInts();
  }

  private synchronized IntBuffer loadInts() {
    IntBuffer view = load().asReadOnlyBuffer().order(ByteOrder.LITTLE_ENDIAN).asIntBuffer();
    ints = view;
    return view;
  }

  private synchronized ByteBuffer load() {
    if (buffer instanceof ByteBuffer known) {
      return known;
    }
    ByteBuffer loaded = verified() instanceof ByteBuffer stored ? stored : allocate(lengthBytes);
    buffer = loaded;
    return loaded;
  }

  private @Nullable ByteBuffer verified() {
    MappedFile mapped = Objects.requireNonNull(file);
    ByteBuffer stored = mapped.content.read(offsetBytes, lengthBytes + Integer.BYTES);
    if (isIntact(stored)) {
      return stored.slice(0, lengthBytes);
    }
    LOGGER.warn("{} is damaged at offset {}; the index is rebuilt", mapped.location, offsetBytes);
    mapped.onDamage.run();
    return null;
  }

  /**
   * The content and its checksum. A mapped page is verified again, so that damage does not get into
   * the next file.
   */
  synchronized byte[] toStored() throws IOException {
    if (file != null && verified() == null) {
      throw new IOException("a page of its previous file is damaged");
    }
    byte[] stored = new byte[lengthBytes + Integer.BYTES];
    copy(0, stored, 0, lengthBytes);
    ByteBuffer.wrap(stored)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(lengthBytes, Crc32c.of(ByteBuffer.wrap(stored, 0, lengthBytes)));
    return stored;
  }

  /** Replaces its memory or its previous file with a newly written file. */
  synchronized void moveTo(MappedFile saved, long savedOffsetBytes) {
    file = saved;
    offsetBytes = savedOffsetBytes;
    buffer = saved.content.read(savedOffsetBytes, lengthBytes);
    ints = null;
    array = null;
  }
}
