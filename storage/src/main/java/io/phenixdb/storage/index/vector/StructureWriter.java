package io.phenixdb.storage.index.vector;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Writes the structure of an index as numbers, little endian, in frames with a checksum each: u32
 * length of the payload, u32 CRC32C of the payload, the payload. A number never spans two frames.
 * {@link StructureReader} reads them back in the same order.
 *
 * <p>Confined to one thread. The last frame and the {@link Page}s, which follow the frames, are
 * written by {@link #finish}.
 */
public final class StructureWriter {
  /** Most bytes of a payload. */
  static final int FRAME_BYTES = 1 << 18;

  static final int HEADER_BYTES = 8;

  /** After the pages: where they start, and the complement of that. */
  static final int TRAILER_BYTES = 2 * Long.BYTES;

  private final List<Page> pages = new ArrayList<>();
  private Runnable onDamage = () -> {};
  private Runnable onMapped = () -> {};
  private long framesBytes;
  private final Sink sink;
  private final ByteBuffer frame =
      ByteBuffer.allocate(HEADER_BYTES + FRAME_BYTES).order(ByteOrder.LITTLE_ENDIAN);

  /** Where finished frames go. */
  @FunctionalInterface
  public interface Sink {
    /** Takes a frame; the array is not used again. */
    void write(byte[] bytes) throws IOException;
  }

  /** A writer to a sink. */
  public StructureWriter(Sink sink) {
    this.sink = sink;
    frame.position(HEADER_BYTES);
  }

  private ByteBuffer room(int bytes) throws IOException {
    if (frame.remaining() < bytes) {
      endFrame();
    }
    return frame;
  }

  /** Writes a number of 32 bits. */
  public void writeInt(int value) throws IOException {
    room(Integer.BYTES).putInt(value);
  }

  /** Writes a number of 64 bits. */
  public void writeLong(long value) throws IOException {
    room(Long.BYTES).putLong(value);
  }

  /** Writes a number of double precision. */
  public void writeDouble(double value) throws IOException {
    room(Double.BYTES).putDouble(value);
  }

  /** Writes the first bytes of an array. */
  public void writeBytes(byte[] values, int count) throws IOException {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, room(1).remaining());
      frame.put(values, at, part);
      at += part;
    }
  }

  /** Writes the first numbers of an array. */
  public void writeInts(int[] values, int count) throws IOException {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, room(Integer.BYTES).remaining() / Integer.BYTES);
      frame.asIntBuffer().put(values, at, part);
      frame.position(frame.position() + part * Integer.BYTES);
      at += part;
    }
  }

  /** Writes the first numbers of an array. */
  public void writeLongs(long[] values, int count) throws IOException {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, room(Long.BYTES).remaining() / Long.BYTES);
      frame.asLongBuffer().put(values, at, part);
      frame.position(frame.position() + part * Long.BYTES);
      at += part;
    }
  }

  /** Writes the first numbers of an array. */
  public void writeFloats(float[] values, int count) throws IOException {
    for (int at = 0; at < count; ) {
      int part = Math.min(count - at, room(Float.BYTES).remaining() / Float.BYTES);
      frame.asFloatBuffer().put(values, at, part);
      frame.position(frame.position() + part * Float.BYTES);
      at += part;
    }
  }

  /** Adds a page, whose length the reader must know. */
  public void writePage(Page page) {
    pages.add(page);
  }

  /** Sets what runs after {@link #mapPages}, and when a mapped page turns out to be damaged. */
  public void observePages(Runnable mapped, Runnable damaged) {
    onMapped = mapped;
    onDamage = damaged;
  }

  /** Whether {@link #mapPages} has anything to do. */
  public boolean hasPages() {
    return !pages.isEmpty();
  }

  /** Lets the pages be read from the finished file. */
  public void mapPages(StructureReader.Source mapped, String location) {
    Page.MappedFile file = new Page.MappedFile(mapped, location, onDamage);
    long end = framesBytes;
    for (Page page : pages) {
      long start = Page.start(end, page.lengthBytes());
      page.moveTo(file, start);
      end = start + page.lengthBytes() + Integer.BYTES;
    }
    onMapped.run();
  }

  /** Ends the file. */
  public void finish() throws IOException {
    endFrame();
    long end = framesBytes;
    for (Page page : pages) {
      long start = Page.start(end, page.lengthBytes());
      sink.write(new byte[(int) (start - end)]);
      sink.write(page.toStored());
      end = start + page.lengthBytes() + Integer.BYTES;
    }
    if (hasPages()) {
      sink.write(
          ByteBuffer.allocate(TRAILER_BYTES)
              .order(ByteOrder.LITTLE_ENDIAN)
              .putLong(framesBytes)
              .putLong(~framesBytes)
              .array());
    }
  }

  private void endFrame() throws IOException {
    int length = frame.position() - HEADER_BYTES;
    if (length == 0) {
      return;
    }
    CRC32C crc = new CRC32C();
    crc.update(frame.array(), HEADER_BYTES, length);
    frame.putInt(0, length).putInt(Integer.BYTES, (int) crc.getValue());
    framesBytes += frame.position();
    sink.write(Arrays.copyOf(frame.array(), frame.position()));
    frame.position(HEADER_BYTES);
  }
}
