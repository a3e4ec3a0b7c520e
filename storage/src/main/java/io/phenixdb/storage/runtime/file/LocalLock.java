package io.phenixdb.storage.runtime.file;

import io.phenixdb.storage.runtime.file.Disk.DiskLock;
import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The lock of a file, against other processes and within this one.
 *
 * <p>Many systems give a lock to the process, not to the channel that asked for it: as soon as the
 * process closes <em>any</em> channel of the file, all of its locks on the file are gone, and
 * another process gets in. So a file whose lock this process holds is never opened a second time.
 */
final class LocalLock implements DiskLock {
  /** What this class has locked. As static as the locks themselves, which belong to the process. */
  private static final Set<Object> HELD = new HashSet<>();

  /**
   * Channels that found the file locked by another copy of this class, which a second class loader
   * has. Closing one would release that copy's lock; the next attempt uses it again.
   */
  private static final Map<Object, AsynchronousFileChannel> KEPT_OPEN = new HashMap<>();

  private final Object key;
  private final AsynchronousFileChannel channel;

  private LocalLock(Object key, AsynchronousFileChannel channel) {
    this.key = key;
    this.channel = channel;
  }

  /** Creates the file if it is missing and locks it; null when it is already locked. */
  static @Nullable LocalLock take(Path file) throws IOException {
    return take(file, false, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** Locks a file against writers of it alone; null when one has the lock, or this process. */
  static @Nullable LocalLock share(Path file) throws IOException {
    return take(file, true, StandardOpenOption.READ);
  }

  private static @Nullable LocalLock take(Path file, boolean shared, StandardOpenOption... options)
      throws IOException {
    Object key = key(file);
    Object keptKey = Map.entry(key, shared);
    synchronized (HELD) {
      if (HELD.contains(key)) {
        return null;
      }
      AsynchronousFileChannel kept = KEPT_OPEN.remove(keptKey);
      AsynchronousFileChannel channel =
          kept != null ? kept : AsynchronousFileChannel.open(file, options);
      FileLock lock;
      try {
        lock = channel.tryLock(0, Long.MAX_VALUE, shared);
      } catch (OverlappingFileLockException e) {
        KEPT_OPEN.put(keptKey, channel);
        return null;
      } catch (IOException e) {
        channel.close();
        throw e;
      }
      if (lock == null) {
        channel.close();
        return null;
      }
      HELD.add(key);
      return new LocalLock(key, channel);
    }
  }

  /** The same for each path that leads to the file: links, mounts, letters of another case. */
  private static Object key(Path file) throws IOException {
    Path folder = Objects.requireNonNull(file.toAbsolutePath().getParent());
    Object folderKey = Files.readAttributes(folder, BasicFileAttributes.class).fileKey();
    return Map.entry(
        folderKey == null ? folder.toRealPath() : folderKey,
        Objects.requireNonNull(file.getFileName()).toString());
  }

  /** Closing the channel releases the lock. */
  @Override
  public void close() throws IOException {
    synchronized (HELD) {
      if (channel.isOpen()) {
        channel.close();
        HELD.remove(key);
      }
    }
  }
}
