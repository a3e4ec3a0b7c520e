package io.phenixdb.storage.runtime.file;

import io.phenixdb.storage.runtime.file.Disk.DiskLock;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The lock of a file, against other processes and within this one.
 *
 * <p>POSIX gives a lock to the process, and releases it as soon as the process closes <em>any</em>
 * descriptor of the file. So this class never opens a file that it has locked. The program around
 * an embedded database may do so, for example to copy the folder. Therefore an exclusive holder
 * also writes a {@link LockOwner} into the file, and others stay out while that process lives.
 */
final class LocalLock implements DiskLock {
  /** What this class has locked. As static as the locks themselves, which belong to the process. */
  private static final Set<Key> HELD = new HashSet<>();

  /**
   * Files that were found locked by another copy of this class, which a second class loader has.
   * Closing one would release that copy's lock; the next attempt uses it again.
   */
  private static final Map<Map.Entry<Key, Boolean>, RandomAccessFile> KEPT_OPEN = new HashMap<>();

  /** The same for each path that leads to the file: links, mounts, letters of another case. */
  private record Key(String folder, String name) {
    static Key of(Path file) throws IOException {
      Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
      Object folderKey = Files.readAttributes(folder, BasicFileAttributes.class).fileKey();
      return new Key(
          (folderKey == null ? folder.toRealPath() : folderKey).toString(),
          Objects.requireNonNull(file.getFileName()).toString());
    }
  }

  private final Key key;
  private final boolean shared;

  /** Unlike a channel, it is not closed by an interrupt. */
  private final RandomAccessFile file;

  private LocalLock(Key key, boolean shared, RandomAccessFile file) {
    this.key = key;
    this.shared = shared;
    this.file = file;
  }

  /** Creates the file if it is missing and locks it; null when it is already locked. */
  static @Nullable LocalLock take(Path path) throws IOException {
    return take(path, false);
  }

  /** Locks a file against writers of it alone; null when one has the lock, or this process. */
  static @Nullable LocalLock share(Path path) throws IOException {
    return take(path, true);
  }

  private static @Nullable LocalLock take(Path path, boolean shared) throws IOException {
    Key key = Key.of(path);
    synchronized (HELD) {
      if (HELD.contains(key)) {
        return null;
      }
      RandomAccessFile kept = KEPT_OPEN.remove(Map.entry(key, shared));
      RandomAccessFile file = kept != null ? kept : open(path, shared);
      try {
        if (file.getChannel().tryLock(0, Long.MAX_VALUE, shared) == null
            || owner(file)
                .filter(other -> other.isAnotherHolderOf(path, key.folder()))
                .isPresent()) {
          file.close();
          return null;
        }
      } catch (OverlappingFileLockException e) {
        KEPT_OPEN.put(Map.entry(key, shared), file);
        return null;
      } catch (IOException e) {
        file.close();
        throw e;
      }
      if (!shared) {
        recordOwner(file, path, key);
      }
      HELD.add(key);
      return new LocalLock(key, shared, file);
    }
  }

  private static RandomAccessFile open(Path path, boolean shared) throws IOException {
    try {
      return new RandomAccessFile(path.toFile(), shared ? "r" : "rw");
    } catch (FileNotFoundException e) {
      // That exception stands for every cause. This call fails with the precise one.
      Files.newByteChannel(
              path,
              shared
                  ? Set.of(StandardOpenOption.READ)
                  : Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE))
          .close();
      throw e;
    }
  }

  private static Optional<LockOwner> owner(RandomAccessFile file) throws IOException {
    byte[] bytes = new byte[(int) Math.min(file.length(), LockOwner.MAX_BYTES)];
    file.seek(0);
    file.readFully(bytes);
    return LockOwner.decode(bytes);
  }

  /** The record needs no sync, since it matters only while its process runs. */
  private static void recordOwner(RandomAccessFile file, Path path, Key key) {
    try {
      file.setLength(0);
      file.write(LockOwner.current(key.folder()).map(LockOwner::encode).orElse(new byte[0]));
    } catch (IOException e) {
      // A database on a full disk must open, so that rows can be deleted.
      LoggerFactory.getLogger(LocalLock.class)
          .warn("cannot record the owner in {}; this process must not read that file", path, e);
    }
  }

  /** Closing the file releases the lock. */
  @Override
  public void close() throws IOException {
    synchronized (HELD) {
      if (file.getFD().valid()) {
        try (file) {
          if (!shared) {
            file.setLength(0);
          }
        } finally {
          HELD.remove(key);
        }
      }
    }
  }
}
