package io.phenixdb.storage.transaction.journal;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.Disk.DiskFile;
import io.phenixdb.storage.runtime.file.DiskFailure;
import io.phenixdb.storage.tier.encryption.Encryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue of entries in a folder, with one file for each day. Thread-safe, but its threads must not
 * be interrupted, because Chronicle then closes its files.
 *
 * <p>Chronicle stores no checksums, so each entry begins with its CRC32C. Its inter-process locks
 * and its waiting for unfinished entries are not used, because only one process owns the directory.
 * After a crash, the day's file is read up to its last intact entry and never written again.
 */
final class JournalQueue implements AutoCloseable {
  private static final Logger LOGGER = LoggerFactory.getLogger(JournalQueue.class);
  private static final int BLOCK_BYTES = 16 << 20;

  /** How long Chronicle waits for other processes, of which there are none. */
  private static final int TIMEOUT_MILLIS = 200;

  /** The maximum size of an entry. The writer truncates longer content. */
  static final int MAX_ENTRY_BYTES = 1 << 20;

  private final Encryption encryption;
  private final Disk disk;
  private final Path folder;
  private final QueueChecksums seals;
  private final QueueDays days;
  private final QueueRoom room;
  private final ChronicleQueue queue;

  private final QueueEntries entries;

  /** Days that get their seal after the next entry: with it Chronicle marks the ends of all. */
  private final List<Path> unsealed = new ArrayList<>();

  private @Nullable ExcerptAppender appender;

  /** The file that took the last entry, and its day. */
  private Path dayFile;

  private long fileDay = -1;
  private boolean dirty;
  private boolean broken;

  /** For those that learn nothing from what is there. */
  static final EntryConsumer NOTHING = (number, entry) -> true;

  /** Receives entries in order. */
  @FunctionalInterface
  interface EntryConsumer {
    /** Returns whether it wants more; {@code number} counts from the oldest entry kept, from 1. */
    boolean accept(long number, ByteReader entry);
  }

  /**
   * Decides at opening whether what follows the entries read so far may be missing, because a crash
   * has ended the day and the writer of the queue can replay it.
   */
  @FunctionalInterface
  interface TornEnd {
    /** {@code last}: nothing behind the damaged entry is whole. */
    boolean allowed(boolean last);
  }

  private JournalQueue(
      Encryption files, Path folder, QueueChecksums seals, QueueDays days, ChronicleQueue queue) {
    this.encryption = files;
    this.disk = files.disk();
    this.folder = folder;
    this.dayFile = folder;
    this.seals = seals;
    this.days = days;
    this.room = new QueueRoom(disk);
    this.queue = queue;
    this.entries = new QueueEntries(folder, queue, files);
  }

  /** Whether this JVM was started with the flags that Chronicle needs. */
  static boolean supported() {
    Module base = Object.class.getModule();
    Module own = ChronicleQueue.class.getModule();
    return base.isExported("sun.nio.ch", own)
        && base.isExported("jdk.internal.ref", own)
        && base.isOpen("java.lang.reflect", own);
  }

  /**
   * Opens or creates a queue.
   *
   * @param first is given every entry before anything can be appended
   * @param tornEnd asked when an entry is damaged in a day that a crash has ended
   * @throws DatabaseException XX001 when its files are not what they were when it was closed, or
   *     cannot be those of a queue
   */
  static JournalQueue open(
      Encryption files, Path folder, Clock clock, EntryConsumer first, TornEnd tornEnd)
      throws IOException {
    Disk disk = files.disk();
    disk.createFolders(folder);
    QueueChecksums seals = new QueueChecksums(disk, folder);
    List<Path> crashed = new ArrayList<>();
    for (Path day : seals.days()) {
      if (seals.entries(day) == QueueChecksums.UNSEALED) {
        crashed.add(day);
      }
    }
    if (seals.entries(seals.metadata()) == QueueChecksums.UNSEALED) {
      // It holds the lock of a process that is gone, whose id may be another one's by now, or ours.
      // All else in it Chronicle finds out again.
      disk.delete(seals.metadata());
    }
    seals.open();
    quieten();
    Path newest = seals.days().isEmpty() ? null : seals.days().getLast();
    boolean newestEnded =
        newest != null && (crashed.contains(newest) || seals.entries(newest) >= 0);
    QueueDays days = new QueueDays(clock, newest == null ? -1 : dayOf(newest), newestEnded);
    JournalQueue opened;
    try {
      opened =
          new JournalQueue(
              files,
              folder,
              seals,
              days,
              SingleChronicleQueueBuilder.binary(folder.toFile())
                  .rollCycle(RollCycles.FAST_DAILY)
                  .blockSize(BLOCK_BYTES)
                  .timeProvider(days)
                  .timeoutMS(TIMEOUT_MILLIS)
                  .build());
    } catch (RuntimeException e) {
      throw new DatabaseException(
          SqlState.DATA_CORRUPTED, "the journal in " + folder + " cannot be read: " + e, e);
    }
    disk.makePrivate(seals.metadata()); // Chronicle creates it.
    try {
      opened.begin(crashed, first, tornEnd);
      return opened;
    } catch (IOException | RuntimeException | Error e) {
      opened.abandon();
      seals.close(crashed);
      throw e;
    }
  }

  private static long dayOf(Path file) {
    return QueueDays.dayOf(Objects.requireNonNull(file.getFileName()).toString());
  }

  /** Reads what is there, and settles how much of it counts where a crash has ended a day. */
  private synchronized void begin(List<Path> crashed, EntryConsumer first, TornEnd tornEnd)
      throws IOException {
    for (Path day : seals.days()) {
      long sealed = seals.entries(day);
      if (sealed >= 0 && sealed != QueueChecksums.ALL) {
        entries.end(dayOf(day), sealed);
      }
    }
    long number = 0;
    for (Path day : seals.days()) {
      long count;
      if (crashed.contains(day)) {
        count = wholeEntries(day, number, first, tornEnd);
        if (count == 0) {
          // Chronicle can go on behind a day only if it finds its own pages in there.
          disk.delete(day);
          crashed.remove(day);
        } else {
          entries.end(dayOf(day), count);
        }
      } else {
        count = entries.read(dayOf(day), number, first);
      }
      number += count;
    }
    queue.refreshDirectoryListing();
    unsealed.addAll(crashed);
    if (!crashed.isEmpty()) {
      // Chronicle marks the end of the last one with the first entry of the next.
      room.require(crashed.getLast(), 0);
    }
  }

  private void sealEarlierDays() throws IOException {
    for (Path day : unsealed) {
      force(day);
      seals.seal(day, entries.counted(dayOf(day)));
    }
    disk.syncFolder(folder);
    unsealed.clear();
  }

  /** Reads a day that a crash has ended; returns how many of its entries count. */
  private long wholeEntries(Path day, long before, EntryConsumer first, TornEnd tornEnd) {
    long[] whole = new long[1];
    try {
      return entries.read(
          dayOf(day),
          before,
          (number, entry) -> {
            boolean more = first.accept(number, entry);
            whole[0]++;
            return more;
          });
    } catch (RuntimeException | InternalError e) {
      if (!tornEnd.allowed(!entries.isWholeAt(dayOf(day), whole[0] + 1))) {
        throw e;
      }
      LOGGER.warn(
          "{} is damaged after its entry {}, where a crash has ended it; what followed is written"
              + " again",
          day,
          whole[0]);
      return whole[0];
    }
  }

  /**
   * Has the days that are not being written sealed once more. Releases that began a file by the
   * calendar went on with a sealed one when the clock had been wrong; all entries have just been
   * read.
   */
  synchronized void sealAgain() throws IOException {
    for (Path day : seals.days()) {
      if (seals.entries(day) == QueueChecksums.ALL) {
        seals.forget(day);
        unsealed.add(day);
      }
    }
  }

  /** Verifies the files that are not being written; a sentence for each that is damaged. */
  List<String> verifySealed() {
    try {
      return seals.verify();
    } catch (IOException e) {
      return List.of("the journal in " + folder + " cannot be read: " + e.getMessage());
    }
  }

  /** Suppresses Chronicle's banner and timing messages. */
  private static void quieten() {
    if (System.getProperty("chronicle.announcer.disable") == null) {
      System.setProperty("chronicle.announcer.disable", "true");
    }
    if (System.getProperty("chronicle.analytics.disable") == null) {
      System.setProperty("chronicle.analytics.disable", "true");
    }
    Jvm.setExceptionHandlers(
        (type, message, cause) -> LOGGER.warn("{}: {}", type.getName(), message, cause),
        (type, message, cause) -> LOGGER.debug("{}: {}", type.getName(), message, cause),
        null,
        null);
  }

  private ExcerptAppender appender() {
    ExcerptAppender current = appender;
    if (current == null) {
      current = queue.createAppender();
      current.singleThreadedCheckDisabled(true);
      appender = current;
    }
    return current;
  }

  /**
   * Appends an entry; it survives the process, and a power failure after {@link #force}.
   *
   * @throws DatabaseException 53100 when the disk is full: nothing was written, the next attempt
   *     may succeed. After anything else the queue is {@link #isBroken broken}
   */
  synchronized void append(byte[] content) {
    if (content.length > MAX_ENTRY_BYTES) {
      throw new IllegalArgumentException("an entry of " + content.length + " bytes");
    }
    byte[] stored = encryption.sealEntry(content);
    int checksum = QueueEntries.checksum(stored, 0, encryption.isOn());
    days.beforeEntry();
    if (fileDay != days.day()) {
      fileDay = days.day();
      dayFile = folder.resolve(QueueDays.fileName(fileDay));
    }
    try {
      room.require(dayFile, stored.length);
    } catch (IOException e) {
      throw DiskFailure.of("the journal cannot grow: " + dayFile, e);
    }
    try (DocumentContext entry = appender().writingDocument()) {
      try {
        Bytes<?> out = Objects.requireNonNull(entry.wire()).bytes();
        out.writeInt(checksum);
        out.write(stored);
        room.written(out.writePosition());
      } catch (RuntimeException | Error e) {
        entry.rollbackOnClose();
        throw e;
      }
    } catch (RuntimeException | Error e) {
      broken = true;
      throw e;
    }
    dirty = true;
    if (!unsealed.isEmpty()) {
      try {
        sealEarlierDays();
      } catch (IOException e) {
        LOGGER.warn("the journal in {} could not be sealed: {}", folder, e.getMessage());
      }
    }
  }

  /** Whether an entry was left in the middle, or it is closed: it must be opened again. */
  synchronized boolean isBroken() {
    return broken || queue.isClosed();
  }

  /** As {@link #readFrom}, for a reader that may outlive the queue. Then it gets no entries. */
  synchronized void readIfOpen(Place first, BiPredicate<Place, ByteReader> consumer) {
    if (!queue.isClosed()) {
      readFrom(first, consumer);
    }
  }

  /**
   * Gives every entry that counts to the consumer.
   *
   * @throws DatabaseException XX001 when one is damaged
   */
  void read(EntryConsumer consumer) {
    boolean[] more = {true};
    long number = 0;
    try {
      for (Path day : seals.days()) {
        number +=
            entries.read(
                dayOf(day),
                number,
                (at, entry) -> {
                  more[0] = consumer.accept(at, entry);
                  return more[0];
                });
        if (!more[0]) {
          return;
        }
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot list the journal in " + folder, e);
    }
  }

  /**
   * An entry that stays where it is when older days are deleted; its number in its day is from 0.
   */
  record Place(long day, long entry) {
    static final Place START = new Place(Long.MIN_VALUE, 0);
  }

  /** Gives the entries from one on to a consumer, which returns whether it wants more. */
  void readFrom(Place first, BiPredicate<Place, ByteReader> consumer) {
    boolean[] more = {true};
    try {
      for (Path file : seals.days()) {
        long day = dayOf(file);
        if (more[0] && day >= first.day()) {
          var unused =
              entries.read(
                  day,
                  day == first.day() ? first.entry() : 0,
                  0,
                  (at, entry) -> {
                    more[0] = consumer.test(new Place(day, at - 1), entry);
                    return more[0];
                  });
        }
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot list the journal in " + folder, e);
    }
  }

  /** The size of the days from the last one on whose first entry passes a test, or of all. */
  synchronized long bytesFromLast(Predicate<ByteReader> test) {
    long bytes = 0;
    boolean[] found = {false};
    try {
      for (Path day : seals.days().reversed()) {
        if (!found[0]) {
          bytes += disk.sizeBytes(day);
          var _ =
              entries.read(
                  dayOf(day),
                  0,
                  (_, first) -> {
                    found[0] = test.test(first);
                    return false;
                  });
        }
      }
    } catch (IOException e) {
      throw DiskFailure.of("cannot list the journal in " + folder, e);
    }
    return bytes;
  }

  /** Makes everything appended survive a power failure. */
  synchronized void force() throws IOException {
    if (!dirty) {
      return;
    }
    for (Path file : seals.days()) {
      force(file);
    }
    dirty = false;
  }

  /** Writing back a file writes what has been changed of it through a mapping too. */
  private void force(Path file) throws IOException {
    try (DiskFile opened = disk.open(file)) {
      opened.force();
    }
  }

  /**
   * Deletes files of days gone by: those last written before a moment, and the oldest until the
   * rest is not larger than allowed. The newest file stays.
   *
   * <p>The order of the files tells their age as much as their times do: a file is as young as one
   * before it. And now is no later than the last finished file, or a clock that is wrong for a day
   * would delete everything.
   *
   * @param keepMillis how long after it was last written a file is kept
   */
  synchronized void retain(long nowMillis, long keepMillis, long maxBytes) throws IOException {
    List<Path> files = seals.days();
    long bytes = 0;
    for (Path file : files) {
      bytes += disk.sizeBytes(file);
    }
    long now =
        files.size() < 2 ? 0 : Math.min(nowMillis, writtenMillis(files.get(files.size() - 2)));
    long youngest = 0;
    boolean deleted = false;
    for (int i = 0; i + 1 < files.size(); i++) {
      Path file = files.get(i);
      long size = disk.sizeBytes(file);
      youngest = Math.max(youngest, writtenMillis(file));
      if (bytes > maxBytes || youngest < now - keepMillis) {
        disk.delete(file);
        seals.forget(file);
        bytes -= size;
        deleted = true;
      }
    }
    if (deleted) {
      queue.refreshDirectoryListing();
    }
  }

  private static long writtenMillis(Path file) throws IOException {
    return Files.getLastModifiedTime(file).toMillis();
  }

  /** Closes it as a crash would: the next opening finds out what is whole. */
  private void abandon() {
    try {
      if (appender != null) {
        appender.close();
      }
      queue.close();
    } catch (RuntimeException | Error e) {
      LOGGER.warn("the journal in {} could not be closed: {}", folder, e.toString());
    }
  }

  @Override
  public synchronized void close() {
    if (queue.isClosed()) {
      return;
    }
    abandon();
    if (broken) {
      return;
    }
    try {
      force();
      // Without an entry since the crash, the next opening looks at them again.
      seals.close(unsealed);
    } catch (IOException e) {
      // Without seals the next opening relies on the checksums of the entries.
      LOGGER.warn("the journal in {} could not be sealed: {}", folder, e.getMessage());
    }
  }
}
