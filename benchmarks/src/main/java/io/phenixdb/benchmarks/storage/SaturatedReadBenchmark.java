package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import io.phenixdb.benchmarks.engine.StorageEngines;
import io.phenixdb.benchmarks.measure.Clients;
import io.phenixdb.benchmarks.measure.Goal;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.OpenLoop;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

/**
 * Point reads while writers keep the database as busy as it can be: 1,000 sessions on virtual
 * threads, half of them updating rows one synced commit after the other, half of them reading.
 *
 * <p>Reads come at times that are fixed beforehand, whether the one before has been answered or
 * not, and a read's time runs from then on: a stall counts for every read that it delays.
 */
public final class SaturatedReadBenchmark implements Benchmark {
  private static final int SESSIONS = 1_000;
  private static final int QUICK_SESSIONS = 50;
  private static final long LEAST_NANOS = 300_000_000;
  private static final int READS_PER_SECOND = 2_000;

  /** On a busy machine, nothing may begin within a quick run. A full run is never repeated. */
  private static final int QUICK_ATTEMPTS = 10;

  /** Compiling what a thousand sessions run takes long when they leave no processor for it. */
  private static final int WARMUP_FACTOR = 4;

  @Override
  public String name() {
    return "saturated-read";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    List<Measurement> measurements = new ArrayList<>();
    for (SqlEngine engine :
        new StorageEngines(bench.peers()).synced(bench.newDirectory("saturated-read"))) {
      // SQLite has one writer, which 500 sessions wait for by polling: no figure that means much.
      if (engine.name().equals(SqlEngines.PHENIX) || engine.name().startsWith("H2")) {
        bench.say(engine.name());
        try {
          measurements.addAll(measure(engine, bench));
        } catch (ExecutionException e) {
          if (engine.name().equals(SqlEngines.PHENIX)) {
            throw e;
          }
          // H2 refuses to write when 255 transactions are open, which is a matter of luck here.
          bench.say(engine.name() + " gave up: " + e.getMessage());
        }
        engine.end();
      }
    }
    return measurements;
  }

  private List<Measurement> measure(SqlEngine engine, Workbench bench) throws Exception {
    int rows = AccountTable.rows(bench.scale());
    int sessions = bench.scale().isQuick() ? QUICK_SESSIONS : SESSIONS;
    try (Connection first = engine.connect();
        Clients connections = new Clients()) {
      AccountTable.load(engine, first, rows);
      for (int i = 0; i < sessions; i++) {
        connections.add(engine.connect());
      }
      return run(
          engine, connections.all(), rows, bench, bench.scale().isQuick() ? QUICK_ATTEMPTS : 1);
    }
  }

  private static List<Measurement> run(
      SqlEngine engine, List<Connection> connections, int rows, Workbench bench, int attempts)
      throws Exception {
    long warmupNanos =
        TimeUnit.MILLISECONDS.toNanos(
            WARMUP_FACTOR * bench.scale().storageSampling().warmupMillis());
    long measuredNanos =
        Math.max(
            LEAST_NANOS,
            TimeUnit.MILLISECONDS.toNanos(
                bench.scale().storageSampling().sampleMillis()
                    * bench.scale().storageSampling().samples()));
    Phases phases = Phases.startingNow(warmupNanos, measuredNanos);
    LongAdder written = new LongAdder();
    int readers = connections.size() / 2;
    long intervalNanos = TimeUnit.SECONDS.toNanos(1) * readers / READS_PER_SECOND;
    List<ReadTimes> times = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<Void>> writing = new ArrayList<>();
      List<Future<ReadTimes>> reading = new ArrayList<>();
      for (int i = 0; i < connections.size(); i++) {
        Connection connection = connections.get(i);
        int number = i;
        if (i < readers) {
          long offsetNanos = intervalNanos * i / readers;
          Callable<ReadTimes> reader =
              () -> read(connection, rows, phases, offsetNanos, intervalNanos);
          reading.add(threads.submit(reader));
        } else {
          Callable<Void> writer =
              () -> {
                write(connection, rows, number, phases, written);
                return null;
              };
          writing.add(threads.submit(writer));
        }
      }
      for (Future<ReadTimes> reader : reading) {
        times.add(reader.get());
      }
      for (Future<Void> writer : writing) {
        writer.get();
      }
    }
    boolean empty =
        written.sum() == 0
            || times.stream().allMatch(reads -> reads.sinceDue().length == 0)
            || times.stream().allMatch(reads -> reads.ofCalls().length == 0);
    if (empty && attempts > 1) {
      return run(engine, connections, rows, bench, attempts - 1);
    }
    Latencies latencies = Latencies.of(times.stream().map(ReadTimes::sinceDue).toList());
    Latencies calls = Latencies.of(times.stream().map(ReadTimes::ofCalls).toList());
    double writes = written.sum() / (measuredNanos / 1e9);
    String who = "read under write saturation";
    Measurement p99 =
        Measurement.single(who + ", p99", engine.name(), latencies.micros(0.99), "us");
    boolean own = engine.name().equals(SqlEngines.PHENIX);
    return List.of(
        Measurement.single(who + ", median", engine.name(), latencies.micros(0.5), "us"),
        own ? p99.withGoal(Goal.atMost(1_000)) : p99,
        Measurement.single(who + ", p99.9", engine.name(), latencies.micros(0.999), "us"),
        Measurement.single(
            who + ", p99 of the call alone", engine.name(), calls.micros(0.99), "us"),
        Measurement.single(who + ", writes meanwhile", engine.name(), writes, "1/s"));
  }

  /** When the measured time begins and ends, as {@code System.nanoTime} tells it. */
  private record Phases(long begin, long end) {
    static Phases startingNow(long warmupNanos, long measuredNanos) {
      long begin = System.nanoTime() + warmupNanos;
      return new Phases(begin, begin + measuredNanos);
    }

    boolean measuring(long now) {
      return now - begin >= 0 && now - end < 0;
    }
  }

  /** Nanoseconds of reads, with and without the time until their thread was run. */
  private record ReadTimes(long[] sinceDue, long[] ofCalls) {}

  private static ReadTimes read(
      Connection connection, int rows, Phases phases, long offsetNanos, long intervalNanos)
      throws Exception {
    SplittableRandom random = new SplittableRandom(offsetNanos);
    try (PreparedStatement select = connection.prepareStatement(AccountTable.SELECT + "?")) {
      LongStream.Builder ofCalls = LongStream.builder();
      Operation read =
          () -> {
            long start = System.nanoTime();
            AccountTable.select(select, random.nextInt(rows));
            if (phases.measuring(start)) {
              ofCalls.add(System.nanoTime() - start);
            }
          };
      long first = System.nanoTime() + offsetNanos;
      long[] sinceDue = OpenLoop.run(read, first, intervalNanos, phases.begin(), phases.end());
      return new ReadTimes(sinceDue, ofCalls.build().toArray());
    }
  }

  /** Each writer keeps to rows of its own, so that none is refused. */
  private static void write(
      Connection connection, int rows, int number, Phases phases, LongAdder written)
      throws SQLException {
    SplittableRandom random = new SplittableRandom(number);
    int sessions = SESSIONS;
    try (PreparedStatement update = connection.prepareStatement(AccountTable.UPDATE)) {
      for (long now = System.nanoTime(); now - phases.end() < 0; now = System.nanoTime()) {
        int id = random.nextInt(rows / sessions) * sessions + number;
        AccountTable.update(update, id);
        if (phases.measuring(now)) {
          written.increment();
        }
      }
    }
  }
}
