package io.phenixdb.torture.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Leaves at the end of a Raft log what a power failure leaves of a write that was not synced: some
 * of its sectors, in any order. Killing a process loses no write, so this one is made up: it
 * repeats the entries of the file. Stateless.
 */
final class TornWrite {
  private static final int HEADER_BYTES = 8;
  private static final int SECTOR_BYTES = 512;
  private static final int MAX_WRITE_BYTES = 1 << 16;

  private TornWrite() {}

  /** Tears the open log file of a node that does not run. */
  static void inflict(Path data, Random random) throws IOException {
    List<Path> open;
    try (Stream<Path> files = Files.walk(data.resolve("cluster"))) {
      open = files.filter(file -> file.toString().contains("log_inprogress_")).toList();
    }
    for (Path file : open) {
      tear(file, random);
    }
  }

  private static void tear(Path file, Random random) throws IOException {
    byte[] log = Files.readAllBytes(file);
    int end = HEADER_BYTES;
    while (end < log.length && log[end] != 0) {
      end += entryBytes(log, end);
    }
    if (end == HEADER_BYTES || end > log.length) {
      return;
    }
    // One long entry, which the failure cuts, and whole ones behind it.
    byte[] first = new byte[2 + 4 * SECTOR_BYTES + Integer.BYTES];
    random.nextBytes(first);
    first[0] = (byte) 0x80;
    first[1] = (4 * SECTOR_BYTES) >> 7;
    int more = Math.min(end - HEADER_BYTES, random.nextInt(MAX_WRITE_BYTES));
    byte[] write =
        ByteBuffer.allocate(first.length + more).put(first).put(log, HEADER_BYTES, more).array();
    boolean inOrder = random.nextBoolean();
    int firstLost = random.nextInt(4);
    int sector = 0;
    for (int from = 0; from < write.length; sector++) {
      int to = Math.min(write.length, from + SECTOR_BYTES - (end + from) % SECTOR_BYTES);
      if (sector == firstLost || (sector > firstLost && (inOrder || random.nextBoolean()))) {
        Arrays.fill(write, from, to, (byte) 0);
      }
      from = to;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(ByteBuffer.wrap(write), end);
    }
  }

  /** An entry is a varint length, this many bytes, and a checksum. */
  private static int entryBytes(byte[] log, int start) {
    int length = 0;
    int at = start;
    do {
      length |= (log[at] & 0x7F) << (7 * (at - start));
    } while (log[at++] < 0 && at < log.length);
    return at - start + length + Integer.BYTES;
  }
}
