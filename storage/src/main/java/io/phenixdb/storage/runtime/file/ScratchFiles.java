package io.phenixdb.storage.runtime.file;

import io.phenixdb.storage.runtime.schedule.BulkWork;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mapped temporary files for data that can be rebuilt. A file is unlinked while it is in use, so a
 * crash leaves nothing behind. It is unmapped, which frees its disk space, when the engine closes
 * or finds that none of the segments returned for it is referenced. A slice of such a segment does
 * not count as a reference. Thread-safe.
 */
public final class ScratchFiles {
  /** A large file is synced after each this many bytes. */
  public static final int SYNC_BYTES = 4 << 20;

  private static final int LARGE_BYTES = 64 << 20;
  private static final int CACHE_LINE_BYTES = 64;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final int COPY_BYTES = 1 << 20;

  private final @Nullable Place place;

  private record Place(Path folder, OpenMappings mappings) {}

  /** Files in a folder, which is made when it is needed. */
  public ScratchFiles(Path folder, OpenMappings mappings) {
    this.place = new Place(folder, mappings);
  }

  private ScratchFiles() {
    this.place = null;
  }

  /**
   * Off-heap memory instead of files, for data that must not reach a disk as plaintext. It is freed
   * when it is no longer referenced.
   */
  public static ScratchFiles inMemory() {
    return new ScratchFiles();
  }

  /** Writes the content of a file from its start; called again when an interrupt came between. */
  @FunctionalInterface
  public interface Content {
    void write(Output out) throws IOException;
  }

  /** Takes all bytes of a buffer. */
  @FunctionalInterface
  private interface Sink {
    void write(ByteBuffer bytes) throws IOException;
  }

  /** Takes the bytes of a file one after the other, little endian. */
  public static final class Output {
    private final Sink sink;
    private final ByteBuffer buffer =
        ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    private final List<Long> partEnds = new ArrayList<>();
    private long flushedBytes;

    private Output(Sink sink) {
      this.sink = sink;
    }

    /** Appends eight bytes. */
    public void putLong(long value) throws IOException {
      room(Long.BYTES);
      buffer.putLong(value);
    }

    /** Appends some bytes of an array. */
    public void putBytes(byte[] bytes, int from, int count) throws IOException {
      for (int done = 0; done < count; ) {
        room(1);
        int now = Math.min(buffer.remaining(), count - done);
        buffer.put(bytes, from + done, now);
        done += now;
      }
    }

    /** Appends all of another file. */
    public void putAll(MemorySegment file) throws IOException {
      flush();
      for (long at = 0; at < file.byteSize(); ) {
        long length = Math.min(COPY_BYTES, file.byteSize() - at);
        sink.write(file.asSlice(at, length).asByteBuffer());
        at += length;
      }
      flushedBytes += file.byteSize();
    }

    /** Ends a part of the file, for {@link ScratchFiles#writeParts}. */
    public void endPart() {
      partEnds.add(flushedBytes + buffer.position());
    }

    private void room(int bytes) throws IOException {
      if (buffer.remaining() < bytes) {
        flush();
      }
    }

    private void flush() throws IOException {
      flushedBytes += buffer.position();
      buffer.flip();
      sink.write(buffer);
      buffer.clear();
      BulkWork.pace();
    }
  }

  /** A new file with this content, read only and mapped. */
  public MemorySegment write(Content content) throws IOException {
    return store(content, file -> List.of(file.asSlice(0))).getFirst();
  }

  /** The same, as one segment for each call of {@link Output#endPart}. */
  public List<MemorySegment> writeParts(Content content) throws IOException {
    List<Long> ends = new ArrayList<>();
    return store(
        out -> {
          content.write(out);
          ends.clear();
          ends.addAll(out.partEnds);
        },
        file -> {
          List<MemorySegment> parts = new ArrayList<>();
          long from = 0;
          for (long end : ends) {
            parts.add(file.asSlice(from, end - from));
            from = end;
          }
          return parts;
        });
  }

  /** Makes the segments of a file that its users refer to. */
  @FunctionalInterface
  private interface Views {
    List<MemorySegment> of(MemorySegment file);
  }

  private List<MemorySegment> store(Content content, Views views) throws IOException {
    return place == null
        ? views.of(GrowingMemory.of(content).asReadOnly())
        : map(place, content, FileChannel.MapMode.READ_ONLY, views);
  }

  /**
   * A new mapped file of zeros, to be written to. They are in the file already: a page without a
   * place on the disk would end the process.
   */
  public MemorySegment zeros(long bytes) throws IOException {
    if (place == null) {
      return allocate(bytes);
    }
    byte[] piece = new byte[(int) Math.min(BUFFER_BYTES, bytes)];
    return map(
            place,
            out -> {
              for (long written = 0; written < bytes; written += piece.length) {
                out.putBytes(piece, 0, (int) Math.min(piece.length, bytes - written));
              }
            },
            FileChannel.MapMode.READ_WRITE,
            file -> List.of(file.asSlice(0)))
        .getFirst();
  }

  /** The first bytes of a segment from here, as a slice that counts as a reference to its file. */
  public MemorySegment prefix(MemorySegment whole, long bytes) {
    MemorySegment prefix = whole.asSlice(0, bytes);
    if (place != null && whole.isMapped()) {
      place.mappings().addHolder(whole, prefix);
    }
    return prefix;
  }

  /**
   * Memory outside of the heap that lives as long as it is referenced, aligned as mapped files are:
   * a vector register is read twice as slowly across the border of a cache line.
   *
   * @throws IOException when there is none left
   */
  public static MemorySegment allocate(long bytes) throws IOException {
    try {
      return NativeMemory.allocate(bytes, CACHE_LINE_BYTES);
    } catch (OutOfMemoryError e) {
      throw new IOException("there is no memory for " + bytes + " bytes outside of the heap", e);
    }
  }

  /** Memory that grows with what is written. */
  private static final class GrowingMemory {
    private static final long FIRST_BYTES = 1 << 20;

    private MemorySegment memory;
    private long size;

    private GrowingMemory() throws IOException {
      memory = allocate(FIRST_BYTES);
    }

    static MemorySegment of(Content content) throws IOException {
      GrowingMemory grown = new GrowingMemory();
      Output out = new Output(grown::add);
      content.write(out);
      out.flush();
      MemorySegment exact = allocate(grown.size);
      return exact.copyFrom(grown.memory.asSlice(0, grown.size));
    }

    private void add(ByteBuffer bytes) throws IOException {
      int count = bytes.remaining();
      if (size + count > memory.byteSize()) {
        MemorySegment larger = allocate(2 * memory.byteSize());
        memory = larger.copyFrom(memory.asSlice(0, size));
      }
      memory.asSlice(size, count).copyFrom(MemorySegment.ofBuffer(bytes));
      bytes.position(bytes.limit());
      size += count;
    }
  }

  /**
   * Writes large files, and those of {@link BulkWork}, to the disk in small steps. The operating
   * system would write them in one burst, and the syncs of the commit log would wait for that.
   */
  private static final class FileSink implements Sink {
    private final FileChannel channel;
    private long bytesUntilSync;

    FileSink(FileChannel channel, boolean immutable) {
      this.channel = channel;
      this.bytesUntilSync =
          !immutable ? Long.MAX_VALUE : BulkWork.isCurrent() ? SYNC_BYTES : LARGE_BYTES;
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
      while (bytes.hasRemaining()) {
        bytesUntilSync -= channel.write(bytes);
      }
      if (bytesUntilSync <= 0) {
        channel.force(false);
        bytesUntilSync = SYNC_BYTES;
      }
    }
  }

  private static List<MemorySegment> map(
      Place place, Content content, FileChannel.MapMode mode, Views views) throws IOException {
    FileMapping mapping =
        FileMapping.of(arena -> {
          PrivateFiles.createFolders(place.folder());
          Path file = Files.createTempFile(place.folder(), "scratch-", ".tmp");
          try (FileChannel channel =
              FileChannel.open(
                  file,
                  StandardOpenOption.READ,
                  StandardOpenOption.WRITE,
                  StandardOpenOption.DELETE_ON_CLOSE)) {
            Output out = new Output(new FileSink(channel, mode == FileChannel.MapMode.READ_ONLY));
            content.write(out);
            out.flush();
            return channel.map(mode, 0, channel.size(), arena);
          }
        });
    List<MemorySegment> holders = views.of(mapping.content());
    place.mappings().addShared(mapping, holders);
    return holders;
  }
}
