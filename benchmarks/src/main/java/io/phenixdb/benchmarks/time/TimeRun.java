package io.phenixdb.benchmarks.time;

import io.phenixdb.benchmarks.engine.Folders;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.engine.StorageEngines;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Rounds;
import io.phenixdb.benchmarks.measure.Summary;
import io.phenixdb.benchmarks.remote.DatabaseServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of {@code bench time}: its workload on each engine, and the measurements. */
final class TimeRun {
  private static final long RANGE_ROWS = 1_000_000;
  private static final int EVENTS_PER_SECOND = 50_000;
  private static final long LOOK_NANOS = 100_000_000;
  private static final String HOURLY =
      "SELECT DATE_TRUNC('hour', made) AS started, device, COUNT(*) AS n, AVG(v) AS mean,"
          + " MAX(v) AS most FROM reading GROUP BY 1, 2";

  /** What a dashboard asks of the aggregate: its name stands for %s. */
  private static final Map<String, String> QUESTIONS =
      new TreeMap<>(
          Map.of(
              "all hours of one device", "SELECT started, n, mean, most FROM %s WHERE device = 7",
              "each hour over all devices",
                  "SELECT started, SUM(n), MAX(most) FROM %s GROUP BY 1"));

  private final Readings readings;
  private final Duration writing;
  private final Consumer<String> progress;
  private final List<Measurement> measurements = new ArrayList<>();
  private final Map<String, Double> answers = new HashMap<>();

  /**
   * A run that has measured nothing.
   *
   * @param writing how long writers are timed
   */
  TimeRun(Readings readings, Duration writing, Consumer<String> progress) {
    this.readings = readings;
    this.writing = writing;
    this.progress = progress;
  }

  /** Those of one name together. */
  List<Measurement> measurements() {
    List<String> names = measurements.stream().map(Measurement::name).toList();
    return measurements.stream()
        .sorted(Comparator.comparingInt(each -> names.indexOf(each.name())))
        .toList();
  }

  /** PhenixDB in an empty folder. */
  void own(Path folder) throws Exception {
    SqlEngine engine = SqlEngines.phenixOnDisk(folder);
    try (Connection connection = engine.connect()) {
      load(engine, connection, readings);
      size(engine.name(), Folders.bytes(folder), readings);
      range(engine, connection, Goal.atMost(14));
      plain(engine.name() + ", plain query", connection);
      long start = System.nanoTime();
      SqlEngine.execute(
          connection, "CREATE MATERIALIZED VIEW hourly REFRESH CONTINUOUS AS " + HOURLY);
      single("creating the aggregate", engine.name(), (System.nanoTime() - start) / 1e9, "s", null);
      for (String question : QUESTIONS.keySet()) {
        query(question, engine.name(), connection, of(question, "hourly"), 20, Goal.atMost(50));
      }
      Writers writers = new Writers(engine, readings.rows());
      double unused = writers.write(writing.dividedBy(4), EVENTS_PER_SECOND);
      whileWriting(engine, connection, writers);
      mostEvents(engine.name(), writers);
      for (String question : QUESTIONS.keySet()) {
        Readings.expect(
            question + " after all writing",
            Readings.checksum(connection, of(question, "hourly")),
            Readings.checksum(connection, of(question, "(" + HOURLY + ") AS hourly")));
      }
      SqlEngine.execute(connection, "DROP MATERIALIZED VIEW hourly");
      mostEvents(engine.name() + ", no aggregate", writers);
    }
  }

  /** DuckDB in an empty folder, and Parquet as it writes it. */
  void duck(Path folder) throws Exception {
    SqlEngine engine =
        new SqlEngine(StorageEngines.DUCKDB, "jdbc:duckdb:" + folder.resolve("duck.db"), List.of());
    try (Connection connection = engine.connect()) {
      load(engine, connection, readings);
      size(engine.name(), Folders.bytes(folder), readings);
      Path parquet = folder.resolve("reading.parquet");
      SqlEngine.execute(connection, "COPY reading TO '" + parquet + "' (COMPRESSION zstd)");
      size("Parquet with zstd", Files.size(parquet), readings);
      range(engine, connection, null);
      plain(engine.name() + ", plain query", connection);
    }
  }

  /** PostgreSQL gets the rows up to the end of the range alone, with an index by blocks. */
  void postgres(DatabaseServer server) throws Exception {
    SqlEngine engine =
        new SqlEngine(server.name(), server.url() + "&reWriteBatchedInserts=true", List.of());
    Readings some = new Readings(Math.min(readings.rows(), 2 * RANGE_ROWS));
    try (Connection connection = engine.connect()) {
      load(engine, connection, some);
      SqlEngine.execute(connection, "CREATE INDEX ON reading USING brin (made)");
      SqlEngine.execute(connection, "VACUUM ANALYZE reading");
      double bytes = Readings.checksum(connection, "SELECT pg_total_relation_size('reading')");
      size(engine.name(), (long) bytes, some);
      range(engine, connection, null);
      mostEvents(engine.name() + ", no aggregate", new Writers(engine, some.rows()));
    }
  }

  private void load(SqlEngine engine, Connection connection, Readings rows) throws SQLException {
    progress.accept(String.format(Locale.ROOT, "%s: %,d readings", engine.name(), rows.rows()));
    rows.load(connection);
    SqlEngine.execute(connection, "CHECKPOINT");
  }

  private void size(String engine, long bytes, Readings of) {
    single("size of a reading", engine, (double) bytes / of.rows(), "bytes", null);
  }

  private void range(SqlEngine engine, Connection connection, @Nullable Goal goal)
      throws Exception {
    long rows = Math.min(RANGE_ROWS, readings.rows() / 2);
    String sql =
        "SELECT COUNT(*), AVG(v), MAX(v) FROM reading WHERE made >= %s AND made < %s"
            .formatted(Readings.literal(rows), Readings.literal(2 * rows));
    query(
        String.format(Locale.ROOT, "range of %,d readings", rows),
        engine.name(),
        connection,
        sql,
        30,
        goal);
  }

  private void plain(String engine, Connection connection) throws Exception {
    for (String question : QUESTIONS.keySet()) {
      query(question, engine, connection, of(question, "(" + HOURLY + ") AS hourly"), 2, null);
    }
  }

  private static String of(String question, String rows) {
    return Objects.requireNonNull(QUESTIONS.get(question)).formatted(rows);
  }

  /** Times a query whose answer is that of the others with its name. */
  private void query(
      String name,
      String engine,
      Connection connection,
      String sql,
      int rounds,
      @Nullable Goal goal)
      throws Exception {
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      double answer = Readings.checksum(query);
      Readings.expect(name + " of " + engine, answer, answers.computeIfAbsent(name, key -> answer));
      Rounds times = Rounds.measure(() -> Readings.checksum(query), rounds - 2, rounds);
      add(Measurement.of(name, engine, times.seconds().times(1e3), "ms"), goal);
    }
  }

  /** Asks for the lag and for one device ten times a second, while events come at their rate. */
  private void whileWriting(SqlEngine engine, Connection connection, Writers writers)
      throws Exception {
    progress.accept(engine.name() + ": writers beside a continuous aggregate");
    List<Double> lags = new ArrayList<>();
    List<Double> millis = new ArrayList<>();
    String question = QUESTIONS.keySet().iterator().next();
    try (ExecutorService thread = Executors.newSingleThreadExecutor();
        PreparedStatement query = connection.prepareStatement(of(question, "hourly"))) {
      Future<Double> rate = thread.submit(() -> writers.write(writing, EVENTS_PER_SECOND));
      do {
        lags.add(Readings.checksum(connection, "SELECT lag_millis FROM sys.continuous_aggregates"));
        millis.add(Rounds.measure(() -> Readings.checksum(query), 0, 1).seconds().median() * 1e3);
        LockSupport.parkNanos(LOOK_NANOS);
      } while (!rate.isDone());
      single("events a second, 50,000 offered", engine.name(), rate.get(), "rows/s", null);
    }
    add(Measurement.of("meanwhile: lag", engine.name(), summary(lags), "ms"), Goal.atMost(1_000));
    add(
        Measurement.of("meanwhile: " + question, engine.name(), summary(millis), "ms"),
        Goal.atMost(50));
  }

  private static Summary summary(List<Double> samples) {
    return Summary.of(samples.stream().mapToDouble(Double::doubleValue).toArray());
  }

  private void mostEvents(String engine, Writers writers) throws Exception {
    double rate = writers.write(writing.dividedBy(2), Double.POSITIVE_INFINITY);
    Goal goal = engine.equals(SqlEngines.PHENIX) ? Goal.atLeast(EVENTS_PER_SECOND) : null;
    single("events a second, at most", engine, rate, "rows/s", goal);
  }

  private void single(String name, String engine, double value, String unit, @Nullable Goal goal) {
    add(Measurement.single(name, engine, value, unit), goal);
  }

  private void add(Measurement measurement, @Nullable Goal goal) {
    measurements.add(goal == null ? measurement : measurement.withGoal(goal));
  }
}
