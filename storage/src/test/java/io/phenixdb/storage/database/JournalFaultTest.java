package io.phenixdb.storage.database;

import static io.phenixdb.storage.database.Tables.row;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.JournalOptions;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.DocumentContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a full disk, a wrong clock or the end of a process does to the journal. */
@Tag("long")
class JournalFaultTest {
  private static final TableDefinition TABLE =
      Tables.table(1, "t")
          .with("id!", DataType.INTEGER)
          .with("name", DataType.VARCHAR)
          .key(0)
          .define();

  @TempDir Path folder;
  private Disk disk = new LocalDisk();
  private Instant now = Instant.parse("2026-12-20T10:00:00Z");
  private int rows;

  /** The clock of the machine, which the tests set. */
  private final class SetClock extends Clock {
    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  private StorageEngine open(Path path) {
    JournalOptions journal = JournalOptions.off().withAudit(true).withChanges(true);
    return DatabaseFiles.open(
        new StorageOptions(path, true, Durability.ON, 10, 1024, null, false, new SetClock())
            .with(OperationOptions.defaults().withJournal(journal.withAccesses(true))),
        new NoDerivedIndexes(),
        disk);
  }

  private void insert(StorageEngine engine, String name) {
    Tables.insert(engine, TABLE, row(++rows, name));
    engine.journal().audit("SETTING", "ann", "SET a = " + rows);
  }

  private static List<Long> changes(StorageEngine engine) {
    List<Long> commits = new ArrayList<>();
    engine.journal().changes(TABLE.id(), 0, (index, timestamp, changes) -> commits.add(index));
    return commits;
  }

  private static List<Integer> insertedRows(StorageEngine engine) {
    List<Integer> counts = new ArrayList<>();
    engine
        .journal()
        .changes(
            TABLE.id(),
            0,
            (index, timestamp, changes) ->
                counts.add(changes.added().stream().mapToInt(rows -> rows.rows().size()).sum()));
    return counts;
  }

  /** Each row was added by a commit of its own: all of them are told, in order, once. */
  private static void assertWhole(StorageEngine engine) {
    List<Long> commits = changes(engine);
    assertEquals(Tables.scan(engine, TABLE).size(), commits.size());
    assertEquals(commits.stream().distinct().sorted().toList(), commits);
    assertEquals(List.of(), engine.check().problems());
  }

  private void assertWholeWithEvents(StorageEngine engine) {
    assertWhole(engine);
    assertEquals(rows + 1, engine.journal().auditTrail().size());
  }

  /** The local disk, on which the journal finds no room while {@code full} is set. */
  private static Disk disk(AtomicBoolean full) {
    return (Disk) guarded(Disk.class, new LocalDisk(), full, null);
  }

  private static Object guarded(Class<?> type, Object target, AtomicBoolean full, Path opened) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> {
          Path path = opened != null ? opened : (Path) arguments[0];
          boolean grows = List.of("write", "create", "createFolders").contains(method.getName());
          if (full.get() && grows && path.toString().contains("journal")) {
            throw new IOException("No space left on device");
          }
          try {
            Object result = method.invoke(target, arguments);
            return result instanceof Disk.DiskFile
                ? guarded(Disk.DiskFile.class, result, full, path)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  @Test
  void onAFullDiskTheJournalWaitsAloneAndGoesOnWithoutAGap() {
    AtomicBoolean full = new AtomicBoolean();
    disk = disk(full);
    try (StorageEngine engine = open(folder)) {
      Tables.create(engine, TABLE);
      insert(engine, "before");
      full.set(true);
      for (int i = 0; i < 20; i++) {
        Tables.insert(engine, TABLE, row(++rows, "x".repeat(300_000)));
      }
      assertFull(engine);
      assertFull(engine);
      full.set(false);
      assertWhole(engine);
      engine.checkpoint();
      full.set(true);
      Tables.insert(engine, TABLE, row(++rows, "x".repeat(900_000)));
      Tables.insert(engine, TABLE, row(++rows, "x".repeat(900_000)));
    }
    try (StorageEngine engine = open(folder)) {
      Tables.insert(engine, TABLE, row(++rows, "opened on a full disk"));
      assertFull(engine);
      full.set(false);
      assertWhole(engine);
    }
    try (StorageEngine engine = open(folder)) {
      assertWhole(engine);
    }
  }

  private static void assertFull(StorageEngine engine) {
    DatabaseException error = assertThrows(DatabaseException.class, () -> changes(engine));
    assertEquals(SqlState.DISK_FULL, error.state());
  }

  /** In a container each process has the id of the one that was killed, so its locks seem alive. */
  @Test
  void aKilledProcessLeavesNoLockThatItsSuccessorWaitsFor() throws IOException {
    Path killed = folder.resolve("killed");
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      insert(engine, "one");
    }
    for (String queue : List.of("audit", "changes", "accesses")) {
      try (ChronicleQueue open = queue(folder.resolve("db/journal").resolve(queue));
          ExcerptAppender appender = open.createAppender();
          DocumentContext half = appender.writingDocument()) {
        Objects.requireNonNull(half.wire()).bytes().writeLong(42);
        copy(folder.resolve("db"), killed);
        half.rollbackOnClose();
      }
    }
    for (int opening = 0; opening < 3; opening++) {
      try (StorageEngine engine = open(killed)) {
        assertWholeWithEvents(engine);
        insert(engine, "after it");
        assertWholeWithEvents(engine);
        engine.checkpoint();
      }
    }
  }

  /** Chronicle writes through mappings, of which any page may be on the disk and any other not. */
  @Test
  void aPowerFailureMayTakeAnyPageOfADayThatWasNotSynced() throws IOException {
    List<long[]> lost =
        List.of(new long[] {0, 4096}, new long[] {0, 1 << 20}, new long[] {4096, 1 << 20});
    for (int i = 0; i < lost.size(); i++) {
      Path failed = folder.resolve("failed-" + i);
      try (StorageEngine engine = open(folder.resolve("db" + i))) {
        Tables.create(engine, TABLE);
        Tables.insert(engine, TABLE, row(++rows, "one"));
        assertWhole(engine);
        copy(folder.resolve("db" + i), failed);
      }
      try (Stream<Path> files = Files.walk(failed.resolve("journal"))) {
        for (Path file : files.filter(path -> path.toString().endsWith(".cq4")).toList()) {
          try (RandomAccessFile day = new RandomAccessFile(file.toFile(), "rw")) {
            day.seek(lost.get(i)[0]);
            day.write(new byte[(int) (lost.get(i)[1] - lost.get(i)[0])]);
          }
        }
      }
      for (int opening = 0; opening < 2; opening++) {
        try (StorageEngine engine = open(failed)) {
          Tables.insert(engine, TABLE, row(++rows, "after it"));
          assertWhole(engine);
        }
        now = now.plus(Duration.ofDays(1));
      }
    }
  }

  /** Transactions of the next opening have the same ids as those that the failure cut off. */
  @Test
  void aCommitThatAPowerFailureCutOffIsNoPartOfALaterOne() throws IOException {
    Path failed = folder.resolve("failed");
    try (StorageEngine engine = open(folder.resolve("db"))) {
      Tables.create(engine, TABLE);
      try (Transaction large = Tables.begin(engine)) {
        for (int i = 0; i < 40; i++) {
          Tables.insert(large, TABLE, row(1000 + i, "x".repeat(900_000)));
        }
        large.commit();
      }
      copy(folder.resolve("db"), failed);
    }
    loseLastRecord(failed.resolve("wal"));
    try (StorageEngine engine = open(failed)) {
      assertEquals(0, Tables.scan(engine, TABLE).size());
      insert(engine, "after it");
      assertEquals(List.of(1), insertedRows(engine));
    }
  }

  private static void loseLastRecord(Path log) throws IOException {
    try (Stream<Path> files = Files.list(log)) {
      Path last = files.max(Comparator.naturalOrder()).orElseThrow();
      byte[] bytes = Files.readAllBytes(last);
      int end = bytes.length - 1;
      while (bytes[end] == 0) {
        end--;
      }
      bytes[end] = 0;
      Files.write(last, bytes);
    }
  }

  private ChronicleQueue queue(Path path) {
    return SingleChronicleQueueBuilder.binary(path.toFile())
        .rollCycle(RollCycles.FAST_DAILY)
        .blockSize(16 << 20)
        .timeProvider(now::toEpochMilli)
        .build();
  }

  /** As it is while a process runs: the seals are broken. */
  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.toList()) {
        Path target = to.resolve(from.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(target);
        } else if (!file.toString().endsWith(".seal")) {
          Files.copy(file, target, java.nio.file.StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  @Test
  void aClockThatIsWrongForAWhileStopsAndHidesNothing() {
    Instant right = now;
    List<Duration> errors =
        List.of(
            Duration.ZERO,
            Duration.ofDays(400),
            Duration.ofHours(1),
            Duration.ofDays(1),
            Duration.ofDays(-20_000),
            Duration.ofDays(2));
    for (boolean reopened : new boolean[] {false, true}) {
      Path path = folder.resolve("reopened-" + reopened);
      rows = 0;
      now = right;
      StorageEngine engine = open(path);
      Tables.create(engine, TABLE);
      for (Duration error : errors) {
        now = right.plus(error);
        if (reopened) {
          engine.close();
          engine = open(path);
        }
        insert(engine, "at " + now);
        engine.checkpoint();
        var unused =
            engine.backup(path.resolveSibling(path.getFileName() + "-backup"), (a, b) -> {});
        insert(engine, "later");
        assertWholeWithEvents(engine);
      }
      engine.close();
      try (StorageEngine again = open(path)) {
        assertWholeWithEvents(again);
      }
    }
  }

  /** Databases whose journal went by the calendar and by process ids. */
  @Test
  void journalsThatWentByTheCalendarAreWhole() throws IOException {
    for (String left : List.of("wrong-clock", "killed")) {
      Path path = folder.resolve(left);
      unpack(left, path);
      now = Instant.parse("2026-12-22T10:00:00Z");
      rows = 1_000;
      for (int opening = 0; opening < 2; opening++) {
        try (StorageEngine engine = open(path)) {
          insert(engine, "of today");
          assertWhole(engine);
          engine.checkpoint();
          insert(engine, "of today");
          assertWhole(engine);
        }
      }
    }
  }

  private void unpack(String name, Path to) throws IOException {
    String resource = "/journal/" + name + ".zip.gz";
    // Compressed twice: the files are mostly zeros.
    try (InputStream in = Objects.requireNonNull(getClass().getResourceAsStream(resource));
        ZipInputStream files = new ZipInputStream(new GZIPInputStream(in))) {
      for (ZipEntry file = files.getNextEntry(); file != null; file = files.getNextEntry()) {
        Path target = to.resolve(file.getName());
        if (file.isDirectory()) {
          Files.createDirectories(target);
        } else {
          Files.copy(files, target);
        }
      }
    }
  }
}
