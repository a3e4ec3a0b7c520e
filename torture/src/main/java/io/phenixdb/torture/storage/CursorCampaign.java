package io.phenixdb.torture.storage;

import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.HotMemory;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.runtime.file.Disk;
import io.phenixdb.storage.runtime.file.LocalDisk;
import io.phenixdb.storage.table.search.DerivedIndexes;
import io.phenixdb.torture.campaign.Campaign;
import io.phenixdb.torture.campaign.SessionRows;
import io.phenixdb.torture.campaign.Tally;
import io.phenixdb.torture.disk.SimulatedDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Cursors stay open while the files that they read are compacted, moved and dropped, and they are
 * being read while the database closes. Even seeds use a simulated disk with Windows' rules, and
 * odd ones real mappings, where a read after unmapping could crash the JVM.
 *
 * <p>Required: a cursor returns the rows of its snapshot, or fails because of the close, and no
 * file is open or mapped afterwards.
 */
public final class CursorCampaign implements Campaign {
  private static final int OPENINGS = 3;
  private static final int STEPS = 40;
  private static final int MAX_CURSORS = 6;
  private static final int SEGMENT_ROWS = 8_192;
  private static final long HOT_BYTES = 16 << 20;
  private static final Path MAPPINGS = Path.of("/proc/self/maps");

  @Override
  public String name() {
    return "cursors";
  }

  @Override
  public void run(long seed, Path work, Tally tally)
      throws IOException, InterruptedException, ExecutionException {
    Random random = new Random(seed);
    Disk disk = seed % 2 == 0 ? SimulatedDisk.forgetful() : new LocalDisk();
    CursorTable table = new CursorTable(random);
    for (int opening = 0; opening < OPENINGS; opening++) {
      List<FutureTask<Void>> readers = new ArrayList<>();
      try (Database database = open(work.resolve("db"), disk)) {
        for (OpenCursor cursor : work(database, table, random, tally)) {
          readers.add(new FutureTask<>(cursor::finishWhileClosing, null));
          if (random.nextInt(3) > 0) {
            Thread.ofPlatform().start(readers.getLast());
          }
        }
      }
      for (FutureTask<Void> reader : readers) {
        reader.run(); // Those without a thread read after the close.
        reader.get();
      }
      List<?> left = filesInUse(disk, work);
      if (!left.isEmpty()) {
        tally.fail("LEAKED", "in use after closing: " + left);
      }
    }
    if (disk instanceof SimulatedDisk simulated && !simulated.refusals().isEmpty()) {
      tally.fail("REFUSED", simulated.refusals().toString());
    }
  }

  /** With so little memory for new rows, the larger changes go to temporary files. */
  private static Database open(Path directory, Disk disk) {
    StorageOptions options =
        new StorageOptions(
                directory, true, Durability.OFF, 1, SEGMENT_ROWS, null, true, Clock.systemUTC())
            .with(new HotMemory(HOT_BYTES, HotMemory.Overflow.FREEZE));
    StorageEngine engine = DatabaseFiles.open(options, new DerivedIndexes(), disk);
    return EmbeddedDatabase.over(
        engine, new DatabaseOptions(options, DatabaseOptions.inMemory().memoryBytes()));
  }

  /** Returns the cursors that are still open. */
  private static List<OpenCursor> work(
      Database database, CursorTable table, Random random, Tally tally) {
    Session writer = database.connect("writer");
    table.definitions().forEach(sql -> SessionRows.of(writer, sql));
    List<OpenCursor> cursors = new ArrayList<>();
    for (int step = 0; step < STEPS; step++) {
      if (cursors.size() == MAX_CURSORS) {
        cursors.remove(random.nextInt(MAX_CURSORS)).finish();
      }
      if (random.nextBoolean()) {
        cursors.add(new OpenCursor(database.connect("reader"), table.query(), tally));
      }
      table.change().forEach(sql -> SessionRows.of(writer, sql));
      if (random.nextInt(10) == 0) {
        System.gc(); // The engine then unmaps the temporary files that nothing refers to.
        SessionRows.of(writer, "CHECKPOINT");
      }
      if (!cursors.isEmpty()) {
        cursors.get(random.nextInt(cursors.size())).readBatch();
      }
    }
    return cursors;
  }

  private static List<?> filesInUse(Disk disk, Path work) throws IOException {
    if (disk instanceof SimulatedDisk simulated) {
      return simulated.filesInUse();
    }
    String folder = work.toRealPath().toString();
    return Files.exists(MAPPINGS)
        ? Files.readAllLines(MAPPINGS).stream().filter(line -> line.contains(folder)).toList()
        : List.of();
  }
}
