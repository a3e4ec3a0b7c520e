package io.phenixdb.benchmarks.regress;

import io.phenixdb.benchmarks.engine.SqlEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * Many rows: scanned, grouped, joined, read from a file; and planning. The tables are small enough
 * for the processor's caches, since the speed of memory changes with what its other users do.
 * Statements end with the connection.
 */
final class AnalyticPaths {
  private static final String COLUMNS =
      " (id BIGINT NOT NULL, kind INT NOT NULL, customer BIGINT NOT NULL, amount BIGINT NOT NULL,"
          + " price DOUBLE PRECISION NOT NULL, note VARCHAR(40) NOT NULL)";
  private static final int KINDS = 100;

  private final Connection connection;
  private final Path folder;
  private final int rows;
  private final int customers;
  private int plans;

  /**
   * @param folder takes a file
   * @param shrink by how much the work is divided
   */
  AnalyticPaths(Connection connection, Path folder, int shrink) {
    this.connection = connection;
    this.folder = folder;
    this.rows = 40_000 / shrink;
    this.customers = rows / 10;
  }

  List<HotPath> load() throws IOException, SQLException {
    SqlEngine.execute(connection, "CREATE TABLE sale" + COLUMNS);
    SqlEngine.execute(connection, "COPY sale FROM " + csvFile("sale.csv", rows));
    SqlEngine.execute(
        connection,
        "CREATE TABLE customer AS SELECT id, kind AS region FROM sale WHERE id < " + customers);
    return List.of(
        query(
            "scan, filter, sum",
            "SELECT SUM(amount) FROM sale WHERE kind < 50 AND price > 0",
            12,
            sum(id -> kind(id) < 50 ? amount(id) : 0)),
        query(
            "group by, few groups",
            "SELECT SUM(s + n) FROM (SELECT SUM(amount) AS s, COUNT(*) AS n FROM sale GROUP BY kind)",
            4,
            sum(id -> amount(id) + 1)),
        query(
            "group by, many groups",
            "SELECT SUM(s + n) FROM (SELECT SUM(amount) AS s, COUNT(*) AS n FROM sale GROUP BY note)",
            1,
            sum(id -> amount(id) + 1)),
        query(
            "hash join",
            "SELECT SUM(s.amount + c.region) FROM sale s JOIN customer c ON c.id = s.customer",
            6,
            sum(id -> amount(id) + kind(customer(id)))),
        copy(),
        new HotPath("planning", this::plan));
  }

  private HotPath query(String name, String sql, int times, long expected) throws SQLException {
    PreparedStatement query = connection.prepareStatement(sql);
    return new HotPath(
        name,
        () -> {
          for (int i = 0; i < times; i++) {
            HotPath.expect(query, expected);
          }
        });
  }

  private HotPath copy() throws IOException, SQLException {
    SqlEngine.execute(connection, "CREATE TABLE copied" + COLUMNS);
    PreparedStatement copy =
        connection.prepareStatement("COPY copied FROM " + csvFile("copied.csv", rows / 10));
    return new HotPath(
        "COPY of CSV",
        () -> SqlEngine.execute(connection, "TRUNCATE TABLE copied"),
        () -> HotPath.expect(copy.executeUpdate(), rows / 10));
  }

  /** A new name of a column each time keeps the cache of plans from answering. */
  private void plan() throws SQLException {
    String sql =
        String.format(
            Locale.ROOT,
            ("SELECT c.region, SUM(s.amount) AS total%d FROM sale s JOIN customer c ON c.id = s.customer"
                + " WHERE s.kind < 7 GROUP BY c.region"),
            plans++);
    try (PreparedStatement query = connection.prepareStatement(sql)) {
      HotPath.expect(query.getMetaData().getColumnCount(), 2);
    }
  }

  /** Writes the first rows, and returns what follows {@code COPY ... FROM}. */
  private String csvFile(String name, int count) throws IOException {
    StringBuilder text = new StringBuilder();
    for (long id = 0; id < count; id++) {
      text.append(id).append(',').append(kind(id)).append(',').append(customer(id)).append(',');
      text.append(amount(id)).append(',').append(amount(id)).append(".25,");
      text.append("note for customer ").append(customer(id)).append('\n');
    }
    Path file = Files.writeString(folder.resolve(name), text);
    return "'" + file.toString().replace("'", "''") + "' (FORMAT CSV)";
  }

  private long sum(LongUnaryOperator ofRow) {
    return LongStream.range(0, rows).map(ofRow).sum();
  }

  private static long kind(long id) {
    return mixed(id) % KINDS;
  }

  private long customer(long id) {
    return mixed(id + rows) % customers;
  }

  private static long amount(long id) {
    return id % 1_000;
  }

  private static long mixed(long number) {
    return new SplittableRandom(number).nextInt(Integer.MAX_VALUE);
  }
}
