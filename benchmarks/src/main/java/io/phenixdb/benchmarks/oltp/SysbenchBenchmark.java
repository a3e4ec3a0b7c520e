package io.phenixdb.benchmarks.oltp;

import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.measure.Measurement;
import io.phenixdb.benchmarks.measure.Ratios;
import io.phenixdb.benchmarks.suite.Benchmark;
import io.phenixdb.benchmarks.suite.Workbench;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The statements of sysbench's {@code oltp_point_select}, {@code oltp_read_only} and {@code
 * oltp_read_write} on one table, with uniformly distributed keys.
 */
public final class SysbenchBenchmark implements Benchmark {
  private static final int POINT_SELECTS = 10;
  private static final int RANGE_ROWS = 100;
  private static final String INSERT = "INSERT INTO sbtest (id, k, c, pad) VALUES (?, ?, ?, ?)";

  @Override
  public String name() {
    return "sysbench";
  }

  @Override
  public List<Measurement> run(Workbench bench) throws Exception {
    return OltpSystems.measure(bench, engine -> measure(engine, bench), Ratios::noWorse);
  }

  private static List<Measurement> measure(SqlEngine engine, Workbench bench) throws Exception {
    int rows = bench.scale().rows();
    try (Terminals terminals = new Terminals(engine)) {
      bench.say(engine.name());
      new Client(terminals.first(), rows, -1).load();
      List<Measurement> measurements = new ArrayList<>();
      measurements.addAll(
          terminals.measure(
              "point select",
              bench.scale().sampling(),
              (one, n) -> new Client(one, rows, n)::pointSelect));
      measurements.addAll(
          terminals.measure(
              "read only",
              bench.scale().sampling(),
              (one, n) -> new Client(one, rows, n)::readOnly));
      measurements.addAll(
          terminals.measure(
              "read write",
              bench.scale().sustainedSampling(),
              (one, n) -> new Client(one, rows, n)::readWrite));
      new Client(terminals.first(), rows, -1).checkCount();
      return measurements;
    }
  }

  private record Client(Terminal terminal, int rows, SplittableRandom random) {
    Client(Terminal terminal, int rows, int seed) {
      this(terminal, rows, new SplittableRandom(seed));
    }

    void load() throws SQLException {
      terminal.define(
          List.of(
              "CREATE TABLE sbtest (id INTEGER PRIMARY KEY, k INTEGER NOT NULL,"
                  + " c CHAR(120) NOT NULL, pad CHAR(60) NOT NULL)"));
      terminal.transaction(
          true,
          () -> {
            for (int id = 1; id <= rows; id++) {
              terminal.load(INSERT, id, id(), digits(10), digits(5));
            }
            return true;
          });
      terminal.define(List.of("CREATE INDEX sbtest_k ON sbtest (k)", "ANALYZE"));
    }

    private int id() {
      return random.nextInt(1, rows + 1);
    }

    /** Groups of eleven digits with hyphens between them. */
    private String digits(int groups) {
      return random
          .longs(groups, 10_000_000_000L, 100_000_000_000L)
          .mapToObj(Long::toString)
          .collect(Collectors.joining("-"));
    }

    void pointSelect() throws SQLException {
      terminal.transaction(
          false, () -> terminal.row("SELECT c FROM sbtest WHERE id = ?", id()).length == 1);
    }

    void readOnly() throws SQLException {
      terminal.transaction(false, this::read);
    }

    void readWrite() throws SQLException {
      terminal.transaction(true, () -> read() && write());
    }

    private boolean read() throws SQLException {
      for (int i = 0; i < POINT_SELECTS; i++) {
        var unused = terminal.row("SELECT c FROM sbtest WHERE id = ?", id());
      }
      range("SELECT c FROM sbtest WHERE id BETWEEN ? AND ?", RANGE_ROWS);
      range("SELECT SUM(k) FROM sbtest WHERE id BETWEEN ? AND ?", 1);
      range("SELECT c FROM sbtest WHERE id BETWEEN ? AND ? ORDER BY c", RANGE_ROWS);
      range("SELECT DISTINCT c FROM sbtest WHERE id BETWEEN ? AND ? ORDER BY c", RANGE_ROWS);
      return true;
    }

    private void range(String sql, int expectedRows) throws SQLException {
      int first = random.nextInt(1, rows - RANGE_ROWS + 2);
      int found = terminal.rows(sql, first, first + RANGE_ROWS - 1).size();
      if (found != expectedRows) {
        throw new IllegalStateException(found + " rows from " + first + " of " + sql);
      }
    }

    /** A row that another client replaces at the same moment may be found by no DELETE. */
    private boolean write() throws SQLException {
      terminal.update("UPDATE sbtest SET k = k + 1 WHERE id = ?", id());
      terminal.update("UPDATE sbtest SET c = ? WHERE id = ?", digits(10), id());
      int id = id();
      return terminal.update("DELETE FROM sbtest WHERE id = ?", id) == 1
          && terminal.update(INSERT, id, id(), digits(10), digits(5)) == 1;
    }

    void checkCount() throws SQLException {
      terminal.transaction(
          false,
          () -> {
            String count = terminal.row("SELECT COUNT(*) FROM sbtest")[0];
            if (Integer.parseInt(count) != rows) {
              throw new IllegalStateException(count + " rows are left of " + rows);
            }
            return true;
          });
    }
  }
}
