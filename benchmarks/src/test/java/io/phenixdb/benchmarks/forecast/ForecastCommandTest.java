package io.phenixdb.benchmarks.forecast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Tag("long")
class ForecastCommandTest {
  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run() {
    return new CommandLine(new ForecastCommand())
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute("--data", folder.toString());
  }

  @Test
  void aLabelledSeriesGetsItsScoreAndItsErrors() throws IOException {
    StringBuilder csv = new StringBuilder("timestamp,value\n");
    for (int hour = 0; hour < 22 * 24; hour++) {
      csv.append(LocalDateTime.of(2026, 1, 1, 0, 0).plusHours(hour));
      csv.append(',').append(hour == 10 * 24 ? 168 : 0).append('\n');
    }
    Files.writeString(folder.resolve("pulse.csv"), csv);
    Files.writeString(
        folder.resolve("combined_windows.json"),
        "{\"a/pulse.csv\": [[\"2026-01-11 00:00:00.000000\", \"2026-01-12 00:00:00.000000\"]]}");
    assertEquals(0, run(), err::toString);
    List<String> lines = out.toString().lines().map(line -> line.replaceAll(" +", " ")).toList();
    assertEquals("all: ANOMALY_SCORE >= 0.5 1 1 0 1.00 NAB score 100.0", lines.get(2));
    // The pulse is missed in its week, and expected again in the next: two of 336 hours.
    assertEquals("pulse 2 1.000 1.000 1.00 99.4 %", lines.get(6));
  }

  @Test
  void aFolderWithoutSeriesIsWrongUsageAndADamagedOneIsNamed() throws IOException {
    assertEquals(2, run());
    Path file = Files.writeString(folder.resolve("nyc_taxi.csv"), "timestamp,value\nnoon");
    assertEquals(1, run());
    assertTrue(err.toString().contains(file.toString()), err::toString);
  }
}
