package io.phenixdb.storage.log;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.FileMapping;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads log files record by record and classifies an invalid record.
 *
 * <ol>
 *   <li>In any file but the last: damage, XX001 (a file is synced before the next one is created).
 *   <li>In the last one, when a later record proves by its synced index that the bad one had been
 *       durable: damage, XX001.
 *   <li>In the last one, if the file ends within its preallocated space: it was truncated, XX001.
 *   <li>Otherwise it is a torn tail of unacknowledged writes, and the log ends before it.
 * </ol>
 */
final class LogTail {
  private static final ByteBuffer ZEROS = ByteBuffer.allocate(1 << 16).asReadOnlyBuffer();

  private final LogFiles files;

  LogTail(LogFiles files) {
    this.files = files;
  }

  /**
   * The end of the last good record.
   *
   * @param last the last record of the log, or null when there is none
   * @param sizeBytes size of the last file
   */
  record End(long fileFirstIndex, long offsetBytes, @Nullable LogPosition last, long sizeBytes) {}

  /** Finds the end of the log, which lies in the last file. */
  End find(SortedMap<Long, Long> listing) throws IOException {
    long first = listing.lastKey();
    LogPosition[] last = new LogPosition[1];
    long end = readFile(first, true, (position, content) -> last[0] = position);
    SortedMap<Long, Long> earlier = listing.headMap(first);
    if (last[0] == null && !earlier.isEmpty()) {
      readFile(earlier.lastKey(), false, (position, content) -> last[0] = position);
    }
    return new End(first, end, last[0], listing.getOrDefault(first, 0L));
  }

  /** Gives every record after an index to the consumer. */
  void read(SortedMap<Long, Long> listing, long afterIndex, CommitLog.LogConsumer consumer)
      throws IOException {
    List<Long> firsts = List.copyOf(listing.keySet());
    if (!firsts.isEmpty() && firsts.getFirst() > afterIndex + 1) {
      throw damaged(firsts.getFirst(), 0, "records from index " + (afterIndex + 1) + " are gone");
    }
    for (int i = 0; i < firsts.size(); i++) {
      boolean isLast = i == firsts.size() - 1;
      if (!isLast && firsts.get(i + 1) <= afterIndex + 1) {
        continue;
      }
      long[] next = {firsts.get(i)};
      long end =
          readFile(
              firsts.get(i),
              isLast,
              (position, content) -> {
                next[0] = position.index() + 1;
                if (position.index() > afterIndex) {
                  consumer.accept(position, content);
                }
              });
      if (!isLast && next[0] != firsts.get(i + 1)) {
        throw damaged(firsts.get(i), end, "the record with index " + next[0] + " is not readable");
      }
    }
  }

  /** Returns the offset after the last good record. */
  private long readFile(long firstIndex, boolean isLast, CommitLog.LogConsumer consumer)
      throws IOException {
    try (FileMapping mapping = files.map(firstIndex)) {
      return readRecords(
          LogReader.bytes(mapping, files.name(firstIndex)), firstIndex, isLast, consumer);
    }
  }

  private long readRecords(
      ByteBuffer file, long firstIndex, boolean isLast, CommitLog.LogConsumer consumer) {
    long expected = firstIndex;
    int offset = 0;
    int lastStart = 0;
    while (true) {
      Envelope envelope = Envelope.read(file, offset);
      if (envelope == null || envelope.position().index() != expected) {
        break;
      }
      consumer.accept(envelope.position(), envelope.content());
      lastStart = offset;
      offset += Envelope.sizeBytes(envelope.content());
      expected++;
    }
    if (isLast) {
      refuseCut(file, firstIndex, lastStart);
      refuseHole(file, firstIndex, offset, expected);
    }
    return offset;
  }

  /**
   * No crash leaves records in the last, incomplete step of a file's room: they are written once
   * the step is durable.
   */
  private void refuseCut(ByteBuffer file, long firstIndex, int lastStart) {
    int size = file.limit();
    int whole = size - size % Envelope.ROOM_BYTES;
    if (whole == size || !Envelope.inWholeRoom(file, lastStart)) {
      return;
    }
    for (int at = whole; at < size; at++) {
      if (file.get(at) != 0) {
        throw damaged(firstIndex, size, "it has been cut off there");
      }
    }
  }

  /**
   * Looks behind a bad record for one that proves that the bad one had been durable. Its header
   * suffices: what damaged the bad record may have hit the payload of the later one too.
   */
  private void refuseHole(ByteBuffer file, long firstIndex, int offset, long expected) {
    for (int at = behindZeros(file, offset);
        at + Envelope.HEADER_BYTES <= file.limit();
        at = behindZeros(file, at + 1)) {
      if (Envelope.provesDurable(file, at, expected)) {
        throw damaged(
            firstIndex,
            offset,
            "the record with index " + expected + " is damaged, although later ones follow it");
      }
    }
  }

  /**
   * The first offset from one on where a byte is not 0, as the first of a header is, or the end.
   * The room behind the last record is zeros, up to many megabytes of them.
   */
  private static int behindZeros(ByteBuffer file, int offset) {
    int at = offset;
    while (at < file.limit() && file.get(at) == 0) {
      int length = Math.min(ZEROS.capacity(), file.limit() - at);
      int other = file.slice(at, length).mismatch(ZEROS.slice(0, length));
      at += other < 0 ? length : other;
    }
    return at;
  }

  private DatabaseException damaged(long firstIndex, long offset, String what) {
    return new DatabaseException(
        SqlState.DATA_CORRUPTED,
        "log file "
            + files.name(firstIndex)
            + " is damaged at offset "
            + offset
            + ": "
            + what
            + "; nothing was changed, restore the file from a backup");
  }
}
