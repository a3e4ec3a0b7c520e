package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.wire.DocumentContext;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a queue day by day and verifies the CRC32C that each begins with.
 * Thread-safe.
 */
final class QueueEntries {
  private final Path folder;
  private final ChronicleQueue queue;
  private final Encryption encryption;

  /** How many entries count of days that a crash has ended. */
  private final Map<Long, Long> ended = new ConcurrentHashMap<>();

  QueueEntries(Path folder, ChronicleQueue queue, Encryption encryption) {
    this.folder = folder;
    this.queue = queue;
    this.encryption = encryption;
  }

  /** From now on only this many entries of a day count. */
  void end(long day, long count) {
    ended.put(day, count);
  }

  /** How many entries of a day count, or {@link QueueChecksums#ALL}. */
  long counted(long day) {
    return ended.getOrDefault(day, QueueChecksums.ALL);
  }

  /** Reads the entries of a day that count and returns how many there were. */
  long read(long day, long before, JournalQueue.EntryConsumer consumer) {
    return read(day, 0, before, consumer);
  }

  /** The same without the first entries of the day, which count for the result. */
  long read(long day, long skipped, long before, JournalQueue.EntryConsumer consumer) {
    long most = counted(day);
    long count = skipped;
    try (ExcerptTailer tailer = queue.createTailer()) {
      boolean more = tailer.moveToIndex(RollCycles.FAST_DAILY.toIndex((int) day, skipped));
      while (more && count < most && next(tailer) instanceof byte[] bytes) {
        if (RollCycles.FAST_DAILY.toCycle(tailer.lastReadIndex()) != day) {
          break;
        }
        ByteReader entry = checked(bytes, before + count + 1);
        count++;
        more = consumer.accept(before + count, entry);
      }
    }
    return count;
  }

  /** What an entry begins with: the CRC32C of its bytes, all bits of it flipped when sealed. */
  static int checksum(byte[] bytes, int start, boolean sealed) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, start, bytes.length - start);
    return sealed ? ~(int) crc.getValue() : (int) crc.getValue();
  }

  private static boolean isWhole(byte[] content, boolean sealed) {
    return content.length >= Integer.BYTES
        && ByteBuffer.wrap(content).order(ByteOrder.LITTLE_ENDIAN).getInt()
            == checksum(content, Integer.BYTES, sealed);
  }

  /** The next entry, or null. {@code readBytes} would check bounds for every eight bytes. */
  private static byte @Nullable [] next(ExcerptTailer tailer) {
    try (DocumentContext document = tailer.readingDocument()) {
      return document.isPresent()
          ? Objects.requireNonNull(document.wire()).bytes().toByteArray()
          : null;
    }
  }

  private ByteReader checked(byte[] content, long number) {
    ByteBuffer entry = null;
    if (isWhole(content, false)) {
      entry = ByteBuffer.wrap(content).position(Integer.BYTES);
    } else if (isWhole(content, true)) {
      byte[] plain =
          encryption.openEntry(Arrays.copyOfRange(content, Integer.BYTES, content.length));
      entry = plain == null ? null : ByteBuffer.wrap(plain);
    }
    if (entry == null) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "the journal in " + folder + " is damaged at entry " + number);
    }
    return new ByteReader(entry, "entry " + number + " of the journal in " + folder);
  }

  /** Whether the entry of a day that follows this many others is whole. */
  boolean isWholeAt(long day, long entries) {
    try (ExcerptTailer tailer = queue.createTailer()) {

      long at = RollCycles.FAST_DAILY.toIndex((int) day, entries);
      return tailer.moveToIndex(at)
          && next(tailer) instanceof byte[] bytes
          && tailer.lastReadIndex() == at
          && (isWhole(bytes, false) || isWhole(bytes, true));
    } catch (RuntimeException | InternalError e) {
      return false;
    }
  }
}
