package io.phenixdb.storage.log;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.runtime.file.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.TreeMap;

/** Removes the end of a log that is not open. A crash in between leaves a valid log. Stateless. */
public final class LogTruncation {
  private LogTruncation() {}

  /** Removes all records after an index. */
  public static void keepUpTo(Disk disk, Path folder, long lastIndex) throws IOException {
    TreeMap<Long, Path> files = LogReader.list(disk, folder);
    for (Path later : files.tailMap(lastIndex + 1, false).descendingMap().values()) {
      disk.delete(later);
      disk.syncFolder(folder);
    }
    Path file = requireNonNull(files.floorEntry(lastIndex + 1)).getValue();
    Path temporary = file.resolveSibling(file.getFileName() + ".tmp");
    try (Disk.DiskFile out = disk.create(temporary)) {
      long[] offset = {0};
      LogReader.readFile(
          disk,
          file,
          frame -> {
            if (frame.position().index() > lastIndex) {
              return false;
            }
            byte[] bytes = new byte[frame.bytes().remaining()];
            frame.bytes().get(bytes);
            out.write(offset[0], bytes, 0, bytes.length);
            offset[0] += bytes.length;
            return true;
          });
      LogReader.fillRoom(out);
      out.force();
    }
    disk.rename(temporary, file);
    disk.syncFolder(folder);
  }
}
