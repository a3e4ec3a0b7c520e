package io.phenixdb.storage.runtime.file;

import java.io.EOFException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A file in memory, whose ranges are views. Reading a view after {@link #close} throws {@link
 * IllegalStateException}. Native code has no such check, so it must be given copies. Thread-safe.
 */
public final class FileMapping implements FileContent {
  private final MemorySegment content;
  private final Runnable unmap;
  private final AtomicBoolean closed = new AtomicBoolean();

  /** Content that an action releases. */
  public FileMapping(MemorySegment content, Runnable unmap) {
    this.content = content;
    this.unmap = unmap;
  }

  /** Content that was copied to memory, and so keeps no file open. */
  public static FileMapping copied(MemorySegment content) {
    return new FileMapping(content.asReadOnly(), () -> {});
  }

  /** Maps a local file. */
  static FileMapping of(Path file) throws IOException {
    return of(arena -> {
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
      }
    });
  }

  /** Opens a file and maps it; called again after an interrupt. */
  @FunctionalInterface
  interface Mapper {
    MemorySegment map(Arena arena) throws IOException;
  }

  static FileMapping of(Mapper mapper) throws IOException {
    Arena arena = Arena.ofShared();
    return new FileMapping(UninterruptedMapping.of(() -> mapper.map(arena)), () -> close(arena));
  }

  private static void close(Arena arena) {
    while (arena.scope().isAlive()) {
      try {
        arena.close();
      } catch (IllegalStateException inUse) {
        Thread.yield(); // The JDK holds the arena during one checksum or system call.
      }
    }
  }

  /** All of the file. */
  public MemorySegment content() {
    return content;
  }

  @Override
  public long sizeBytes() {
    return content.byteSize();
  }

  @Override
  public ByteBuffer range(long offsetBytes, int lengthBytes) throws EOFException {
    if (offsetBytes < 0 || lengthBytes < 0 || offsetBytes > content.byteSize() - lengthBytes) {
      throw new EOFException("there are no " + lengthBytes + " bytes at " + offsetBytes);
    }
    return content.asSlice(offsetBytes, lengthBytes).asByteBuffer().asReadOnlyBuffer();
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      unmap.run();
    }
  }
}
