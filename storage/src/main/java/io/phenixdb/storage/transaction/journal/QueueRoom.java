package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Preallocates disk space ahead of a queue's writes. Chronicle writes through mappings of files
 * that are longer than what they take on the disk; where a page finds no place, that ends in a
 * fault of the process instead of an error. So zeros are written there first, as to any file.
 * Guarded by the queue.
 */
final class QueueRoom {
  /** What Chronicle writes beside an entry: two levels of indexes. */
  private static final int BESIDE_BYTES = 256 << 10;

  private static final int STEP_BYTES = 1 << 20;
  private static final byte[] ZEROS = new byte[64 << 10];

  private final Disk disk;
  private @Nullable Path file;
  private long written;
  private long room;

  QueueRoom(Disk disk) {
    this.disk = disk;
  }

  /**
   * Makes room for an entry; creates the file if it is missing.
   *
   * @throws IOException when there is none; nothing has changed for the queue
   */
  void require(Path day, int entryBytes) throws IOException {
    if (!day.equals(file)) {
      if (!disk.exists(day)) {
        disk.create(day).close();
        disk.syncFolder(Objects.requireNonNull(day.getParent()));
      }
      room = end(day);
      // Behind the last byte that is not zero there may be the zeros at the end of an entry.
      written = room == 0 ? 0 : room + JournalQueue.MAX_ENTRY_BYTES;
      file = day;
    }
    long needed = written + entryBytes + BESIDE_BYTES;
    if (needed > room) {
      try (DiskFile out = disk.open(day)) {
        for (long end = needed + STEP_BYTES; room < end; ) {
          int count = (int) Math.min(ZEROS.length, end - room);
          out.write(room, ZEROS, 0, count);
          room += count;
        }
      }
    }
  }

  /** Notes up to where Chronicle has written. */
  void written(long position) {
    written = Math.max(written, position);
  }

  /** The offset behind the last byte that is not zero, rounded up to whole steps of reading. */
  private long end(Path day) throws IOException {
    for (long end = disk.sizeBytes(day); end > 0; ) {
      long start = Math.max(0, end - ZEROS.length);
      byte[] bytes = disk.read(day, start, (int) (end - start));
      if (Arrays.mismatch(bytes, 0, bytes.length, ZEROS, 0, bytes.length) >= 0) {
        return end;
      }
      end = start;
    }
    return 0;
  }
}
