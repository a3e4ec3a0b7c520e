package io.phenixdb.benchmarks.storage;

import io.phenixdb.benchmarks.dataset.GaussianMixture;
import io.phenixdb.benchmarks.engine.SqlEngine;
import io.phenixdb.benchmarks.engine.SqlEngines;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * The process of {@link LargerThanMemoryBenchmark}: takes its steps one after the other, compares
 * each answer with what follows from the keys, and prints how long each took.
 */
final class LargerThanMemoryRun {
  /** Stands between the name of a step and its seconds. */
  static final String SECONDS = ", seconds: ";

  private static final int ROWS_BY_OWNER = 10;
  private static final int DIMENSION = 128;
  private static final int BATCH_VECTORS = 1_000;
  private static final int COMMIT_BATCHES = 20;
  private static final int LOOKUPS = 1_000;
  private static final int SEARCHES = 200;

  /** The accuracy that the vector index is asked for, less what chance may take of it. */
  private static final double LEAST_FOUND = 0.9;

  private final GaussianMixture mixture = GaussianMixture.standard(DIMENSION);
  private final SqlEngine engine;
  private final long rows;
  private final int vectors;

  private LargerThanMemoryRun(Path folder, long rows, int vectors) {
    this.engine = SqlEngines.phenixOnDisk(folder);
    this.rows = rows;
    this.vectors = vectors;
  }

  /** Something that takes its time. */
  @FunctionalInterface
  private interface Step {
    void run() throws SQLException;
  }

  /**
   * Runs it.
   *
   * @param arguments an empty folder, the number of rows and that of vectors
   */
  public static void main(String[] arguments) throws Exception {
    new LargerThanMemoryRun(
            Path.of(arguments[0]), Long.parseLong(arguments[1]), Integer.parseInt(arguments[2]))
        .run();
  }

  private void run() throws SQLException {
    try (Connection connection = engine.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE item (id BIGINT PRIMARY KEY, owner INTEGER NOT NULL, price DOUBLE PRECISION"
              + " NOT NULL, name VARCHAR(40) NOT NULL)");
      timed(
          "insert " + rows + " rows",
          () ->
              change(
                  statement,
                  "INSERT INTO item SELECT x, x / "
                      + ROWS_BY_OWNER
                      + ", x % 1000, 'item ' || x FROM generate_series(0, "
                      + (rows - 1)
                      + ") AS g(x)",
                  rows));
      timed("create an index", () -> statement.execute("CREATE INDEX item_owner ON item (owner)"));
      timed("load " + vectors + " vectors", () -> load(connection));
      timed(
          "create a vector index",
          () ->
              statement.execute(
                  "CREATE VECTOR INDEX sample_embedding ON sample (embedding) USING RPI"
                      + " DISTANCE EUCLIDEAN WITH TARGET ACCURACY 95"));
      timed("sum of all rows", () -> expectAll(statement));
      read(connection, 0);
      timed("update all rows", () -> change(statement, "UPDATE item SET price = price + 1", rows));
      timed(
          "delete half of them",
          () -> change(statement, "DELETE FROM item WHERE id % 2 = 1", rows / 2));
    }
    Connection[] opened = new Connection[1];
    timed("open again", () -> opened[0] = engine.connect());
    try (Connection connection = opened[0];
        Statement statement = connection.createStatement()) {
      timed("sum of what is left", () -> expectHalf(statement));
      read(connection, 1);
      timed("check the database", () -> check(statement));
    }
  }

  private static void timed(String name, Step step) throws SQLException {
    long start = System.nanoTime();
    step.run();
    System.out.printf(Locale.ROOT, "%s%s%.3f%n", name, SECONDS, (System.nanoTime() - start) / 1e9);
  }

  private static void change(Statement statement, String sql, long expected) throws SQLException {
    long changed = statement.executeLargeUpdate(sql);
    expect(changed == expected, sql + " changed " + changed + " rows instead of " + expected);
  }

  private static void expect(boolean right, String otherwise) {
    if (!right) {
      throw new IllegalStateException(otherwise);
    }
  }

  private void load(Connection connection) throws SQLException {
    SqlEngine.execute(
        connection,
        "CREATE TABLE sample (id INTEGER PRIMARY KEY, embedding VECTOR("
            + DIMENSION
            + ") NOT NULL)");
    connection.setAutoCommit(false);
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO sample (id, embedding) VALUES (?, ?)")) {
      for (int batch = 0; batch * BATCH_VECTORS < vectors; batch++) {
        float[][] drawn = batch(batch);
        for (int i = 0; i < drawn.length; i++) {
          insert.setInt(1, batch * BATCH_VECTORS + i);
          insert.setObject(2, drawn[i]);
          insert.addBatch();
        }
        insert.executeBatch();
        if (batch % COMMIT_BATCHES == COMMIT_BATCHES - 1) {
          connection.commit();
        }
      }
      connection.commit();
    } finally {
      connection.setAutoCommit(true);
    }
  }

  private float[][] batch(int number) {
    int count = Math.min(BATCH_VECTORS, vectors - number * BATCH_VECTORS);
    return mixture.draw(count, 1_000L + number);
  }

  /**
   * Lookups by key and by index, and searches for vectors that are there.
   *
   * @param risen by how much the price of each row has risen
   */
  private void read(Connection connection, long risen) throws SQLException {
    SplittableRandom random = new SplittableRandom(7);
    timed(
        LOOKUPS + " lookups by key",
        () -> {
          try (PreparedStatement select =
              connection.prepareStatement("SELECT price, name FROM item WHERE id = ?")) {
            for (int i = 0; i < LOOKUPS; i++) {
              long id = random.nextLong(rows / 2) * 2; // These are never deleted.
              select.setLong(1, id);
              try (ResultSet found = select.executeQuery()) {
                expect(
                    found.next()
                        && found.getDouble(1) == id % 1000 + risen
                        && found.getString(2).equals("item " + id),
                    "row " + id + " is not what was inserted");
              }
            }
          }
        });
    timed(
        LOOKUPS + " lookups by index",
        () -> {
          try (PreparedStatement select =
              connection.prepareStatement("SELECT COUNT(*) FROM item WHERE owner = ?")) {
            long expected = risen == 0 ? ROWS_BY_OWNER : ROWS_BY_OWNER / 2;
            for (int i = 0; i < LOOKUPS; i++) {
              long owner = random.nextLong(rows / ROWS_BY_OWNER);
              select.setLong(1, owner);
              try (ResultSet found = select.executeQuery()) {
                expect(
                    found.next() && found.getLong(1) == expected,
                    "owner " + owner + " has not " + expected + " rows");
              }
            }
          }
        });
    int[] ids = random.ints(SEARCHES, 0, vectors).toArray();
    float[][] queries = new float[SEARCHES][];
    for (int i = 0; i < SEARCHES; i++) {
      queries[i] = batch(ids[i] / BATCH_VECTORS)[ids[i] % BATCH_VECTORS];
    }
    timed(SEARCHES + " vector searches", () -> search(connection, queries, ids));
  }

  /** Looks for vectors that are there: each is its own nearest neighbour. */
  private static void search(Connection connection, float[][] queries, int[] ids)
      throws SQLException {
    int found = 0;
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT id FROM sample ORDER BY embedding <-> CAST(? AS VECTOR("
                + DIMENSION
                + ")) LIMIT 10")) {
      for (int i = 0; i < queries.length; i++) {
        select.setObject(1, queries[i]);
        try (ResultSet nearest = select.executeQuery()) {
          found += nearest.next() && nearest.getInt(1) == ids[i] ? 1 : 0;
        }
      }
    }
    expect(
        found >= LEAST_FOUND * queries.length,
        found + " of " + queries.length + " vectors were found as their own nearest neighbours");
  }

  private void expectAll(Statement statement) throws SQLException {
    long cycles = rows / 1000;
    long rest = rows % 1000;
    expectSums(statement, rows, cycles * 499_500 + rest * (rest - 1) / 2, rows - 1);
  }

  /** The rows with even keys, whose prices have risen by one. */
  private void expectHalf(Statement statement) throws SQLException {
    long left = (rows + 1) / 2;
    long cycles = rows / 1000;
    long inRest = (rows % 1000 + 1) / 2;
    expectSums(
        statement, left, cycles * 249_500 + inRest * (inRest - 1) + left, (rows - 1) / 2 * 2);
  }

  private static void expectSums(Statement statement, long count, long prices, long last)
      throws SQLException {
    try (ResultSet sums =
        statement.executeQuery("SELECT COUNT(*), SUM(price), MAX(id), MAX(name) FROM item")) {
      expect(
          sums.next()
              && sums.getLong(1) == count
              && sums.getDouble(2) == prices
              && sums.getLong(3) == last
              && sums.getString(4).startsWith("item 9"),
          "the table has not " + count + " rows whose prices sum up to " + prices);
    }
  }

  private static void check(Statement statement) throws SQLException {
    try (ResultSet problems = statement.executeQuery("CHECK DATABASE")) {
      if (problems.next()) {
        throw new IllegalStateException("CHECK DATABASE found " + problems.getString(1));
      }
    }
  }
}
