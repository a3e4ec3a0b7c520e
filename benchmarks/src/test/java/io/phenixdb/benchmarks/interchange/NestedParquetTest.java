package io.phenixdb.benchmarks.interchange;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random nested files are read as pyarrow reads them. It writes half of them, and DuckDB reads each
 * of those and writes it again in its own way.
 */
@Tag("long")
class NestedParquetTest {
  private static final int FILES_OF_EACH = 250;

  @TempDir private Path folder;

  @BeforeEach
  void requirePyarrow() {
    Pyarrow.assumeInstalled();
  }

  @Test
  void anInt96IsAnInstantAlsoInAnHourThatTheZoneRepeats() throws Exception {
    assertEquals("", python("spark", folder));
    try (Connection phenix = DriverManager.getConnection("jdbc:phenix:mem:");
        Statement ours = phenix.createStatement()) {
      ours.execute("SET TIME ZONE 'America/New_York'");
      assertEquals(
          List.of("2024-11-03 01:30:00-04|2024-11-03 01:30:00-05|"),
          ParquetInterchangeTest.rows(
              ours, "SELECT t::text, t_1::text FROM '" + folder + "/spark.parquet' LIMIT 1"));
    }
  }

  @Test
  void fiveHundredFilesAreReadAsPyarrowReadsThem() throws Exception {
    long seed = Long.getLong("phenix.test.seed", 1);
    Random random = new Random(seed);
    assertEquals("", python("write", folder, seed, FILES_OF_EACH));
    try (Connection phenix = DriverManager.getConnection("jdbc:phenix:mem:");
        Connection duck = DriverManager.getConnection("jdbc:duckdb:");
        Statement ours = phenix.createStatement();
        Statement theirs = duck.createStatement()) {
      ours.execute("SET TIME ZONE 'UTC'");
      for (int i = 0; i < FILES_OF_EACH; i++) {
        Path name = folder.resolve(Integer.toString(i));
        theirs.execute(
            "COPY (FROM '%s.parquet') TO '%s-duckdb.parquet' (PARQUET_VERSION %s, COMPRESSION %s)"
                .formatted(
                    name,
                    name,
                    random.nextBoolean() ? "v1" : "v2",
                    random.nextBoolean() ? "snappy" : "zstd"));
        theirs.execute(
            "COPY (FROM '%s-duckdb.parquet') TO '%s.v1' (FORMAT parquet, PARQUET_VERSION v1)"
                .formatted(name, name));
        export(ours, name.toString(), seed);
        export(ours, name + "-duckdb", seed);
      }
    }
    assertEquals(2 * FILES_OF_EACH + " files are equal", python("judge", folder), "seed " + seed);
  }

  private static void export(Statement statement, String name, long seed) {
    try {
      statement.execute("COPY (SELECT * FROM '%s.parquet') TO '%s.json'".formatted(name, name));
    } catch (SQLException e) {
      throw new AssertionError("seed " + seed + ": " + name, e);
    }
  }

  private String python(Object... arguments) throws IOException {
    return Pyarrow.run("nested_parquet.py", folder, arguments);
  }
}
