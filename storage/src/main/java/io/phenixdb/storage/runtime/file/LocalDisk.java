package io.phenixdb.storage.runtime.file;

import io.phenixdb.storage.runtime.schedule.BulkWork;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The local file system, on which new files and folders are {@link PrivateFiles}. Stateless.
 *
 * <p>An interrupt of the calling thread would close a {@link FileChannel} and fail what it does,
 * and commits run on the application's threads. So reads and writes go through {@link
 * RandomAccessFile}, syncs and locks through {@link AsynchronousFileChannel}, which no interrupt
 * closes, and mappings through {@link UninterruptedMapping}.
 */
public final class LocalDisk implements Disk {
  private final boolean syncsFolders;
  private final boolean isPrivate;

  /** The file system of this machine. */
  public LocalDisk() {
    this(System.getProperty("os.name"));
  }

  /** For what other programs read: new files and folders get the modes that the umask allows. */
  public static LocalDisk forExports() {
    return new LocalDisk(System.getProperty("os.name"), false);
  }

  LocalDisk(String operatingSystem) {
    this(operatingSystem, true);
  }

  private LocalDisk(String operatingSystem, boolean isPrivate) {
    this.isPrivate = isPrivate;
    // Windows refuses to open a folder as a file. NTFS journals the changes of folders itself.
    this.syncsFolders = !operatingSystem.startsWith("Windows");
  }

  @Override
  public boolean exists(Path path) {
    return Files.exists(path);
  }

  @Override
  public boolean isFolder(Path path) {
    return Files.isDirectory(path);
  }

  @Override
  public List<Path> entries(Path folder) throws IOException {
    List<Path> paths = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      entries.forEach(paths::add);
    }
    paths.sort(null);
    return paths;
  }

  @Override
  public void createFolders(Path folder) throws IOException {
    Deque<Path> missing = new ArrayDeque<>();
    for (Path at = folder.toAbsolutePath(); at != null && !Files.isDirectory(at); ) {
      missing.push(at);
      at = at.getParent();
    }
    if (!missing.isEmpty()) {
      var _ = isPrivate ? PrivateFiles.createFolders(folder) : Files.createDirectories(folder);
    }
    for (Path created : missing) {
      syncFolder(Objects.requireNonNull(created.getParent()));
    }
  }

  @Override
  public void makePrivate(Path path) {
    PrivateFiles.restrict(path);
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    if (isPrivate) {
      PrivateFiles.createFile(file);
    }
    RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw");
    try {
      opened.setLength(0);
      return new LocalFile(opened, syncs(file));
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  /**
   * A second handle that only syncs, which makes the file's content durable whichever handle wrote
   * it. Of all channels of the JDK only this kind is not closed when the calling thread is
   * interrupted, and committers sync on their own threads.
   */
  private static AsynchronousFileChannel syncs(Path file) throws IOException {
    return AsynchronousFileChannel.open(file, StandardOpenOption.WRITE);
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new NoSuchFileException(file.toString());
    }
    RandomAccessFile opened = new RandomAccessFile(file.toFile(), "rw");
    try {
      return new LocalFile(opened, syncs(file));
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  @Override
  public long sizeBytes(Path file) throws IOException {
    return Files.size(file);
  }

  @Override
  public FileMapping map(Path file) throws IOException {
    return FileMapping.of(file);
  }

  @Override
  public byte[] read(Path file, long offsetBytes, int lengthBytes) throws IOException {
    byte[] bytes = new byte[lengthBytes];
    try (RandomAccessFile opened = new RandomAccessFile(file.toFile(), "r")) {
      if (offsetBytes < 0 || offsetBytes + lengthBytes > opened.length()) {
        throw new EOFException(file + " has no " + lengthBytes + " bytes at " + offsetBytes);
      }
      opened.seek(offsetBytes);
      opened.readFully(bytes);
    }
    return bytes;
  }

  @Override
  public InputStream stream(Path file) throws IOException {
    return Files.newInputStream(file);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  @Override
  public boolean link(Path file, Path name) {
    try {
      Files.createLink(name, file);
      return true;
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  @Override
  public void linkFolder(Path folder, Path name) throws IOException {
    try {
      Files.createSymbolicLink(name, folder.toAbsolutePath());
    } catch (UnsupportedOperationException e) {
      throw new IOException("folders cannot be linked here: " + name, e);
    }
  }

  @Override
  public void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  @Override
  public void syncFolder(Path folder) throws IOException {
    if (!syncsFolders) {
      if (!Files.isDirectory(folder)) {
        throw new NoSuchFileException(folder.toString());
      }
      return;
    }
    try (AsynchronousFileChannel channel =
        AsynchronousFileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }

  @Override
  public @Nullable DiskLock lock(Path file) throws IOException {
    return LocalLock.take(PrivateFiles.createFile(file));
  }

  private static final class LocalFile implements DiskFile {
    /**
     * A commit's sync queues behind that of another file, so bulk work syncs this much at a time.
     */
    private static final int SYNC_BYTES = 1 << 20;

    private final RandomAccessFile file;
    private final AsynchronousFileChannel syncs;
    private long bytesUntilSync = SYNC_BYTES;

    /** The operating system reports a failed sync only once. */
    private @Nullable IOException syncFailure;

    LocalFile(RandomAccessFile file, AsynchronousFileChannel syncs) {
      this.file = file;
      this.syncs = syncs;
    }

    @Override
    public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
      file.seek(offsetBytes);
      for (int done = 0; done < count; ) {
        int step = (int) Math.min(count - done, bytesUntilSync);
        file.write(bytes, start + done, step);
        done += step;
        bytesUntilSync -= step;
        if (bytesUntilSync == 0) {
          bytesUntilSync = SYNC_BYTES;
          if (BulkWork.shouldSync()) {
            force();
          }
        }
      }
    }

    @Override
    public void force() throws IOException {
      if (syncFailure != null) {
        throw new IOException(syncFailure.getMessage(), syncFailure);
      }
      try {
        syncs.force(false);
      } catch (IOException e) {
        syncFailure = e;
        throw e;
      }
    }

    @Override
    public long sizeBytes() throws IOException {
      return file.length();
    }

    @Override
    public void close() throws IOException {
      try (AsynchronousFileChannel ending = syncs) {
        assert ending == syncs;
        file.close();
      }
    }
  }
}
