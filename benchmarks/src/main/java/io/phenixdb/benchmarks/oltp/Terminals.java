package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.ClosedLoop;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Operation;
import io.phenixdb.benchmarks.measure.Sampling;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Four clients, each of which starts its next transaction when the one before has ended. */
final class Terminals implements AutoCloseable {
  private static final int CLIENTS = 4;

  private final SqlEngine engine;
  private final List<Terminal> terminals = new ArrayList<>();

  Terminals(SqlEngine engine) throws SQLException {
    this.engine = engine;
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
  List<Measurement> measure(
      String name, Sampling sampling, BiFunction<Terminal, Integer, Operation> transactions)
      throws Exception {
    List<Operation> operations = new ArrayList<>();
    for (Terminal terminal : terminals) {
      operations.add(transactions.apply(terminal, operations.size()));
    }
    return ClosedLoop.measure(name, engine.name(), operations, sampling);
  }

  @Override
  public void close() throws SQLException {
    for (Terminal terminal : terminals) {
      terminal.close();
    }
  }
}
