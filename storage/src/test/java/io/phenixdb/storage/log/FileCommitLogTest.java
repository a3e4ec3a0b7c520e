package io.phenixdb.storage.log;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.FileMapping;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class FileCommitLogTest {
  private static final int FILE_BYTES = 3 << 20;

  private final RememberingFiles files = new RememberingFiles();

  /** Files in memory that know which bytes were synced, and fail on demand. */
  private static final class RememberingFiles implements LogFiles {
    final TreeMap<Long, byte[]> content = new TreeMap<>();
    Runnable onDelete = () -> {};
    boolean failWrites;
    boolean failSyncs;
    boolean full;
    String fullMessage = "No space left on device";
    boolean failCreations;
    boolean noMemory;
    long roomBytes = Long.MAX_VALUE;

    @Override
    public SortedMap<Long, Long> list() {
      SortedMap<Long, Long> sizes = new TreeMap<>();
      content.forEach((first, bytes) -> sizes.put(first, (long) bytes.length));
      return sizes;
    }

    @Override
    public LogFile create(long firstIndex) throws IOException {
      if (failCreations) {
        throw new IOException("Too many open files");
      }
      content.put(firstIndex, new byte[0]);
      return open(firstIndex);
    }

    @Override
    public LogFile open(long firstIndex) {
      return new LogFile() {
        @Override
        public void write(long offsetBytes, byte[] bytes, int start, int count) throws IOException {
          if (noMemory) {
            noMemory = false;
            throw new OutOfMemoryError("as a large write does that finds no native memory");
          }
          if (failWrites) {
            throw new IOException("broken disk");
          }
          if (full) {
            throw new IOException(fullMessage);
          }
          byte[] old = content.get(firstIndex);
          int end = (int) offsetBytes + count;
          if (end > old.length) {
            if (end > roomBytes) {
              throw new IOException(fullMessage);
            }
            old = Arrays.copyOf(old, end);
            content.put(firstIndex, old);
          }
          System.arraycopy(bytes, start, old, (int) offsetBytes, count);
        }

        @Override
        public void force() throws IOException {
          if (failSyncs) {
            throw new IOException("sync failed");
          }
        }

        @Override
        public void close() {}
      };
    }

    @Override
    public FileMapping map(long firstIndex) {
      return FileMapping.copied(MemorySegment.ofArray(content.get(firstIndex)));
    }

    @Override
    public void delete(long firstIndex) {
      onDelete.run();
      content.remove(firstIndex);
    }

    @Override
    public String name(long firstIndex) {
      return "file-" + firstIndex;
    }
  }

  private FileCommitLog open(Durability durability) {
    return open(durability, LogPosition.START);
  }

  private FileCommitLog open(Durability durability, LogPosition applied) {
    return FileCommitLog.open(
        files, new FileCommitLog.Settings(durability, 5, FILE_BYTES), applied, "test");
  }

  private static LogRecord payload(byte[] payload) {
    return new LogRecord(LogRecordType.COMMIT, 7, 8, 9, payload);
  }

  private static List<byte[]> read(CommitLog log) {
    List<byte[]> payloads = new ArrayList<>();
    log.readAfter(LogPosition.START, (position, content) -> payloads.add(content.payload()));
    return payloads;
  }

  private static void append(CommitLog log, String... texts) {
    for (String text : texts) {
      log.append(List.of(payload(text.getBytes()))).join();
    }
  }

  private List<String> texts(CommitLog log) {
    return read(log).stream().map(String::new).toList();
  }

  @Test
  void recordsComeBackInOrderUnderEachDurability() {
    for (Durability durability : Durability.values()) {
      files.content.clear();
      List<byte[]> written = new ArrayList<>();
      Random random = new Random(5);
      for (int opening = 0; opening < 3; opening++) {
        try (CommitLog log = open(durability)) {
          for (int i = 0; i < 40; i++) {
            byte[] bytes = new byte[random.nextInt(i == 20 ? 600_000 : 300)];
            random.nextBytes(bytes);
            written.add(bytes);
            assertEquals(written.size(), log.append(List.of(payload(bytes))).join().index());
          }
        }
        try (CommitLog log = open(durability)) {
          List<byte[]> read = read(log);
          assertEquals(written.size(), read.size());
          for (int i = 0; i < read.size(); i++) {
            assertArrayEquals(written.get(i), read.get(i));
          }
        }
      }
    }
  }

  @Test
  void aTornTailIsCutAtEachByte() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one", "two", "three");
    }
    byte[] whole = files.content.get(1L);
    int[] ends = new int[3];
    int offset = 0;
    for (int i = 0; i < 3; i++) {
      offset += Envelope.HEADER_BYTES + List.of(3, 3, 5).get(i);
      ends[i] = offset;
    }
    for (int cut = 0; cut <= offset; cut++) {
      byte[] torn = Arrays.copyOf(Arrays.copyOf(whole, cut), whole.length);
      files.content.put(1L, torn);
      int expected = cut >= ends[2] ? 3 : cut >= ends[1] ? 2 : cut >= ends[0] ? 1 : 0;
      try (CommitLog log = open(Durability.ON)) {
        assertEquals(expected, read(log).size(), "cut at " + cut);
        append(log, "new");
      }
      try (CommitLog log = open(Durability.ON)) {
        List<String> texts = texts(log);
        assertEquals(expected + 1, texts.size(), "cut at " + cut);
        assertEquals("new", texts.getLast());
      }
    }
  }

  @Test
  void aFileThatWasCutOffStopsTheOpeningAndChangesNothing() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one", "two", "three");
    }
    byte[] whole = files.content.get(1L);
    assertEquals(Envelope.ROOM_BYTES, whole.length);
    for (int size = 1; size < 400; size++) {
      byte[] cut = Arrays.copyOf(whole, size);
      files.content.put(1L, cut.clone());
      DatabaseException error =
          assertThrows(DatabaseException.class, () -> open(Durability.ON), "size " + size);
      assertEquals(SqlState.DATA_CORRUPTED, error.state());
      assertTrue(error.getMessage().contains("cut off"), error.getMessage());
      assertArrayEquals(cut, files.content.get(1L));
    }
  }

  @Test
  void aFileThatACrashKeptFromGrowingIsWhole() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
    }
    byte[] whole = files.content.get(1L);
    files.content.put(1L, Arrays.copyOf(whole, whole.length + 5000));
    byte[] large = new byte[Envelope.ROOM_BYTES - 500];
    for (int opening = 0; opening < 2; opening++) {
      try (CommitLog log = open(Durability.ON)) {
        log.append(List.of(payload(large))).join();
      }
    }
    assertEquals(0, files.content.get(1L).length % Envelope.ROOM_BYTES);
    try (CommitLog log = open(Durability.ON)) {
      assertEquals(3, read(log).size());
    }
  }

  @Test
  void filesOfTheTimeBeforeWholeRoomCanEndAnywhere() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
    }
    int size = Envelope.HEADER_BYTES + 3;
    byte[] old = Arrays.copyOf(files.content.get(1L), size + 9);
    old[7] = 0;
    CRC32C crc = new CRC32C();
    crc.update(old, 0, 64);
    crc.update(old, Envelope.HEADER_BYTES, 3);
    ByteBuffer.wrap(old).order(ByteOrder.LITTLE_ENDIAN).putInt(64, (int) crc.getValue());
    files.content.put(1L, old);
    for (int opening = 0; opening < 2; opening++) {
      try (CommitLog log = open(Durability.ON)) {
        append(log, "new");
      }
    }
    assertEquals(Envelope.ROOM_BYTES, files.content.get(1L).length);
    try (CommitLog log = open(Durability.ON)) {
      assertEquals(List.of("one", "new", "new"), texts(log));
    }
  }

  @Test
  void aFlippedBitInARecordThatWasOnceDurableStopsTheOpeningAndChangesNothing() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one", "two", "three");
    }
    byte[] whole = files.content.get(1L);
    int secondEnd = 2 * (Envelope.HEADER_BYTES + 3);
    Random random = new Random(3);
    for (int at = 0; at < secondEnd; at++) {
      byte[] flipped = whole.clone();
      flipped[at] ^= (byte) (1 << random.nextInt(8));
      files.content.put(1L, flipped.clone());
      DatabaseException error =
          assertThrows(DatabaseException.class, () -> open(Durability.ON), "byte " + at);
      assertEquals(SqlState.DATA_CORRUPTED, error.state());
      assertTrue(error.getMessage().contains("file-1"), error.getMessage());
      assertTrue(error.getMessage().contains("offset"), error.getMessage());
      assertArrayEquals(flipped, files.content.get(1L));
    }
  }

  @Test
  void theHeaderOfALaterRecordProvesDamageEvenWhenItsPayloadIsDamagedToo() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one", "two", "three");
    }
    byte[] content = files.content.get(1L);
    int record = Envelope.HEADER_BYTES + 3;
    content[record + Envelope.HEADER_BYTES] ^= 1;
    content[2 * record + Envelope.HEADER_BYTES] ^= 1;
    DatabaseException error = assertThrows(DatabaseException.class, () -> open(Durability.ON));
    assertEquals(SqlState.DATA_CORRUPTED, error.state());
  }

  @Test
  void aLaterRecordProvesDamageBehindAnyRunOfZeros() {
    for (int length : new int[] {1, 65_535 - Envelope.HEADER_BYTES, 200_000}) {
      files.content.clear();
      try (CommitLog log = open(Durability.ON)) {
        append(log, "one", "x".repeat(length), "three");
      }
      int second = Envelope.HEADER_BYTES + 3;
      Arrays.fill(files.content.get(1L), second, second + Envelope.HEADER_BYTES + length, (byte) 0);
      DatabaseException error = assertThrows(DatabaseException.class, () -> open(Durability.ON));
      assertEquals(SqlState.DATA_CORRUPTED, error.state());
    }
  }

  @Test
  void aBatchThatWasTornInItsMiddleIsATornTail() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
      log.append(List.of(payload("two".getBytes()), payload("three".getBytes()))).join();
    }
    byte[] content = files.content.get(1L);
    // The sector with "two" never reached the disk, the one with "three" did.
    content[Envelope.HEADER_BYTES + 3 + Envelope.HEADER_BYTES] ^= 1;
    try (CommitLog log = open(Durability.ON)) {
      assertEquals(List.of("one"), texts(log));
      append(log, "again");
    }
    try (CommitLog log = open(Durability.ON)) {
      assertEquals(List.of("one", "again"), texts(log));
    }
  }

  @Test
  void nothingIsAcknowledgedAfterAFailedSync() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
      files.failSyncs = true;
      assertIoError(log);
      files.failSyncs = false;
      assertIoError(log);
    }
    try (CommitLog log = open(Durability.ON)) {
      append(log, "after");
      assertEquals("one", texts(log).getFirst());
    }
  }

  @Test
  void nothingIsAcknowledgedAfterAFailedWrite() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
      files.failWrites = true;
      assertIoError(log);
      files.failWrites = false;
      assertIoError(log);
    }
  }

  private static void assertIoError(CommitLog log) {
    CompletionException error =
        assertThrows(CompletionException.class, () -> append(log, "refused"));
    assertEquals(SqlState.IO_ERROR, ((DatabaseException) error.getCause()).state());
  }

  @Test
  void aFullDiskRefusesABatchAndTheLogGoesOnOnceThereIsRoom() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
      files.roomBytes = files.content.get(1L).length;
      byte[] large = new byte[2 << 20];
      CompletionException error =
          assertThrows(CompletionException.class, () -> log.append(List.of(payload(large))).join());
      assertEquals(SqlState.DISK_FULL, ((DatabaseException) error.getCause()).state());
      append(log, "two");
      files.roomBytes = Long.MAX_VALUE;
      log.append(List.of(payload(large))).join();
      assertEquals(3, read(log).size());
    }
  }

  @Test
  void whatRefusesRoomHarmsNothingWhateverTheSystemCallsIt() {
    files.fullMessage = "Auf dem Gerät ist kein Speicherplatz mehr verfügbar";
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
      files.roomBytes = files.content.get(1L).length;
      byte[] large = new byte[2 << 20];
      assertRefused(SqlState.IO_ERROR, log, large);
      append(log, "two");
      files.roomBytes = Long.MAX_VALUE;
      log.append(List.of(payload(large))).join();
      assertEquals(3, read(log).size());
    }
  }

  @Test
  void aNextFileThatCannotBeMadeRefusesBatchesUntilItCan() {
    byte[] large = new byte[FILE_BYTES * 5 / 8];
    try (CommitLog log = open(Durability.ON)) {
      log.append(List.of(payload(large))).join();
      files.failCreations = true;
      assertRefused(SqlState.IO_ERROR, log, large);
      // It would fit into the file that is there, but the next one may exist by now.
      assertRefused(SqlState.IO_ERROR, log, new byte[3]);
      files.failCreations = false;
      append(log, "two");
    }
    try (CommitLog log = open(Durability.ON)) {
      assertEquals(List.of(1L, 2L), List.copyOf(files.content.keySet()));
      assertEquals(2, read(log).size());
    }
  }

  @Test
  void aBatchThatFindsNoMemoryIsTakenBack() {
    for (int bytes : new int[] {10, 100_000, 1_000_000}) {
      files.content.clear();
      try (CommitLog log = open(Durability.ON)) {
        append(log, "one");
        files.noMemory = true;
        assertRefused(SqlState.OUT_OF_MEMORY, log, new byte[bytes]);
        append(log, "two");
        assertEquals(2, log.last().index());
      }
      try (CommitLog log = open(Durability.ON)) {
        assertEquals(List.of("one", "two"), texts(log));
      }
    }
  }

  private static void assertRefused(SqlState state, CommitLog log, byte[] content) {
    CompletionException error =
        assertThrows(CompletionException.class, () -> log.append(List.of(payload(content))).join());
    assertEquals(state, ((DatabaseException) error.getCause()).state());
  }

  @Test
  void aLogThatIsOpenedOnAFullDiskGoesOnOnceThereIsRoom() {
    try (CommitLog log = open(Durability.ON)) {
      append(log, "one");
    }
    try (CommitLog log = open(Durability.ON)) {
      files.full = true;
      CompletionException error =
          assertThrows(CompletionException.class, () -> append(log, "refused"));
      assertEquals(SqlState.DISK_FULL, ((DatabaseException) error.getCause()).state());
      files.full = false;
      append(log, "two");
      assertEquals(List.of("one", "two"), texts(log));
    }
  }

  @Test
  void aNewFileBeginsWhenOneIsFullAndOldOnesCanBeReleased() {
    byte[] large = new byte[FILE_BYTES * 5 / 16];
    try (CommitLog log = open(Durability.ON)) {
      for (int i = 0; i < 7; i++) {
        log.append(List.of(payload(large))).join();
      }
      assertEquals(List.of(1L, 4L, 7L), List.copyOf(files.content.keySet()));
      log.truncateBefore(new LogPosition(1, 4));
      assertEquals(List.of(4L, 7L), List.copyOf(files.content.keySet()));
      List<Long> indexes = new ArrayList<>();
      log.readAfter(new LogPosition(1, 4), (position, content) -> indexes.add(position.index()));
      assertEquals(List.of(5L, 6L, 7L), indexes);
      assertEquals(
          SqlState.DATA_CORRUPTED, assertThrows(DatabaseException.class, () -> read(log)).state());
    }
    byte[] bytes = files.content.get(4L);
    bytes[bytes.length / 2] ^= 4;
    try (CommitLog log = open(Durability.ON, new LogPosition(1, 3))) {
      DatabaseException error =
          assertThrows(
              DatabaseException.class,
              () -> log.readAfter(new LogPosition(1, 3), (position, content) -> {}));
      assertEquals(SqlState.DATA_CORRUPTED, error.state());
    }
  }

  @Test
  void concurrentCommittersShareSyncs() throws InterruptedException {
    try (CommitLog log = open(Durability.ON)) {
      List<Thread> threads = new ArrayList<>();
      for (int t = 0; t < 8; t++) {
        threads.add(
            Thread.ofPlatform()
                .start(() -> {
                  for (int i = 0; i < 200; i++) {
                    append(log, Thread.currentThread().threadId() + "-" + i);
                  }
                }));
      }
      for (Thread thread : threads) {
        thread.join();
      }
      assertEquals(1600, read(log).size());
      assertEquals(1600, log.last().index());
      assertTrue(log.counters().syncs() <= 1600, () -> log.counters().toString());
      assertEquals(log.last(), log.durable());
    }
  }

  @Test
  void nobodyWaitsForEverWhileTheLogIsSyncedReadAndReleased() {
    for (Durability durability : Durability.values()) {
      FileCommitLog log = open(durability);
      List<Thread> committers = new ArrayList<>();
      AtomicInteger running = new AtomicInteger(8);
      AtomicInteger acknowledged = new AtomicInteger();
      for (int t = 0; t < 8; t++) {
        Random random = new Random(t);
        committers.add(
            Thread.ofPlatform()
                .start(() -> {
                  for (int i = 0; i < 2_000; i++) {
                    Durability wanted = Durability.values()[random.nextInt(3)];
                    CompletableFuture<LogPosition> future =
                        log.enqueue(List.of(payload(new byte[100])), wanted);
                    log.await(future, wanted);
                    LogPosition position = future.join();
                    if (wanted != Durability.ON || position.index() <= log.durable().index()) {
                      acknowledged.incrementAndGet();
                    }
                  }
                  running.decrementAndGet();
                }));
      }
      assertTimeoutPreemptively(
          Duration.ofMinutes(1),
          () -> {
            while (running.get() > 0) {
              log.sync();
              log.truncateBefore(LogPosition.START);
            }
            for (Thread committer : committers) {
              committer.join();
            }
          });
      assertEquals(16_000, acknowledged.get());
      log.close();
      files.content.clear();
    }
  }

  @Test
  void commitsGoOnWhileAnOldFileIsDeleted() {
    try (FileCommitLog log = open(Durability.ON)) {
      append(log, "old");
      log.endFile();
      LogPosition applied = log.last();
      files.onDelete =
          () ->
              CompletableFuture.runAsync(() -> append(log, "new"))
                  .orTimeout(1, TimeUnit.MINUTES)
                  .join();
      log.truncateBefore(applied);
      assertEquals(applied.index() + 1, log.last().index());
      assertEquals(1, files.content.size());
    }
  }
}
