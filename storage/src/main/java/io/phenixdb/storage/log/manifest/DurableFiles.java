package io.phenixdb.storage.log.manifest;

import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Objects;

/** Writes files such that they survive a power failure, whole or not at all. Stateless. */
public final class DurableFiles {
  private static final int CHUNK_BYTES = 1 << 20;

  private DurableFiles() {}

  /** Puts content in place of a file: temporary file, sync, rename, sync of the folder. */
  public static void replace(Disk disk, Path file, byte[] content) throws IOException {
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try (DiskFile out = disk.create(temporary)) {
      out.write(0, content, 0, content.length);
      out.force();
    }
    rename(disk, temporary, file);
  }

  /** Copies a file under another name; its folder is not synced. */
  public static void copy(Disk disk, Path from, Path to) throws IOException {
    disk.rename(copyBeside(disk, from, to), to);
  }

  /** Writes and syncs a copy of a file under a temporary name beside a target, and returns that. */
  public static Path copyBeside(Disk disk, Path from, Path to) throws IOException {
    Path temporary = to.resolveSibling(to.getFileName() + ".tmp");
    byte[] chunk = new byte[CHUNK_BYTES];
    try (InputStream in = disk.stream(from);
        DiskFile out = disk.create(temporary)) {
      long offset = 0;
      for (int read = in.read(chunk); read >= 0; read = in.read(chunk)) {
        out.write(offset, chunk, 0, read);
        offset += read;
      }
      out.force();
    }
    return temporary;
  }

  /** Renames a synced file over another one and syncs the folder. */
  public static void rename(Disk disk, Path from, Path to) throws IOException {
    disk.rename(from, to);
    disk.syncFolder(Objects.requireNonNull(to.getParent()));
  }

  /**
   * Deletes a file, or a folder with all that it holds. A power failure brings none of the folder's
   * files back into a later one of its name.
   */
  public static void delete(Disk disk, Path path) throws IOException {
    if (disk.isFolder(path)) {
      for (Path entry : disk.entries(path)) {
        delete(disk, entry);
      }
      disk.syncFolder(path);
    }
    if (disk.exists(path)) {
      disk.delete(path);
    }
  }
}
