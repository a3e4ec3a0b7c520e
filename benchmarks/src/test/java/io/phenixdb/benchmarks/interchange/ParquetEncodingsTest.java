package io.phenixdb.benchmarks.interchange;

import static io.phenixdb.benchmarks.interchange.ParquetInterchangeTest.rows;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Flat columns are read as DuckDB reads them, in each encoding and codec that pyarrow writes. */
@Tag("long")
class ParquetEncodingsTest {
  private static final long SEED = Long.getLong("phenix.test.seed", 1);
  private static final String QUERY =
      "SELECT id, flag, small, whole, big, CAST(single * 8 AS BIGINT), CAST(twice * 8 AS BIGINT),"
          + " CAST(price AS VARCHAR), CAST(wide AS VARCHAR), CAST(CAST(seen AS TIMESTAMP) AS VARCHAR),"
          + " city, note, nothing FROM read_parquet('%s') ORDER BY id";

  @TempDir private Path folder;
  private Statement ours;

  @BeforeEach
  void connect() throws SQLException {
    ours = DriverManager.getConnection("jdbc:phenix:mem:").createStatement();
    ours.execute("SET TIME ZONE 'UTC'");
    Pyarrow.assumeInstalled();
  }

  @AfterEach
  void close() throws SQLException {
    ours.getConnection().close();
  }

  /** Writes the files, and returns those whose names have an ending. */
  private List<Path> write(int rows, String ending) throws IOException {
    assertEquals("", Pyarrow.run("flat_parquet.py", folder, folder, SEED, rows));
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.toString().endsWith(ending)).sorted().toList();
    }
  }

  @Test
  void allFilesOfOneTableHaveItsValues() throws Exception {
    List<Path> files = new ArrayList<>(write(9000, ".parquet"));
    files.add(folder.resolve("spark.int96"));
    assertEquals(21, files.size());
    try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement theirs = duck.createStatement()) {
      List<String> expected = rows(theirs, QUERY.formatted(folder.resolve("plain-1-none.parquet")));
      for (Path file : files) {
        assertIterableEquals(
            expected, rows(ours, QUERY.formatted(file)), "seed " + SEED + ": " + file);
      }
    }
  }

  @Test
  void aPageWithTheWrongChecksumIsRefused() throws Exception {
    Path file = write(1000, ".crc").getFirst();
    String sum = "SELECT sum(id) FROM read_parquet('" + file + "')";
    assertEquals(List.of("499500|"), rows(ours, sum));
    byte[] bytes = Files.readAllBytes(file);
    bytes[200] ^= 1;
    Files.write(file, bytes);
    assertEquals("22P04", assertThrows(SQLException.class, () -> rows(ours, sum)).getSQLState());
  }

  @Test
  void damageInAnyEncodingEndsInRowsOrInADataError() throws Exception {
    Random random = new Random(SEED);
    Path damaged = folder.resolve("damaged.pq");
    for (Path file : write(50, "-none.parquet")) {
      byte[] whole = Files.readAllBytes(file);
      ByteBuffer end = ByteBuffer.wrap(whole).order(ByteOrder.LITTLE_ENDIAN);
      int pagesEnd = whole.length - 8 - end.getInt(whole.length - 8);
      for (int i = 0; i < 60 * Integer.getInteger("phenix.test.scale", 1); i++) {
        byte[] bytes = whole.clone();
        bytes[random.nextInt(4, pagesEnd)] = (byte) random.nextInt();
        Files.write(damaged, bytes);
        String at = "seed " + SEED + ", " + file + ", case " + i;
        try {
          assertEquals(50, rows(ours, "SELECT * FROM read_parquet('" + damaged + "')").size(), at);
        } catch (SQLException e) {
          assertTrue(e.getSQLState().startsWith("22"), at + ": " + e);
        }
      }
    }
  }
}
