package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Crc32c;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Checksums of a closed queue's files, since Chronicle has none and a flipped bit in its metadata
 * may crash the process. Used by one thread at a time.
 *
 * <ol>
 *   <li>Closing a queue seals each of its files: {@code NAME.seal} beside it has the CRC32C of each
 *       page of {@value #PAGE_BYTES} bytes.
 *   <li>Opening verifies and breaks the seals of the files that may be written, the newest day and
 *       the metadata, before Chronicle sees them. The seals of earlier days stay.
 *   <li>A day that a crash has ended is sealed with the number of its entries that count. It is
 *       never written again.
 *   <li>A check of the database verifies the existing seals.
 * </ol>
 */
final class QueueChecksums {
  static final int MAGIC = 0x4C535850;

  /** Of a day all of whose entries count. */
  static final int FORMAT_VERSION = 1;

  /** Of a day that a crash has ended: the number of entries follows the size. */
  static final int ENDED_VERSION = 2;

  /** What {@link #entries} says of a day that was closed. */
  static final long ALL = Long.MAX_VALUE;

  /** What {@link #entries} says of a day that has no seal. */
  static final long UNSEALED = -1;

  private static final int PAGE_BYTES = 64 << 10;
  private static final String SUFFIX = ".seal";
  private static final String DAY = ".cq4";

  private final Disk disk;
  private final Path folder;

  /** What a seal says. */
  private record Seal(long sizeBytes, long entries, int[] pages) {}

  /** The seals of a queue's folder. */
  QueueChecksums(Disk disk, Path folder) {
    this.disk = disk;
    this.folder = folder;
  }

  private static Path seal(Path file) {
    return file.resolveSibling(file.getFileName() + SUFFIX);
  }

  private List<Path> files(String ending) throws IOException {
    return disk.entries(folder).stream().filter(file -> file.toString().endsWith(ending)).toList();
  }

  /** The files of entries, by ascending day. */
  List<Path> days() throws IOException {
    return files(DAY);
  }

  /** What Chronicle keeps beside the days. */
  Path metadata() {
    return folder.resolve("metadata.cq4t");
  }

  /** How many entries of a file count, {@link #ALL} or {@link #UNSEALED}. */
  long entries(Path file) throws IOException {
    return disk.exists(seal(file)) ? read(seal(file)).entries() : UNSEALED;
  }

  /** The files that an open queue may write: the newest day unless it was ended, the metadata. */
  private List<Path> writable() throws IOException {
    List<Path> files = new ArrayList<>(files(DAY + "t"));
    List<Path> days = days();
    if (!days.isEmpty() && entries(days.getLast()) == ALL) {
      files.add(days.getLast());
    }
    return files;
  }

  /**
   * Verifies the files that are about to be written and breaks their seals.
   *
   * @throws DatabaseException XX001 naming file and offset
   */
  void open() throws IOException {
    // All before the first seal is broken: a queue that is refused stays as it is.
    List<Path> writable = writable();
    for (Path file : writable) {
      verify(file);
    }
    for (Path file : writable) {
      disk.delete(seal(file));
    }
    if (!writable.isEmpty()) {
      // A seal that a power failure brought back would call the changes to come damage.
      disk.syncFolder(folder);
    }
  }

  /**
   * Seals the files that have no seal, but for some; the queue is closed and its files are synced.
   */
  void close(List<Path> except) throws IOException {
    for (Path file : days()) {
      if (!except.contains(file)) {
        seal(file, ALL);
      }
    }
    seal(metadata(), ALL);
    disk.syncFolder(folder);
  }

  /** Removes the seal of a file that is gone. */
  void forget(Path file) throws IOException {
    disk.delete(seal(file));
  }

  /** Verifies every file that has a seal; a sentence for each that is damaged. */
  List<String> verify() throws IOException {
    List<String> problems = new ArrayList<>();
    for (Path file : disk.entries(folder)) {
      try {
        if (disk.exists(seal(file))) {
          verify(file);
        }
      } catch (DatabaseException e) {
        problems.add(String.valueOf(e.getMessage()));
      }
    }
    return problems;
  }

  /** Seals a file unless it has a seal; {@code entries} of it count, or {@link #ALL}. */
  void seal(Path file, long entries) throws IOException {
    if (!disk.exists(file) || disk.exists(seal(file))) {
      return;
    }
    ByteWriter out = new ByteWriter(1024);
    out.putInt(MAGIC);
    out.putInt(entries == ALL ? FORMAT_VERSION : ENDED_VERSION);
    out.putLong(disk.sizeBytes(file));
    if (entries != ALL) {
      out.putLong(entries);
    }
    for (int crc : pages(file)) {
      out.putInt(crc);
    }
    out.putInt(Crc32c.of(out.array(), out.size()));
    Path temporary = file.resolveSibling(file.getFileName() + SUFFIX + ".tmp");
    try (DiskFile sealed = disk.create(temporary)) {
      sealed.write(0, out.array(), 0, out.size());
      sealed.force();
    }
    disk.rename(temporary, seal(file));
  }

  private int[] pages(Path file) throws IOException {
    int[] pages = new int[Math.toIntExact((disk.sizeBytes(file) + PAGE_BYTES - 1) / PAGE_BYTES)];
    try (InputStream in = disk.stream(file)) {
      byte[] page = new byte[PAGE_BYTES];
      CRC32C crc = new CRC32C();
      for (int i = 0; i < pages.length; i++) {
        crc.reset();
        crc.update(page, 0, in.readNBytes(page, 0, PAGE_BYTES));
        pages[i] = (int) crc.getValue();
      }
    }
    return pages;
  }

  private Seal read(Path seal) throws IOException {
    byte[] bytes = disk.read(seal, 0, Math.toIntExact(disk.sizeBytes(seal)));
    int end = bytes.length - Integer.BYTES;
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    if (end < 16 || in.getInt(end) != Crc32c.of(bytes, Math.max(0, end)) || in.getInt() != MAGIC) {
      throw damaged(seal, 0);
    }
    int version = in.getInt();
    if (version != FORMAT_VERSION && version != ENDED_VERSION) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          seal + " has format version " + version + "; open the database with a newer release");
    }
    long size = in.getLong();
    long entries = version == FORMAT_VERSION ? ALL : in.getLong();
    int[] pages = new int[(end - in.position()) / Integer.BYTES];
    in.asIntBuffer().get(pages);
    return new Seal(size, entries, pages);
  }

  private void verify(Path file) throws IOException {
    if (!disk.exists(seal(file))) {
      return;
    }
    Seal seal = read(seal(file));
    long size = disk.sizeBytes(file);
    if (seal.sizeBytes() != size) {
      throw damaged(file, Math.min(seal.sizeBytes(), size));
    }
    int[] pages = pages(file);
    int same = Arrays.mismatch(seal.pages(), pages);
    if (same >= 0) {
      throw damaged(file, (long) same * PAGE_BYTES);
    }
  }

  private static DatabaseException damaged(Path file, long offset) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        "the journal is damaged: "
            + file
            + " was changed at offset "
            + offset
            + " or later, after the database had closed it");
  }
}
