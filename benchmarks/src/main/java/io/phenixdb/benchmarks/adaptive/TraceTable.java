package io.phenixdb.benchmarks.adaptive;

import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.database.DatabaseFiles;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.IsolationLevel;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.PointReader;
import io.phenixdb.storage.engine.StorageEngine;
import io.phenixdb.storage.engine.StorageOptions;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierMove;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table with a row for each key of a trace, and lookups in it as the trace has them. */
final class TraceTable {
  /** A trace lasts so long, so that reads of its beginning count little at its end. */
  private static final Duration LENGTH = Duration.ofDays(5);

  private static final int PASSES = 100;
  private static final int SEGMENT_ROWS = 131_072;

  /** Each so manieth answer is compared with what was loaded. */
  private static final int CHECKED = 997;

  private static final String TEXT = "what the program keeps in row ";

  /** A text, and where it begins among those of its block. */
  private static final int ROW_BYTES = TEXT.length() + 6 + Integer.BYTES;

  private static final int LEAST_CACHE_BYTES = 1 << 16;

  private final AccessTrace trace;
  private final Path directory;
  private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

  private TraceTable(AccessTrace trace, Path directory) {
    this.trace = trace;
    this.directory = directory;
  }

  /** Loads the table into a new database. */
  static TraceTable load(AccessTrace trace, Path directory) throws SQLException {
    try (Connection connection = DriverManager.getConnection("jdbc:phenix:" + directory);
        Statement statement = connection.createStatement()) {
      statement.execute("CREATE TABLE item (id BIGINT PRIMARY KEY, content VARCHAR NOT NULL)");
      statement.execute(
          "INSERT INTO item SELECT x, '%s' || CAST(x AS VARCHAR) FROM generate_series(0, %s) AS g(x)"
              .formatted(TEXT, trace.rows() - 1));
    }
    return new TraceTable(trace, directory);
  }

  /**
   * Replays the trace, with a cache that starts empty.
   *
   * @param cachedShare how much of the rows the cache holds
   * @param placed whether rows are placed by use meanwhile
   */
  Replay replay(double cachedShare, boolean placed) throws IOException {
    Files.deleteIfExists(directory.resolve("heat.bin"));
    TraceClock clock = new TraceClock();
    long cacheBytes = Math.max(LEAST_CACHE_BYTES, (long) (cachedShare * trace.rows() * ROW_BYTES));
    OperationOptions operations =
        OperationOptions.defaults().withBlockCacheBytes(cacheBytes).withLearning(false);
    StorageOptions options =
        new StorageOptions(directory, false, Durability.OFF, 10, SEGMENT_ROWS, null, false, clock)
            .with(operations);
    try (StorageEngine engine = DatabaseFiles.open(options)) {
      return replay(engine, clock, placed);
    }
  }

  private Replay replay(StorageEngine engine, TraceClock clock, boolean placed) {
    Lookups lookups = new Lookups(engine);
    int[] accesses = trace.accesses();
    long[] nanos = new long[accesses.length];
    int step = Math.max(1, accesses.length / PASSES);
    long placementNanos = 0;
    long began = threads.getCurrentThreadCpuTime();
    for (int i = 0; i < accesses.length; i++) {
      long start = System.nanoTime();
      lookups.find(accesses[i], i % CHECKED == 0);
      nanos[i] = System.nanoTime() - start;
      if ((i + 1) % step == 0 && placed) {
        clock.advance(LENGTH.dividedBy(PASSES));
        long before = threads.getCurrentThreadCpuTime();
        if (engine.placeByHeat() > 0) {
          engine.checkpoint(); // Compacts what has become small.
        }
        placementNanos += threads.getCurrentThreadCpuTime() - before;
      }
    }
    long cpuNanos = threads.getCurrentThreadCpuTime() - began;
    return new Replay(
        lookups.misses(),
        (double) (cpuNanos - placementNanos) / nanos.length / 1e3,
        Latencies.of(List.of(nanos)).micros(0.99),
        engine.tierMoves().stream().mapToLong(TierMove::bytes).sum(),
        (double) placementNanos / nanos.length / 1e3);
  }

  /** Finds rows as a prepared statement does: in place, and by a transaction when that fails. */
  private static final class Lookups {
    private static final int[] CONTENT = {1};

    private final StorageEngine engine;
    private final TableDefinition table;
    private final PointReader reader;
    private final @Nullable ColumnVector[] columns = new @Nullable ColumnVector[1];
    private final long earlierMisses;

    Lookups(StorageEngine engine) {
      this.engine = engine;
      this.table = engine.catalog().tables().values().iterator().next();
      PointReader found = engine.pointReader(engine.catalog(), table, List.of(0), CONTENT, 0);
      if (found == null) {
        throw new IllegalStateException("no index over the key");
      }
      this.reader = found;
      this.earlierMisses = engine.cacheUse(table.id()).misses();
    }

    /** Lookups so far whose block was not decoded in memory. */
    long misses() {
      return engine.cacheUse(table.id()).misses() - earlierMisses;
    }

    void find(int key, boolean checked) {
      int row = reader.read(null, key, columns);
      ColumnVector column = columns[0];
      if (row == PointReader.UNDECIDED) {
        column = fetch(key);
        row = 0;
      }
      if (checked
          && !(row >= 0
              && column instanceof BytesColumn texts
              && texts.string(row).equals(TEXT + key))) {
        throw new IllegalStateException("row " + key + " is not what was loaded");
      }
    }

    private ColumnVector fetch(int key) {
      try (Transaction transaction = engine.begin(IsolationLevel.SNAPSHOT, true)) {
        TableReader rows = transaction.read(table);
        long[] rowId = {rows.lookupLong(0, key)};
        return rows.fetch(rowId, 1, CONTENT, new ScanStatistics()).column(0);
      }
    }
  }
}
