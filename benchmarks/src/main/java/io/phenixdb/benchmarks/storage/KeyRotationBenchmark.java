package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import io.phenixdb.executor.EmbeddedDatabase;
import io.phenixdb.executor.session.Database;
import io.phenixdb.executor.session.DatabaseOptions;
import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.Durability;
import io.phenixdb.storage.engine.OperationOptions;
import io.phenixdb.storage.engine.StorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** How long another master key takes when an encrypted database has many segments. */
public final class KeyRotationBenchmark implements Benchmark {
  private static final int SEGMENTS = 10_000;
  private static final int SEGMENT_ROWS = 1_024;

  @Override
  public String name() {
    return "key-rotation";
  }

  /** Adds a master key to a file. */
  static Path newKey(Path file) throws IOException {
    byte[] key = new byte[32];
    new SecureRandom().nextBytes(key);
    return Files.writeString(
        file,
        HexFormat.of().formatHex(key) + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    Path key = newKey(bench.newDirectory("key").resolve("master.key"));
    int segments = bench.scale().isQuick() ? 10 : SEGMENTS;
    bench.say("making " + segments + " segments");
    StorageOptions storage =
        new StorageOptions(
            bench.newDirectory("rotation"),
            true,
            Durability.OFF,
            10,
            SEGMENT_ROWS,
            null,
            false,
            Clock.systemUTC());
    DatabaseOptions options =
        new DatabaseOptions(
            storage.with(OperationOptions.defaults().withEncryptionKey(key.toString())),
            Runtime.getRuntime().maxMemory() / 2);
    try (Database database = EmbeddedDatabase.open(options);
        Session session = database.connect("")) {
      run(session, "CREATE TABLE number (n INTEGER)");
      long rows = (long) segments * SEGMENT_ROWS;
      run(session, "INSERT INTO number SELECT x FROM generate_series(1, " + rows + ") AS g(x)");
      run(session, "CHECKPOINT");
      if (run(session, "SELECT segment_id FROM sys.segments") < segments) {
        throw new IllegalStateException("there are too few segments");
      }
      newKey(key);
      long start = System.nanoTime();
      run(session, "ALTER DATABASE ROTATE ENCRYPTION KEY");
      double millis = (System.nanoTime() - start) / 1e6;
      String name = String.format(Locale.ROOT, "new master key, %,d segments", segments);
      return List.of(
          Measurement.single(name, SqlEngines.PHENIX, millis, "ms").withGoal(Goal.atMost(1_000)));
    }
  }

  /** Runs a statement; returns how many rows came. */
  private static long run(Session session, String sql) {
    long count = 0;
    try (PreparedStatement statement = session.prepare(sql);
        Result result = statement.execute(List.of(), 0, 0)) {
      if (!result.columns().isEmpty()) {
        for (Batch batch = result.next(); batch != null; batch = result.next()) {
          count += batch.size();
        }
      }
    }
    return count;
  }
}
