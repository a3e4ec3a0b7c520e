package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.engine.report.BackupProgress;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.schedule.BulkWork;
import io.phenixdb.storage.tier.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Copies files such that each is whole or absent, compares checksums on the way and counts.
 * Confined to one thread.
 */
final class FileCopy {
  private static final int CHUNK_BYTES = 1 << 20;
  private static final int OBJECT_BYTES = 4 << 20;

  private final Disk disk;
  private final Path root;
  private final BackupProgress progress;
  private final byte[] chunk = new byte[CHUNK_BYTES];
  private final Set<Path> folders = new HashSet<>();
  private long totalBytes;
  private long doneBytes;
  private long copiedBytes;

  /**
   * A copier.
   *
   * @param root the folder that is being made
   */
  FileCopy(Disk disk, Path root, BackupProgress progress) {
    this.disk = disk;
    this.root = root;
    this.progress = progress;
  }

  /** More is to be done than was known. */
  void expect(long bytes) {
    totalBytes += bytes;
  }

  /** Bytes written. */
  long copiedBytes() {
    return copiedBytes;
  }

  /** Something took no copying. */
  void skip(long bytes) {
    advance(bytes);
  }

  /** Something was written by others. */
  void written(long bytes) {
    copiedBytes += bytes;
    advance(bytes);
  }

  private void advance(long bytes) {
    BulkWork.pace();
    doneBytes += bytes;
    progress.advanced(doneBytes, Math.max(totalBytes, doneBytes));
  }

  /**
   * Copies a file and syncs the copy; its name survives a power failure after {@link #syncFolders}.
   *
   * @param sizeBytes the size that it must have, or -1 when the checksum alone tells
   * @throws DatabaseException XX001 when it has another size or checksum than expected; there is no
   *     copy then
   */
  void copy(Path from, Path to, long sizeBytes, long crc32c) throws IOException {
    write(to, out -> read(from, sizeBytes, crc32c, out));
  }

  /** The same of an object. */
  void copy(ObjectStore store, String name, Path to, long sizeBytes, long crc32c)
      throws IOException {
    write(
        to,
        out -> {
          CRC32C crc = new CRC32C();
          for (long at = 0; at < sizeBytes; at += OBJECT_BYTES) {
            int length = (int) Math.min(OBJECT_BYTES, sizeBytes - at);
            byte[] bytes = new byte[length];
            store.getRange(name, at, length).get(bytes);
            crc.update(bytes);
            out.write(at, bytes, 0, length);
            copiedBytes += length;
            advance(length);
          }
          if (crc.getValue() != crc32c) {
            throw new DatabaseException(
                SqlState.DATA_CORRUPTED,
                store.location(name) + " is damaged at offset 0: it has another checksum");
          }
        });
  }

  /** Fills a file. */
  private interface Content {
    void write(DiskFile out) throws IOException;
  }

  private void write(Path to, Content content) throws IOException {
    Path folder = Objects.requireNonNull(to.getParent());
    disk.createFolders(folder);
    Path temporary = to.resolveSibling(to.getFileName() + ".tmp");
    try (DiskFile out = disk.create(temporary)) {
      content.write(out);
      out.force();
    } catch (IOException | RuntimeException e) {
      disk.delete(temporary);
      throw e;
    }
    disk.rename(temporary, to);
    created(to);
  }

  /** Reads a file and compares. */
  void verify(Path file, long sizeBytes, long crc32c) throws IOException {
    read(file, sizeBytes, crc32c, null);
  }

  private void read(Path from, long sizeBytes, long crc32c, @Nullable DiskFile out)
      throws IOException {
    CRC32C crc = new CRC32C();
    long size = 0;
    try (InputStream in = disk.stream(from)) {
      for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
        crc.update(chunk, 0, read);
        if (out != null) {
          out.write(size, chunk, 0, read);
          copiedBytes += read;
        }
        size += read;
        advance(read);
      }
    } catch (NoSuchFileException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "file " + from + " is missing (offset 0)", e);
    }
    if ((sizeBytes >= 0 && size != sizeBytes) || crc.getValue() != crc32c) {
      throw DamageSearch.damaged(disk, from, sizeBytes, crc32c);
    }
  }

  /** The CRC32C of a small file. */
  static long checksum(Disk disk, Path file) throws IOException {
    CRC32C crc = new CRC32C();
    try (InputStream in = disk.stream(file)) {
      crc.update(in.readAllBytes());
    }
    return crc.getValue();
  }

  /** Notes a file whose folders, up to the copy's root, must be synced. */
  void created(Path file) {
    Path folder = file.getParent();
    while (folder != null && folder.startsWith(root) && folders.add(folder)) {
      folder = folder.getParent();
    }
  }

  /** Makes the names of all copies durable. */
  void syncFolders() throws IOException {
    for (Path folder : folders) {
      disk.syncFolder(folder);
    }
    folders.clear();
  }
}
