package io.phenixdb.storage.runtime.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Does everything as another disk does, but for what a subclass does otherwise. */
public abstract class ForwardingDisk implements Disk {
  private final Disk disk;

  /** In front of a disk. */
  protected ForwardingDisk(Disk disk) {
    this.disk = Objects.requireNonNull(disk);
  }

  @Override
  public boolean exists(Path path) {
    return disk.exists(path);
  }

  @Override
  public boolean isFolder(Path path) {
    return disk.isFolder(path);
  }

  @Override
  public List<Path> entries(Path folder) throws IOException {
    return disk.entries(folder);
  }

  @Override
  public void createFolders(Path folder) throws IOException {
    disk.createFolders(folder);
  }

  @Override
  public void makePrivate(Path path) {
    disk.makePrivate(path);
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    return disk.create(file);
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return disk.open(file);
  }

  @Override
  public long sizeBytes(Path file) throws IOException {
    return disk.sizeBytes(file);
  }

  @Override
  public FileMapping map(Path file) throws IOException {
    return disk.map(file);
  }

  @Override
  public byte[] read(Path file, long offsetBytes, int lengthBytes) throws IOException {
    return disk.read(file, offsetBytes, lengthBytes);
  }

  @Override
  public InputStream stream(Path file) throws IOException {
    return disk.stream(file);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    disk.rename(from, to);
  }

  @Override
  public boolean link(Path file, Path name) throws IOException {
    return disk.link(file, name);
  }

  @Override
  public void linkFolder(Path folder, Path name) throws IOException {
    disk.linkFolder(folder, name);
  }

  @Override
  public void delete(Path file) throws IOException {
    disk.delete(file);
  }

  @Override
  public void syncFolder(Path folder) throws IOException {
    disk.syncFolder(folder);
  }

  @Override
  public @Nullable DiskLock lock(Path file) throws IOException {
    return disk.lock(file);
  }

  /** Does everything as another file does, but for what a subclass does otherwise. */
  protected abstract static class ForwardingFile implements DiskFile {
    private final DiskFile file;

    /** In front of a file, which is closed with this one. */
    protected ForwardingFile(DiskFile file) {
      this.file = file;
    }

    @Override
    public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
      file.write(offsetBytes, bytes, start, count);
    }

    @Override
    public void force() throws IOException {
      file.force();
    }

    @Override
    public long sizeBytes() throws IOException {
      return file.sizeBytes();
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
