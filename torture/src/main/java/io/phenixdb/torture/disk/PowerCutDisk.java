package io.phenixdb.torture.disk;

import io.phenixdb.storage.runtime.file.ForwardingDisk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.torture.disk.Crash.Keep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Simulates a power failure on real files, from their content at the last sync and their current
 * content. It serves files that a {@link SimulatedDisk} cannot hold because a library maps and
 * writes them directly, such as the event journal. Thread-safe.
 */
public final class PowerCutDisk extends ForwardingDisk {
  private final FileNames<SyncedFile> names = new FileNames<>();

  /** A file since it was first seen. Guarded by the disk. */
  private static final class SyncedFile {
    Path path;
    FilePages synced = FilePages.EMPTY;

    /** What it held when it was deleted or last looked at. */
    FilePages last = FilePages.EMPTY;

    /** It was emptied, and not synced since. */
    boolean emptied;

    SyncedFile(Path path) {
      this.path = path;
    }

    FilePages crash(Keep keep, Random random) {
      if (keep == Keep.ALL) {
        return last;
      } else if (keep == Keep.NONE || (emptied && random.nextBoolean())) {
        return synced;
      }
      return (emptied ? FilePages.EMPTY : synced).mixedWith(last, random);
    }
  }

  /** The local disk. */
  public PowerCutDisk() {
    super(new LocalDisk());
  }

  /** Writes what a power failure at this moment leaves of a folder to a new one. */
  public synchronized void cut(Path folder, Path to, Crash crash, Random random)
      throws IOException {
    try (Stream<Path> paths = Files.walk(folder)) {
      for (Path path : paths.toList()) {
        if (Files.isDirectory(path)) {
          discover(path);
          Files.createDirectories(to.resolve(folder.relativize(path)));
        }
      }
    }
    for (Map.Entry<Path, SyncedFile> name : names.current().entrySet()) {
      if (name.getKey().startsWith(folder)) {
        name.getValue().last = FilePages.read(name.getKey());
      }
    }
    Map<SyncedFile, FilePages> left = new HashMap<>();
    for (Map.Entry<Path, SyncedFile> name : names.crash(crash.names(), random).entrySet()) {
      if (name.getKey().startsWith(folder)) {
        Path path = to.resolve(folder.relativize(name.getKey()));
        SyncedFile file = new SyncedFile(path);
        file.synced =
            left.computeIfAbsent(name.getValue(), old -> old.crash(crash.sectors(), random));
        file.synced.write(path);
        names.putDurable(path, file);
      }
    }
  }

  /** Registers files that were created outside this disk. */
  private void discover(Path folder) throws IOException {
    for (Path path : entries(folder)) {
      if (!isFolder(path)) {
        var unused = known(path);
      }
    }
  }

  private SyncedFile known(Path path) {
    SyncedFile file = names.current().get(path);
    if (file == null) {
      file = new SyncedFile(path);
      names.put(path, file);
    }
    return file;
  }

  @Override
  public synchronized DiskFile create(Path path) throws IOException {
    boolean there = exists(path);
    DiskFile created = super.create(path);
    SyncedFile file = known(path);
    file.emptied = there;
    return new SyncingFile(created, file);
  }

  @Override
  public synchronized DiskFile open(Path path) throws IOException {
    return new SyncingFile(super.open(path), known(path));
  }

  @Override
  public synchronized void rename(Path from, Path to) throws IOException {
    SyncedFile file = known(from);
    leave(to);
    super.rename(from, to);
    names.rename(from, to);
    file.path = to;
  }

  /** There are no links here: what would be linked is copied. */
  @Override
  public boolean link(Path file, Path name) {
    return false;
  }

  @Override
  public synchronized void delete(Path path) throws IOException {
    leave(path);
    super.delete(path);
    names.delete(path);
  }

  /** A file loses its name, and may get it back by a power failure. */
  private void leave(Path path) throws IOException {
    if (exists(path) && !isFolder(path)) {
      known(path).last = FilePages.read(path);
    }
  }

  @Override
  public synchronized void syncFolder(Path folder) throws IOException {
    super.syncFolder(folder);
    discover(folder);
    names.syncFolder(folder);
  }

  private final class SyncingFile extends ForwardingFile {
    private final SyncedFile file;

    SyncingFile(DiskFile opened, SyncedFile file) {
      super(opened);
      this.file = file;
    }

    @Override
    public void force() throws IOException {
      super.force();
      synchronized (PowerCutDisk.this) {
        file.synced = FilePages.read(file.path);
        file.emptied = false;
      }
    }
  }
}
