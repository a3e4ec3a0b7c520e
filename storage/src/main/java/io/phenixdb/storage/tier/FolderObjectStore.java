package io.phenixdb.storage.tier;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.runtime.file.FileContent;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.runtime.file.OpenMappings;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Objects as files of a folder.
 *
 * <p>A store with mappings maps each file once, and its ranges are views that end when the object
 * is deleted. Otherwise each range is one read.
 */
public final class FolderObjectStore implements ObjectStore {
  private static final int COPY_BYTES = 1 << 18;

  private final Disk disk;
  private final Path folder;
  private final @Nullable OpenMappings open;
  private final Map<String, FileContent> mappings = new ConcurrentHashMap<>();

  /** The mappings of damaged files that were replaced while others may have been reading them. */
  private final Map<FileContent, String> replaced = new ConcurrentHashMap<>();

  /** A store over a folder, which is created when it is first written to. */
  public FolderObjectStore(Disk disk, Path folder) {
    this(disk, folder, null);
  }

  /** The same, with mapped files unless their owner is null. */
  public FolderObjectStore(Disk disk, Path folder, @Nullable OpenMappings open) {
    this.disk = disk;
    this.folder = folder;
    this.open = open;
  }

  private Path path(String name) {
    Path path = folder.resolve(name).normalize();
    if (!path.startsWith(folder.normalize())) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "object name " + name + " leads out of " + folder);
    }
    return path;
  }

  /**
   * Stores the objects with a name prefix in another folder, and creates that folder.
   *
   * @param prefix ends with {@code /}; no such object exists
   */
  public void place(String prefix, Path target) {
    Path link = path(prefix);
    try {
      // The folder around it may hold a mirror for other programs.
      LocalDisk.forExports().createFolders(Objects.requireNonNull(target.getParent()));
      disk.createFolders(target);
      disk.createFolders(Objects.requireNonNull(link.getParent()));
      disk.linkFolder(target, link);
      disk.syncFolder(Objects.requireNonNull(link.getParent()));
    } catch (IOException e) {
      throw DiskFailure.of("cannot use the folder " + target, e);
    }
  }

  private static DatabaseException failed(String what, Path path, IOException e) {
    if (e instanceof NoSuchFileException || e instanceof java.io.FileNotFoundException) {
      return new DatabaseException(
          SqlState.DATA_CORRUPTED, "file " + path + " is missing; restore it from a backup", e);
    }
    return DiskFailure.of("cannot " + what + " " + path, e);
  }

  @Override
  public void put(String name, StoredImage image) {
    Path path = path(name);
    try {
      disk.createFolders(Objects.requireNonNull(path.getParent()));
      if (image instanceof StoredImage.InFile file && moved(file.path(), path)) {
        return;
      }
      Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
      try (InputStream in = image.open();
          DiskFile out = disk.create(temporary)) {
        byte[] buffer = new byte[COPY_BYTES];
        long at = 0;
        for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
          out.write(at, buffer, 0, count);
          at += count;
        }
        out.force();
      }
      DurableFiles.rename(disk, temporary, path);
    } catch (IOException e) {
      throw failed("write", path, e);
    } finally {
      if (mappings.remove(name) instanceof FileContent damaged) {
        replaced.put(damaged, name);
      }
    }
  }

  private boolean moved(Path from, Path to) throws IOException {
    try {
      DurableFiles.rename(disk, from, to);
      return true;
    } catch (AtomicMoveNotSupportedException e) {
      return false;
    }
  }

  @Override
  public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
    // Without a path, which costs more than the reading.
    FileContent known = mappings.get(name);
    try {
      if (known != null) {
        return known.range(offsetBytes, lengthBytes);
      }
      Path path = path(name);
      return open != null
          ? content(name, path, open).range(offsetBytes, lengthBytes)
          : ByteBuffer.wrap(disk.read(path, offsetBytes, lengthBytes));
    } catch (UncheckedIOException e) {
      throw failed("read", path(name), Objects.requireNonNull(e.getCause()));
    } catch (EOFException | IndexOutOfBoundsException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED,
          "file " + path(name) + " is damaged at offset " + offsetBytes + ": it is cut off",
          e);
    } catch (IOException e) {
      throw failed("read", path(name), e);
    }
  }

  private FileContent content(String name, Path path, OpenMappings owner) {
    return mappings.computeIfAbsent(
        name,
        key -> {
          try {
            return owner.add(disk.ranges(path));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  @Override
  public long sizeBytes(String name) {
    Path path = path(name);
    try {
      return disk.sizeBytes(path);
    } catch (IOException e) {
      throw failed("read", path, e);
    }
  }

  private void unmap(String name, OpenMappings owner) {
    if (mappings.remove(name) instanceof FileContent content) {
      owner.release(content);
    }
    replaced.forEach((content, of) -> {
      if (of.equals(name) && replaced.remove(content, name)) {
        owner.release(content);
      }
    });
  }

  @Override
  public void delete(String name) {
    if (open != null) {
      unmap(name, open);
    }
    Path path = path(name);
    try {
      disk.delete(path);
    } catch (IOException e) {
      throw failed("delete", path, e);
    }
  }

  @Override
  public List<String> list() {
    List<String> names = new ArrayList<>();
    try {
      list(folder, names);
    } catch (IOException e) {
      throw failed("list", folder, e);
    }
    return names;
  }

  private void list(Path parent, List<String> names) throws IOException {
    if (disk.isFolder(parent)) {
      for (Path entry : disk.entries(parent)) {
        if (disk.isFolder(entry)) {
          list(entry, names);
        } else if (disk.exists(entry)) { // else a link to a folder that is not mounted
          names.add(folder.relativize(entry).toString().replace('\\', '/'));
        }
      }
    }
  }

  @Override
  public String location(String name) {
    return folder + "/" + name; // Asked for with each block that is read.
  }
}
