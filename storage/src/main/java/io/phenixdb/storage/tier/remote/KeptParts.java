package io.phenixdb.storage.tier.remote;

import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Crc32c;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.tier.ObjectStore;
import io.phenixdb.storage.tier.ObjectStore.Span;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parts of a stored object that stay on the local disk, so that a database opens and knows its keys
 * without a request. The file is described in docs/formats/remote-tier.md. Thread-safe.
 */
final class KeptParts {
  private static final int MAGIC = 0x504B5850; // "PXKP"
  private static final int VERSION = 1;
  private static final int HEADER_BYTES = 20;
  private static final int ENTRY_BYTES = 12;

  private final Disk disk;
  private final Path file;
  private final long sizeBytes;

  /** By ascending offset in the object: the parts, and where their bytes begin in the file. */
  private final long[] offsets;

  private final int[] lengths;
  private final long[] fileOffsets;

  private KeptParts(Disk disk, Path file, long sizeBytes, List<Span> spans) {
    this.disk = disk;
    this.file = file;
    this.sizeBytes = sizeBytes;
    this.offsets = spans.stream().mapToLong(Span::offsetBytes).toArray();
    this.lengths = spans.stream().mapToInt(Span::lengthBytes).toArray();
    this.fileOffsets = new long[spans.size()];
    long at = HEADER_BYTES + (long) ENTRY_BYTES * spans.size() + Integer.BYTES;
    for (int i = 0; i < fileOffsets.length; i++) {
      fileOffsets[i] = at;
      at += lengths[i];
    }
  }

  /** The size of the whole object. */
  long sizeBytes() {
    return sizeBytes;
  }

  /** Some bytes of the object, or null when they are not kept. */
  @Nullable ByteBuffer find(Span wanted) throws IOException {
    int part = part(wanted);
    return part < 0
        ? null
        : ByteBuffer.wrap(
            disk.read(
                file,
                fileOffsets[part] + wanted.offsetBytes() - offsets[part],
                wanted.lengthBytes()));
  }

  /** Whether some bytes are kept. */
  boolean holds(Span wanted) {
    return part(wanted) >= 0;
  }

  /** The part that has some bytes, or -1. */
  private int part(Span wanted) {
    int found = Arrays.binarySearch(offsets, wanted.offsetBytes());
    int nearest = found >= 0 ? found : -found - 2;
    return nearest >= 0 && offsets[nearest] + lengths[nearest] >= wanted.endBytes() ? nearest : -1;
  }

  /**
   * Writes them.
   *
   * @param spans ascending, without overlap
   */
  static KeptParts write(
      Disk disk, Path file, ObjectStore store, String name, long sizeBytes, List<Span> spans)
      throws IOException {
    ByteBuffer head =
        ByteBuffer.allocate(HEADER_BYTES + ENTRY_BYTES * spans.size() + Integer.BYTES)
            .order(ByteOrder.LITTLE_ENDIAN);
    head.putInt(MAGIC).putInt(VERSION).putLong(sizeBytes).putInt(spans.size());
    spans.forEach(span -> head.putLong(span.offsetBytes()).putInt(span.lengthBytes()));
    head.putInt(Crc32c.of(head.array(), head.position()));
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try (DiskFile out = disk.create(temporary)) {
      out.write(0, head.array(), 0, head.position());
      long at = head.position();
      for (Span span : spans) {
        byte[] bytes = new byte[span.lengthBytes()];
        store.getRange(name, span.offsetBytes(), span.lengthBytes()).get(bytes);
        out.write(at, bytes, 0, bytes.length);
        at += bytes.length;
      }
      out.force();
    }
    DurableFiles.rename(disk, temporary, file);
    return new KeptParts(disk, file, sizeBytes, spans);
  }

  /** Opens a file; null when it is missing, damaged or of another release: the store has it all. */
  static @Nullable KeptParts open(Disk disk, Path file) {
    if (!disk.exists(file)) {
      return null;
    }
    try {
      ByteBuffer header = read(disk, file, HEADER_BYTES);
      int count = header.getInt(16);
      if (header.getInt(0) != MAGIC || header.getInt(4) != VERSION || count < 0) {
        return null;
      }
      int length = Math.addExact(HEADER_BYTES, Math.multiplyExact(ENTRY_BYTES, count));
      ByteBuffer head = read(disk, file, Math.addExact(length, Integer.BYTES));
      if (head.getInt(length) != Crc32c.of(head.array(), length)) {
        return null;
      }
      List<Span> spans = new ArrayList<>(count);
      for (int at = HEADER_BYTES; at < length; at += ENTRY_BYTES) {
        spans.add(new Span(head.getLong(at), head.getInt(at + Long.BYTES)));
      }
      return new KeptParts(disk, file, header.getLong(8), spans);
    } catch (IOException | ArithmeticException e) {
      return null;
    }
  }

  private static ByteBuffer read(Disk disk, Path file, int length) throws IOException {
    return ByteBuffer.wrap(disk.read(file, 0, length)).order(ByteOrder.LITTLE_ENDIAN);
  }
}
