package io.phenixdb.storage.database.backup;

import io.phenixdb.storage.database.backup.BackupContents.LogPiece;
import io.phenixdb.storage.log.LogReader;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Writes log records into files of a folder, each synced and renamed when it is whole. Confined to
 * one thread.
 */
final class LogPieceWriter implements AutoCloseable {
  /** Bytes after which a new piece begins, even within a commit. */
  private static final long PIECE_BYTES = 64L << 20;

  private final Disk disk;
  private final Path folder;
  private final boolean namesLast;
  private final FileCopy copy;
  private final List<LogPiece> pieces = new ArrayList<>();
  private final ByteBuffer staging = ByteBuffer.allocate(1 << 18);
  private @Nullable DiskFile file;
  private long flushedBytes;
  private CRC32C crc = new CRC32C();
  private long first;
  private long last;
  private long lastTimestamp;
  private long size;

  /**
   * A writer.
   *
   * @param namesLast whether names tell the last index too, as in a backup; a database's log has
   *     only the first
   */
  LogPieceWriter(Disk disk, Path folder, boolean namesLast, FileCopy copy) throws IOException {
    this.disk = disk;
    this.folder = folder;
    this.namesLast = namesLast;
    this.copy = copy;
    disk.createFolders(folder);
  }

  private Path temporary() {
    return folder.resolve("piece.log.tmp");
  }

  void add(LogReader.Frame frame) throws IOException {
    DiskFile out = file;
    if (out == null) {
      out = disk.create(temporary());
      file = out;
      flushedBytes = 0;
      crc = new CRC32C();
      first = frame.position().index();
      lastTimestamp = 0;
      size = 0;
    }
    ByteBuffer bytes = frame.bytes();
    crc.update(bytes.duplicate());
    size += bytes.remaining();
    if (bytes.remaining() > staging.remaining()) {
      flush(out);
    }
    while (bytes.remaining() > staging.remaining()) {
      int count = staging.remaining();
      staging.put(bytes.slice(bytes.position(), count));
      bytes.position(bytes.position() + count);
      flush(out);
    }
    staging.put(bytes);
    last = frame.position().index();
    if (frame.completes()) {
      lastTimestamp = Math.max(lastTimestamp, frame.content().commitTimestamp());
    }
    if (size >= PIECE_BYTES) {
      end();
    }
  }

  private void flush(DiskFile out) throws IOException {
    out.write(flushedBytes, staging.array(), 0, staging.position());
    flushedBytes += staging.position();
    staging.clear();
  }

  /** Ends the piece that is open, if any. */
  private void end() throws IOException {
    DiskFile out = file;
    if (out == null) {
      return;
    }
    flush(out);
    if (!namesLast) {
      LogReader.fillRoom(out);
    }
    out.force();
    out.close();
    file = null;
    String name =
        namesLast
            ? String.format(Locale.ROOT, "%016x-%016x.log", first, last)
            : String.format(Locale.ROOT, "%016x.log", first);
    Path piece = folder.resolve(name);
    disk.rename(temporary(), piece);
    copy.created(piece);
    copy.written(size);
    pieces.add(
        new LogPiece(
            folder.getFileName() + "/" + name, first, last, lastTimestamp, size, crc.getValue()));
  }

  /** Completes the last piece; returns all of them. */
  List<LogPiece> finish() throws IOException {
    end();
    return List.copyOf(pieces);
  }

  /**
   * As {@link #finish} for the log of a database, whose manifest has the records up to an index.
   */
  List<LogPiece> finishLog(long appliedIndex) throws IOException {
    List<LogPiece> written = finish();
    if (written.isEmpty()) {
      // The log must reach up to the manifest: a file that begins right after it says so.
      Path empty = folder.resolve(String.format(Locale.ROOT, "%016x.log", appliedIndex + 1));
      disk.create(empty).close();
      copy.created(empty);
    }
    return written;
  }

  @Override
  public void close() throws IOException {
    DiskFile out = file;
    if (out != null) {
      out.close();
      disk.delete(temporary());
    }
  }
}
