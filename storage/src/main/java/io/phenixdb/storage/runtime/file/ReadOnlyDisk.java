package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import org.jspecify.annotations.Nullable;

/** A read-only view of the local file system. Syncs do nothing, and writes fail. Stateless. */
public final class ReadOnlyDisk extends ForwardingDisk {
  /** The local disk. */
  public ReadOnlyDisk() {
    super(new LocalDisk());
  }

  private static IOException refusal(Path path) {
    return new IOException(path + " is open for reading alone", new ReadOnlyFileSystemException());
  }

  @Override
  public void createFolders(Path folder) throws IOException {
    if (!isFolder(folder)) {
      throw refusal(folder);
    }
  }

  @Override
  public void makePrivate(Path path) {}

  @Override
  public DiskFile create(Path file) throws IOException {
    throw refusal(file);
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return new Unchanged(file, sizeBytes(file));
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    throw refusal(from);
  }

  @Override
  public void linkFolder(Path folder, Path name) throws IOException {
    throw refusal(name);
  }

  @Override
  public boolean link(Path file, Path name) {
    return false;
  }

  @Override
  public void delete(Path file) throws IOException {
    throw refusal(file);
  }

  @Override
  public void syncFolder(Path folder) {}

  /** Shares the lock with other readers. A copy without the file has no owner to ask. */
  @Override
  public @Nullable DiskLock lock(Path file) throws IOException {
    return exists(file) ? LocalLock.share(file) : () -> {};
  }

  /** A file that is there. */
  private record Unchanged(Path file, long sizeBytes) implements DiskFile {
    @Override
    public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
      throw refusal(file);
    }

    @Override
    public void force() {}

    @Override
    public void close() {}
  }
}
