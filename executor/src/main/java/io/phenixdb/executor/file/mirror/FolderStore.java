package io.phenixdb.executor.file.mirror;

import io.phenixdb.storage.log.manifest.DurableFiles;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.FolderObjectStore;
import io.phenixdb.storage.tier.RemoteStore;
import io.phenixdb.storage.tier.StoredImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A folder that behaves like an object store in the network. Thread-safe. */
final class FolderStore implements RemoteStore {
  private final Disk disk;
  private final Path folder;
  private final FolderObjectStore files;

  FolderStore(Disk disk, Path folder) {
    this.disk = disk;
    this.folder = folder;
    this.files = new FolderObjectStore(disk, folder);
  }

  @Override
  public void put(String name, StoredImage image) {
    files.put(name, image);
  }

  @Override
  public boolean putNew(String name, byte[] content) {
    Path file = folder.resolve(name);
    Path parent = Objects.requireNonNull(file.getParent());
    Path unfinished = parent.resolve("." + file.getFileName() + ".tmp");
    try {
      disk.createFolders(parent);
      DurableFiles.replace(disk, unfinished, content);
      // A second name is only given where there is no such file yet.
      boolean isNew = !disk.exists(file) && disk.link(unfinished, file);
      if (!isNew && !disk.exists(file)) { // There are no second names on this file system.
        disk.rename(unfinished, file);
        isNew = true;
      }
      disk.delete(unfinished);
      disk.syncFolder(parent);
      return isNew;
    } catch (IOException e) {
      throw DiskFailure.of("cannot write " + file, e);
    }
  }

  @Override
  public boolean exists(String name) {
    return disk.exists(folder.resolve(name));
  }

  @Override
  public ByteBuffer getRange(String name, long offsetBytes, int lengthBytes) {
    return files.getRange(name, offsetBytes, lengthBytes);
  }

  @Override
  public long sizeBytes(String name) {
    return files.sizeBytes(name);
  }

  /** Deletes a file, and folders that are empty then. */
  @Override
  public void delete(String name) {
    files.delete(name);
    Path parent = Objects.requireNonNull(folder.resolve(name).getParent());
    try {
      while (!parent.equals(folder) && disk.isFolder(parent) && disk.entries(parent).isEmpty()) {
        disk.delete(parent);
        parent = Objects.requireNonNull(parent.getParent());
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot delete " + parent, e);
    }
  }

  @Override
  public Map<String, Long> sizes() {
    Map<String, Long> sizes = new TreeMap<>();
    files.list().forEach(name -> sizes.put(name, files.sizeBytes(name)));
    return sizes;
  }

  @Override
  public String location(String name) {
    return files.location(name);
  }

  @Override
  public void close() {}
}
