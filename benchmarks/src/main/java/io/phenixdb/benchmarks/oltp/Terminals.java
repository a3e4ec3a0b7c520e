package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Latencies;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Sampling;
import io.phenixdb.benchmarks.measure.Throughput;
import io.phenixdb.benchmarks.suite.Scale;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

/** Four clients, each of which starts its next transaction when the one before has ended. */
final class Terminals implements AutoCloseable {
  private static final int CLIENTS = 4;
  private static final Sampling SAMPLING = new Sampling(5_000, 3_000, 5);

  private final SqlEngine engine;
  private final Sampling sampling;
  private final List<Terminal> terminals = new ArrayList<>();

  Terminals(SqlEngine engine, Scale scale) throws SQLException {
    this.engine = engine;
    this.sampling = scale.isQuick() ? scale.sampling() : SAMPLING;
    for (int i = 0; i < CLIENTS; i++) {
      terminals.add(new Terminal(engine));
    }
  }

  Terminal first() {
    return terminals.getFirst();
  }

  /**
   * Measures the transactions a second and their 99th percentile.
   *
   * @param transactions gives what a terminal with a number repeats
   */
  List<Measurement> measure(String name, BiFunction<Terminal, Integer, Operation> transactions)
      throws Exception {
    List<LongStream.Builder> nanos = new ArrayList<>();
    List<Operation> operations = new ArrayList<>();
    for (Terminal terminal : terminals) {
      Operation transaction = transactions.apply(terminal, operations.size());
      LongStream.Builder own = LongStream.builder();
      nanos.add(own);
      operations.add(() -> {
        long start = System.nanoTime();
        transaction.run();
        own.add(System.nanoTime() - start);
      });
    }
    Throughput throughput = Throughput.measure(operations, sampling);
    // The first half of the transactions covers the warm-up.
    Latencies latencies =
        Latencies.of(
            nanos.stream()
                .map(own -> own.build().toArray())
                .map(all -> Arrays.copyOfRange(all, all.length / 2, all.length))
                .toList());
    return List.of(
        Measurement.of(name, engine.name(), throughput.perSecond(), "1/s"),
        Measurement.single(name + ", p99", engine.name(), latencies.micros(0.99) / 1e3, "ms"));
  }

  @Override
  public void close() throws SQLException {
    for (Terminal terminal : terminals) {
      terminal.close();
    }
  }
}
