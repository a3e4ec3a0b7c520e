package io.phenixdb.torture.disk;

import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The current and the durable names and files of a simulated disk. Confined to one thread at a
 * time.
 */
final class DiskState {
  private final TreeSet<Path> folders = new TreeSet<>();
  private final FileNames<DiskFileState> names;

  DiskState() {
    this(new FileNames<>());
  }

  private DiskState(FileNames<DiskFileState> names) {
    this.names = names;
  }

  TreeSet<Path> folders() {
    return folders;
  }

  TreeMap<Path, DiskFileState> files() {
    return names.current();
  }

  void addFolders(Path folder) {
    for (Path at = folder; at != null; at = at.getParent()) {
      folders.add(at);
    }
  }

  /** Puts a durable file there. */
  void put(Path name, FileContent content) {
    names.putDurable(name, new DiskFileState(content));
  }

  DiskFileState create(Path name) {
    DiskFileState file = files().get(name);
    if (file == null) {
      file = new DiskFileState(new FileContent());
      names.put(name, file);
    } else {
      file.truncate();
    }
    return file;
  }

  void rename(Path from, Path to) {
    names.rename(from, to);
  }

  void delete(Path name) {
    names.delete(name);
  }

  void syncFolder(Path folder) {
    names.syncFolder(folder);
  }

  /** Whether a crash now could leave different things behind. */
  boolean isDirty() {
    return names.isDirty() || files().values().stream().anyMatch(DiskFileState::isDirty);
  }

  /** The same disk, with everything that is not synced. */
  DiskState copy() {
    Map<DiskFileState, DiskFileState> copies = new IdentityHashMap<>();
    DiskState copy =
        new DiskState(names.copy(file -> copies.computeIfAbsent(file, DiskFileState::copy)));
    copy.folders.addAll(folders);
    return copy;
  }

  /** The state of the disk after a crash. */
  DiskState crash(Crash crash, Random random) {
    if (crash.equals(Crash.PROCESS)) {
      return copy();
    }
    DiskState left = new DiskState();
    left.folders.addAll(folders);
    Map<DiskFileState, FileContent> contents = new IdentityHashMap<>();
    names
        .crash(crash.names(), random)
        .forEach((name, file) ->
            left.put(name, contents.computeIfAbsent(file, key -> key.crash(crash, random)).copy()));
    return left;
  }

  long usedBytes() {
    long sum = 0;
    for (DiskFileState file : files().values()) {
      sum += SimulatedDisk.FILE_OVERHEAD_BYTES + file.current().size();
    }
    return sum;
  }
}
