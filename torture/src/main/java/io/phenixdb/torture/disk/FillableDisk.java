package io.phenixdb.torture.disk;

import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.ForwardingDisk;
import java.io.IOException;
import java.nio.file.Path;

/** A disk that can be switched to full, so that files and folders cannot grow. Thread-safe. */
public final class FillableDisk extends ForwardingDisk {
  private volatile boolean full;

  /** A disk with room. */
  public FillableDisk(Disk disk) {
    super(disk);
  }

  /** From now on. */
  public void setFull(boolean value) {
    full = value;
  }

  private void requireRoom(boolean grows) throws IOException {
    if (full && grows) {
      throw new IOException("No space left on device");
    }
  }

  @Override
  public void createFolders(Path folder) throws IOException {
    requireRoom(!exists(folder));
    super.createFolders(folder);
  }

  @Override
  public DiskFile create(Path file) throws IOException {
    requireRoom(!exists(file));
    return new GrowingFile(super.create(file));
  }

  @Override
  public DiskFile open(Path file) throws IOException {
    return new GrowingFile(super.open(file));
  }

  private final class GrowingFile extends ForwardingFile {
    GrowingFile(DiskFile file) {
      super(file);
    }

    @Override
    public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
      // Files may be longer than what they take on the disk; zeros are written to take it.
      requireRoom(offsetBytes + count > sizeBytes() || isZero(bytes, start, count));
      super.write(offsetBytes, bytes, start, count);
    }

    private static boolean isZero(byte[] bytes, int start, int count) {
      for (int i = start; i < start + count; i++) {
        if (bytes[i] != 0) {
          return false;
        }
      }
      return true;
    }
  }
}
