package io.phenixdb.storage.log;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes a file log: numbers and frames records, preallocates zeroed space and rolls over to new
 * files. One thread at a time; its counters may be read by any.
 *
 * <p>Room is made before anything of a batch is written. A failure up to that point, such as a full
 * disk or too many open files, refuses the batch with a {@link DatabaseException}, and the next
 * batch tries again. An {@link IOException} is a failed sync or record write, after which the
 * file's content is unknown.
 */
final class LogWriter {
  /** Room is made for this many batches of the size of the one that needs it. */
  private static final int MORE_BATCHES = 4;

  private static final int STAGING_BYTES = 1 << 18;
  private static final byte[] ZEROS = new byte[1 << 16];

  private final LogFiles files;
  private final long epoch;
  private final long fileBytes;
  private final LogTail.End start;
  private final boolean startExists;
  private boolean begun;

  /** Whether the file takes no more records, because the next one may exist already. */
  private boolean finished;

  private LogFiles.@Nullable LogFile file;
  private long offset;

  /** The file's size, in whole steps, that is durable and has zeros behind the records. */
  private long room;

  /** The file continues up to here, even beyond its usual size. */
  private long reservedEnd;

  private long zeroed;
  private ByteBuffer staging = ByteBuffer.allocate(STAGING_BYTES);

  /** Where the batches begin that room was made for last. */
  private long groupOffset;

  private long groupIndex;

  /** Up to where records may have been written since. */
  private long touched;

  private boolean dirty;
  private volatile long lastIndex;
  private volatile long durableIndex;
  private volatile long bytesWritten;
  private volatile long syncs;

  /** Continues behind the last good record, or in a file to be created; changes nothing yet. */
  LogWriter(LogFiles files, LogTail.End end, boolean exists, long epoch, long fileBytes) {
    this.fileBytes = fileBytes;
    this.files = files;
    this.epoch = epoch;
    this.start = end;
    this.startExists = exists;
    LogPosition last = end.last();
    lastIndex = last == null ? end.fileFirstIndex() - 1 : last.index();
    durableIndex = lastIndex;
  }

  /** Opens the file for the first append; everything after the last valid record is zeroed. */
  private void begin() throws IOException {
    if (startExists) {
      LogFiles.LogFile opened = file;
      if (opened == null) {
        opened = attempt(() -> files.open(start.fileFirstIndex()));
        file = opened;
        offset = start.offsetBytes();
        zeroed = start.offsetBytes();
      }
      zero(opened, start.sizeBytes());
      opened.force();
      room = start.sizeBytes() - start.sizeBytes() % Envelope.ROOM_BYTES;
    } else {
      file = attempt(() -> files.create(start.fileFirstIndex()));
    }
    begun = true;
  }

  /** A step before anything of a batch is written. */
  @FunctionalInterface
  private interface Preparation<T> {
    T run() throws IOException;
  }

  /** Does a step whose failure refuses the batch and harms nothing. */
  private static <T> T attempt(Preparation<T> step) {
    try {
      return step.run();
    } catch (IOException e) {
      throw DiskFailure.of("nothing was committed, the log has no room for it", e);
    }
  }

  private LogFiles.LogFile file() {
    LogFiles.LogFile current = file;
    if (current == null) {
      throw new IllegalStateException("the log is closed");
    }
    return current;
  }

  /** Writes zeros behind what is there, up to an offset. */
  private void zero(LogFiles.LogFile target, long end) {
    while (zeroed < end) {
      int count = (int) Math.min(end - zeroed, ZEROS.length);
      write(target, zeroed, count);
      zeroed += count;
    }
  }

  /**
   * Lets the file grow to an offset. Its new size is durable before a record is written there,
   * which is how {@link LogTail} knows a file that was cut off; the zeros need no sync of their
   * own.
   */
  private void grow(LogFiles.LogFile target, long end) throws IOException {
    write(target, end - 1, 1);
    target.force();
    zero(target, end);
    room = end;
  }

  private static void write(LogFiles.LogFile target, long at, int count) {
    var unused =
        attempt(() -> {
          target.write(at, ZEROS, 0, count);
          return count;
        });
  }

  /**
   * Makes room for a batch.
   *
   * @throws DatabaseException when there is none: nothing was written, and the next batch may try
   * @throws IOException when the file cannot be trusted any more
   */
  void makeRoom(long bytes) throws IOException {
    if (!begun) {
      begin();
    }
    if (finished || (offset > 0 && offset + bytes > Math.max(fileBytes, reservedEnd))) {
      beginNextFile();
    }
    if (offset + bytes > room) {
      // More of the same size are likely to come, and each step of the file waits for the disk.
      long wanted = Math.min(offset + MORE_BATCHES * bytes, Math.max(fileBytes, offset + bytes));
      long steps = Math.ceilDiv(wanted, Envelope.ROOM_BYTES);
      grow(file(), steps * Envelope.ROOM_BYTES);
    }
    groupOffset = offset;
    groupIndex = lastIndex;
    touched = offset;
  }

  /** As {@link #makeRoom}, for several batches. Returns the bytes that cannot be refused now. */
  long reserve(long bytes) throws IOException {
    makeRoom(bytes);
    reservedEnd = Math.max(offset + bytes, Math.min(room, fileBytes));
    return reservedEnd - offset;
  }

  /** Lets the next record be the first of a file, which is made now. */
  void endFile() throws IOException {
    if (!begun) {
      begin();
    }
    if (finished || offset > 0) {
      beginNextFile();
    }
  }

  /**
   * Undoes what was staged and flushed since room was made. What is in the file already becomes
   * zeros, durably: it must never look like the continuation of what follows instead.
   */
  void takeBack() throws IOException {
    staging.clear();
    lastIndex = groupIndex;
    offset = groupOffset;
    if (touched > groupOffset) {
      for (long at = groupOffset; at < touched; at += ZEROS.length) {
        file().write(at, ZEROS, 0, (int) Math.min(ZEROS.length, touched - at));
      }
      file().force();
    }
  }

  private void beginNextFile() throws IOException {
    LogFiles.LogFile full = file();
    if (!finished) {
      sync();
      finished = true;
    }
    file = attempt(() -> files.create(lastIndex + 1));
    finished = false;
    offset = 0;
    room = 0;
    reservedEnd = 0;
    zeroed = 0;
    attempt(() -> {
      full.close();
      return full;
    });
  }

  /** Frames the records of a batch and returns the position of the last one. */
  LogPosition stage(List<LogRecord> batch) throws IOException {
    LogPosition position = new LogPosition(epoch, lastIndex);
    for (LogRecord content : batch) {
      int size = Envelope.sizeBytes(content);
      if (size > staging.remaining()) {
        flush();
        if (size > staging.capacity()) {
          staging = ByteBuffer.allocate(size);
        }
      }
      position = new LogPosition(epoch, lastIndex + 1);
      new Envelope(position, durableIndex, content).write(staging);
      lastIndex = position.index();
    }
    return position;
  }

  /** Hands what was staged to the operating system. */
  void flush() throws IOException {
    int count = staging.position();
    if (count > 0) {
      dirty = true;
      touched = offset + count;
      file().write(offset, staging.array(), 0, count);
      offset += count;
      bytesWritten += count;
      staging.clear();
      if (staging.capacity() > 16 * STAGING_BYTES) {
        staging = ByteBuffer.allocate(STAGING_BYTES);
      }
    }
  }

  void sync() throws IOException {
    file().force();
    syncs++;
    dirty = false;
    durableIndex = lastIndex;
  }

  boolean dirty() {
    return dirty;
  }

  long epoch() {
    return epoch;
  }

  long lastIndex() {
    return lastIndex;
  }

  long durableIndex() {
    return durableIndex;
  }

  long bytesWritten() {
    return bytesWritten;
  }

  long syncs() {
    return syncs;
  }

  void close() throws IOException {
    LogFiles.LogFile current = file;
    file = null;
    if (current != null) {
      current.close();
    }
  }
}
