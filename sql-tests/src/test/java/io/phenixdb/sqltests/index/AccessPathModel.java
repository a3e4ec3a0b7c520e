package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.phenixdb.sqltests.Spelling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes the same random changes to a table with indexes and to one without any, and compares the
 * answers of random queries. Transactions are rolled back, and the database is reopened and
 * recovered from a copy of its open files.
 */
final class AccessPathModel {
  /** New rows are copies of so many different ones. */
  private static final int POOL_ROWS = 1_999;

  private final long seed;
  private final RandomGenerator random;
  private final Path folder;
  private final int rows;
  private final ModelQueries queries;
  private Connection connection;
  private Path directory;
  private int nextId;
  private int crashes;
  private int answered;

  /** A model whose tables start with so many rows. */
  AccessPathModel(long seed, Path folder, int rows) throws SQLException {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.folder = folder;
    this.rows = rows;
    this.queries = new ModelQueries(random, rows);
    this.directory = folder.resolve("db");
    this.connection = DriverManager.getConnection("jdbc:phenix:" + directory);
  }

  /** Runs a model in a JVM of its own. The arguments are the seed, a folder, rows and rounds. */
  public static void main(String[] arguments) throws Exception {
    new AccessPathModel(
            Long.parseLong(arguments[0]), Path.of(arguments[1]), Integer.parseInt(arguments[2]))
        .run(Integer.parseInt(arguments[3]));
  }

  /** Runs rounds of a few changes and about ten queries each. */
  void run(int rounds) throws SQLException, IOException {
    try {
      create();
      for (int round = 0; round < rounds; round++) {
        round(round);
      }
      assertEquals(List.of(), problems(), "seed " + seed);
      assertTrue(answered >= 4 * rounds, "only " + answered + " queries returned rows");
    } finally {
      connection.close();
    }
  }

  private void create() throws SQLException {
    execute("CREATE TYPE mood AS ENUM ('sad', 'ok', 'glad')");
    String columns =
        ModelColumn.ALL.stream()
            .map(column -> column.name() + " " + column.type())
            .collect(Collectors.joining(", "));
    execute("CREATE TABLE indexed (id BIGINT PRIMARY KEY, " + columns + ")");
    execute("CREATE TABLE plain (id BIGINT NOT NULL, " + columns + ")");
    execute("CREATE TABLE pool (id BIGINT NOT NULL, " + columns + ")");
    String values =
        ModelColumn.ALL.stream()
            .map(column -> column.valueOfRow(random))
            .collect(Collectors.joining(", "));
    execute(
        "INSERT INTO pool SELECT i - 1, %s FROM generate_series(1, %d) g(i)"
            .formatted(values, POOL_ROWS));
    insert(rows / 2);
    for (List<String> index : ModelQueries.INDEXES.subList(0, ModelQueries.INDEXES.size() - 1)) {
      execute("CREATE INDEX ON indexed (" + String.join(", ", index) + ")");
    }
    execute("CREATE INDEX ON indexed USING gin (doc)");
    execute("CREATE INDEX ON indexed USING gin (list)");
    insert(rows / 2);
  }

  private void round(int round) throws SQLException, IOException {
    execute("BEGIN");
    change();
    execute("SAVEPOINT half");
    change();
    compare(4);
    if (random.nextBoolean()) {
      execute("ROLLBACK TO SAVEPOINT half");
      compare(2);
    }
    execute(random.nextInt(3) == 0 ? "ROLLBACK" : "COMMIT");
    switch (round % 6) {
      case 1 -> execute("CHECKPOINT");
      case 2 -> reopen(crashedCopy());
      case 5 -> reopen(directory);
      default -> {}
    }
    compare(5);
  }

  private void change() throws SQLException {
    String where = " WHERE " + queries.condition() + " AND id % 5 = " + random.nextInt(5);
    ModelColumn column = ModelColumn.ALL.get(random.nextInt(ModelColumn.ALL.size()));
    String value = column.stored().get(random.nextInt(column.stored().size()));
    switch (random.nextInt(4)) {
      case 0 -> insert(1 + random.nextInt(rows / 10));
      case 1 -> change("DELETE FROM $t" + where);
      default -> change("UPDATE $t SET " + column.name() + " = " + value + where);
    }
  }

  private void insert(int count) throws SQLException {
    String values =
        ModelColumn.ALL.stream().map(ModelColumn::name).collect(Collectors.joining(", "));
    // The ids are the next numbers, in order or permuted.
    change(
        """
        INSERT INTO $t SELECT %d + CAST(i - 1 AS BIGINT) * %d %% %d, %s
        FROM generate_series(1, %d) g(i) JOIN pool ON pool.id = (i + %d) %% %d ORDER BY i\
        """
            .formatted(
                nextId,
                random.nextBoolean() ? 1 : 1_000_003,
                count,
                values,
                count,
                random.nextInt(POOL_ROWS),
                POOL_ROWS));
    nextId += count;
  }

  private void change(String sql) throws SQLException {
    assertEquals(
        execute(sql.replace("$t", "plain")),
        execute(sql.replace("$t", "indexed")),
        "seed " + seed + ": " + sql);
  }

  private void compare(int count) throws SQLException {
    for (int i = 0; i < count; i++) {
      String sql = queries.query();
      List<String> expected = answer(sql.replace("$t", "plain"));
      List<String> actual = answer(sql.replace("$t", "indexed"));
      if (!expected.equals(actual)) {
        throw new AssertionError(
            "seed %d: %s\nscan: %s\nindex: %s"
                .formatted(seed, sql, describe(sql, "plain"), describe(sql, "indexed")));
      }
      answered += expected.isEmpty() ? 0 : 1;
    }
  }

  private String describe(String query, String table) throws SQLException {
    String sql = query.replace("$t", table);
    List<String> rows = answer(sql);
    return rows.size()
        + " rows "
        + rows.subList(0, Math.min(20, rows.size()))
        + " by "
        + answer("EXPLAIN ANALYZE " + sql);
  }

  private List<String> answer(String sql) throws SQLException {
    List<String> answer = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      int width = result.getMetaData().getColumnCount();
      while (result.next()) {
        StringJoiner row = new StringJoiner("|");
        for (int i = 1; i <= width; i++) {
          // The two zeros tie in a sort.
          row.add(result.getObject(i) instanceof Double d && d == 0 ? "0" : Spelling.of(result, i));
        }
        answer.add(row.toString());
      }
    } catch (SQLException e) {
      throw new SQLException("seed " + seed + ": " + sql, e.getSQLState(), e);
    }
    if (!sql.contains("ORDER BY")) {
      Collections.sort(answer);
    }
    return answer;
  }

  private List<String> problems() throws SQLException {
    return answer("CHECK DATABASE").stream().filter(row -> row.contains("index over")).toList();
  }

  private int execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return statement.getUpdateCount();
    } catch (SQLException e) {
      throw new SQLException("seed " + seed + ": " + sql, e.getSQLState(), e);
    }
  }

  /**
   * The files as a crash would leave them. A checkpoint that runs meanwhile forces another copy.
   */
  private Path crashedCopy() throws IOException {
    while (true) {
      Path copy = folder.resolve("crashed" + crashes++);
      byte[] manifest = Files.readAllBytes(directory.resolve("MANIFEST.json"));
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.toList()) {
          Files.copy(file, copy.resolve(directory.relativize(file).toString()));
        }
      } catch (NoSuchFileException | UncheckedIOException e) {
        continue;
      }
      if (Arrays.equals(manifest, Files.readAllBytes(directory.resolve("MANIFEST.json")))) {
        return copy;
      }
    }
  }

  private void reopen(Path next) throws SQLException {
    connection.close();
    directory = next;
    connection = DriverManager.getConnection("jdbc:phenix:" + directory);
  }
}
