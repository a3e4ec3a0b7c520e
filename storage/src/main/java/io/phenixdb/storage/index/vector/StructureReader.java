package io.phenixdb.storage.index.vector;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Crc32c;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a {@link StructureWriter} has written, in the same order. Every frame is compared with
 * its checksum before a number of it is returned; what does not fit is XX001 with the file and the
 * offset. Confined to one thread.
 */
public final class StructureReader {
  private final Source source;
  private final String location;
  private final long sizeBytes;
  private @Nullable Source mapped;
  private Page.@Nullable MappedFile mappedFile;

  /** The end of the pages that were read; 0 before the first. */
  private long pagesEnd;

  /** The bytes from {@link #windowStart} on, so that small pages do not cost a read each. */
  private ByteBuffer window = ByteBuffer.allocate(0);

  private long windowStart;
  private long offset;
  private ByteBuffer frame = ByteBuffer.allocate(0);

  /** The bytes of a file. */
  @FunctionalInterface
  public interface Source {
    /**
     * Some bytes.
     *
     * @throws DatabaseException XX001 when the file is shorter or missing
     */
    ByteBuffer read(long offsetBytes, int lengthBytes);
  }

  /**
   * A reader from the start of a file.
   *
   * @param location the file, for messages
   */
  public StructureReader(Source source, String location, long sizeBytes) {
    this.source = source;
    this.location = location;
    this.sizeBytes = sizeBytes;
  }

  /** Bytes of the file: at most about what its content takes in memory. */
  public long sizeBytes() {
    return sizeBytes;
  }

  /** The error for a structure that cannot be right. */
  public DatabaseException damaged(String what) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED, location + " is damaged at offset " + offset + ": " + what);
  }

  private ByteBuffer next() {
    if (!frame.hasRemaining()) {
      ByteBuffer header =
          source.read(offset, StructureWriter.HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
      int length = header.getInt();
      int checksum = header.getInt();
      if (length < 1 || length > StructureWriter.FRAME_BYTES) {
        throw damaged("a frame of " + length + " bytes");
      }
      ByteBuffer payload = source.read(offset + StructureWriter.HEADER_BYTES, length);
      if (Crc32c.of(payload.duplicate()) != checksum) {
        throw damaged("a frame has another checksum than it says");
      }
      frame = payload.order(ByteOrder.LITTLE_ENDIAN);
      offset += StructureWriter.HEADER_BYTES + length;
    }
    return frame;
  }

  private ByteBuffer next(int bytes) {
    if (next().remaining() < bytes) {
      throw damaged("a number is cut in two");
    }
    return frame;
  }

  /** The next number of 32 bits. */
  public int readInt() {
    return next(Integer.BYTES).getInt();
  }

  /** The next number of 32 bits, which must be from {@code least} to {@code most}. */
  public int readInt(int least, int most) {
    int value = readInt();
    if (value < least || value > most) {
      throw damaged(value + " is not between " + least + " and " + most);
    }
    return value;
  }

  /** The next number of 64 bits. */
  public long readLong() {
    return next(Long.BYTES).getLong();
  }

  /** The next number of double precision. */
  public double readDouble() {
    return next(Double.BYTES).getDouble();
  }

  /** Fills the first places of an array. */
  public void readBytes(byte[] into, int count) {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, next(1).remaining());
      frame.get(into, at, part);
      at += part;
    }
  }

  /** Fills the first places of an array. */
  public void readInts(int[] into, int count) {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, next(Integer.BYTES).remaining() / Integer.BYTES);
      frame.asIntBuffer().get(into, at, part);
      frame.position(frame.position() + part * Integer.BYTES);
      at += part;
    }
  }

  /** Fills the first places of an array. */
  public void readLongs(long[] into, int count) {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, next(Long.BYTES).remaining() / Long.BYTES);
      frame.asLongBuffer().get(into, at, part);
      frame.position(frame.position() + part * Long.BYTES);
      at += part;
    }
  }

  /** Fills the first places of an array. */
  public void readFloats(float[] into, int count) {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, next(Float.BYTES).remaining() / Float.BYTES);
      frame.asFloatBuffer().get(into, at, part);
      frame.position(frame.position() + part * Float.BYTES);
      at += part;
    }
  }

  /** Offers a mapping of the file, in which pages can stay. */
  public void offerMapping(Source content) {
    mapped = content;
  }

  /**
   * Leaves the following pages in the mapped file, if there is one, and sets what runs when one
   * turns out to be damaged.
   */
  public void mapPages(Runnable onDamage) {
    mappedFile = mapped == null ? null : new Page.MappedFile(mapped, location, onDamage);
  }

  /**
   * The next page.
   *
   * @param onHeap where it is copied to unless it is mapped
   */
  public Page readPage(int lengthBytes, boolean onHeap) {
    long start = Page.start(pagesEnd == 0 ? pagesStart() : pagesEnd, lengthBytes);
    int storedBytes = lengthBytes + Integer.BYTES;
    pagesEnd = start + storedBytes;
    if (pagesEnd > sizeBytes) {
      throw damaged("a page ends after the file");
    }
    if (mappedFile != null) {
      return new Page(mappedFile, start, lengthBytes);
    }
    if (pagesEnd > windowStart + window.limit()) {
      windowStart = start;
      window =
          source
              .read(
                  start,
                  (int)
                      Math.min(
                          sizeBytes - start, Math.max(storedBytes, StructureWriter.FRAME_BYTES)))
              .slice();
    }
    ByteBuffer stored = window.slice((int) (start - windowStart), storedBytes);
    if (!Page.isIntact(stored)) {
      throw damaged("the page at offset " + start + " has another checksum");
    }
    ByteBuffer copy = onHeap ? ByteBuffer.allocate(lengthBytes) : Page.allocate(lengthBytes);
    copy.put(0, stored, 0, lengthBytes);
    return onHeap ? new Page(copy.array()) : new Page(copy);
  }

  private long pagesStart() {
    ByteBuffer trailer =
        source
            .read(sizeBytes - StructureWriter.TRAILER_BYTES, StructureWriter.TRAILER_BYTES)
            .order(ByteOrder.LITTLE_ENDIAN);
    long start = trailer.getLong();
    if (start < offset || start > sizeBytes || trailer.getLong() != ~start) {
      throw damaged("its trailer does not locate the pages");
    }
    return start;
  }

  /** The next floats, in a new array. */
  public float[] readFloats(int count) {
    float[] values = new float[count];
    readFloats(values, count);
    return values;
  }
}
