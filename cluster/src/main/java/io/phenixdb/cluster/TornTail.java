package io.phenixdb.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what a crash has left after the last entry of the Raft log. Ratis fills its files with
 * zeros in advance, and takes a partial entry before them for corruption.
 *
 * <p>A file is an 8-byte header and entries: a varint length, the entry, and a big-endian CRC-32C
 * of both. An entry is acknowledged only after it was synced, so a torn one can be removed. The
 * first invalid entry counts as torn when the database has not applied it, and
 *
 * <ul>
 *   <li>no valid entry follows it, or
 *   <li>a sector that was never written lies between it and the next valid entry: a disk may store
 *       the sectors of one write in any order.
 * </ul>
 *
 * <p>Everything else is damage and stays for Ratis to report.
 *
 * <p>The zeros after the last entry are removed too. Ratis reads them with the buffer of its
 * largest entry, and fails when they overrun the mark of its stream. Stateless.
 */
final class TornTail {
  private static final Logger LOGGER = LoggerFactory.getLogger(TornTail.class);

  private static final String OPEN_FILE = "log_inprogress_";
  private static final int HEADER_BYTES = 8;
  private static final int SECTOR_BYTES = 512;
  private static final int MAX_VARINT_BYTES = 4;

  /** The first byte of every entry: the protobuf tag of its term. */
  private static final byte TERM_TAG = 0x08;

  private TornTail() {}

  /**
   * Truncates the open file of a log that is not in use, to its valid entries, unless it is
   * damaged.
   *
   * @param appliedIndex the last entry that the database has applied
   */
  static void remove(Path log, long appliedIndex) throws IOException {
    Path folder = log.resolve("current");
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, OPEN_FILE + "*")) {
      for (Path file : files) {
        String index = file.getFileName().toString().substring(OPEN_FILE.length());
        if (index.matches("[0-9]{1,18}")) {
          remove(file, Long.parseLong(index), appliedIndex);
        }
      }
    }
  }

  private static void remove(Path file, long firstIndex, long appliedIndex) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int offset = HEADER_BYTES;
    long index = firstIndex;
    for (int end = entryEnd(bytes, offset); end > 0; end = entryEnd(bytes, offset)) {
      offset = end;
      index++;
    }
    boolean padded = isZero(bytes, offset, bytes.length);
    if (offset >= bytes.length || (!padded && (index <= appliedIndex || !isTorn(bytes, offset)))) {
      return;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(offset);
      channel.force(true);
    }
    if (!padded) {
      LOGGER.warn("removed a torn write from {}: entry {} at offset {}", file, index, offset);
    }
  }

  private static boolean isTorn(byte[] bytes, int invalid) {
    for (int at = invalid; at < bytes.length; at++) {
      boolean beginsSector = at == invalid || at % SECTOR_BYTES == 0;
      if (beginsSector && isZero(bytes, at, (at / SECTOR_BYTES + 1) * SECTOR_BYTES)) {
        return true;
      } else if (entryEnd(bytes, at) > 0) {
        return false;
      }
    }
    return true;
  }

  /** Where a valid entry ends that begins at an offset; -1 when none begins there. */
  private static int entryEnd(byte[] bytes, int start) {
    int length = 0;
    int at = start;
    boolean more = true;
    while (more) {
      if (at >= bytes.length || at - start == MAX_VARINT_BYTES) {
        return -1;
      }
      length |= (bytes[at] & 0x7F) << (7 * (at - start));
      more = bytes[at++] < 0;
    }
    if (length == 0 || length > bytes.length - at - Integer.BYTES || bytes[at] != TERM_TAG) {
      return -1;
    }
    CRC32C crc = new CRC32C();
    crc.update(bytes, start, at + length - start);
    boolean valid = ByteBuffer.wrap(bytes).getInt(at + length) == (int) crc.getValue();
    return valid ? at + length + Integer.BYTES : -1;
  }

  private static boolean isZero(byte[] bytes, int from, int to) {
    for (int at = from; at < Math.min(to, bytes.length); at++) {
      if (bytes[at] != 0) {
        return false;
      }
    }
    return true;
  }
}
