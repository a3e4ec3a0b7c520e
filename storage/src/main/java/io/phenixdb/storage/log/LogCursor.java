package io.phenixdb.storage.log;

import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.FileMapping;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a log record by record while it is being written. Confined to one thread at a time.
 *
 * <p>Files stay mapped, including their preallocated space, so new records are visible without
 * reopening.
 */
public final class LogCursor {
  private final Disk disk;
  private final List<Path> folders;
  private long nextIndex;
  private @Nullable Path path;
  private @Nullable FileMapping mapping;
  private @Nullable ByteBuffer file;
  private int offset;

  /** A cursor behind an index, over the folders of a log. */
  public LogCursor(Disk disk, List<Path> folders, long afterIndex) {
    this.disk = disk;
    this.folders = List.copyOf(folders);
    this.nextIndex = afterIndex + 1;
  }

  /** The next record if its index is not above a bound and it is there; else null, for now. */
  public LogReader.@Nullable Frame next(long maxIndex) throws IOException {
    if (nextIndex > maxIndex) {
      return null;
    }
    LogReader.Frame frame = inFile();
    if (frame == null && open()) {
      frame = inFile();
    }
    return frame;
  }

  private LogReader.@Nullable Frame inFile() {
    ByteBuffer current = file;
    if (current == null) {
      return null;
    }
    Envelope envelope = Envelope.read(current, offset);
    while (envelope != null && envelope.position().index() < nextIndex) {
      offset += Envelope.sizeBytes(envelope.content());
      envelope = Envelope.read(current, offset);
    }
    if (envelope == null || envelope.position().index() != nextIndex) {
      return null;
    }
    int size = Envelope.sizeBytes(envelope.content());
    LogReader.Frame frame = new LogReader.Frame(envelope, current.slice(offset, size));
    offset += size;
    nextIndex++;
    return frame;
  }

  /** Opens the file that the next record must be in: another one, or the same that has grown. */
  private boolean open() throws IOException {
    for (Path folder : folders.reversed()) {
      Map.Entry<Long, Path> entry = LogReader.list(disk, folder).floorEntry(nextIndex);
      if (entry == null) {
        continue;
      }
      Path found = entry.getValue();
      if (!found.equals(path)) {
        path = found;
        offset = 0;
      }
      unmap();
      FileMapping opened = disk.map(found);
      mapping = opened;
      ByteBuffer mapped = LogReader.bytes(opened, found.toString());
      file = mapped;
      if (holdsNext(mapped)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Releases the current file, so that it can be deleted, and with it the bytes of earlier frames.
   * The cursor keeps its position.
   */
  public void unmap() {
    file = null;
    if (mapping != null) {
      mapping.close();
      mapping = null;
    }
  }

  /** Skips to the next record, if the file holds it. */
  private boolean holdsNext(ByteBuffer mapped) {
    Envelope envelope = Envelope.read(mapped, offset);
    while (envelope != null && envelope.position().index() < nextIndex) {
      offset += Envelope.sizeBytes(envelope.content());
      envelope = Envelope.read(mapped, offset);
    }
    return envelope != null && envelope.position().index() == nextIndex;
  }
}
