package io.phenixdb.benchmarks.interchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
    assumeTrue(System.getenv("PHENIX_PYTHON") != null, "PHENIX_PYTHON names a Python with pyarrow");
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
    Path script = folder.resolve("nested_parquet.py");
    try (var source = NestedParquetTest.class.getResourceAsStream("/nested_parquet.py")) {
      Files.write(script, Objects.requireNonNull(source).readAllBytes());
    }
    List<String> command =
        new ArrayList<>(List.of(System.getenv("PHENIX_PYTHON"), "-X", "utf8", script.toString()));
    List.of(arguments).forEach(argument -> command.add(argument.toString()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
  }
}
