package io.phenixdb.benchmarks.series;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Series are read from any folder, and each gets its line. */
@Tag("long")
class SeriesCommandTest {
  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int run() {
    return new CommandLine(new SeriesCommand())
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(err))
        .execute("--data", folder.toString(), "--asof-rows", "3000");
  }

  @Test
  void aSeriesGetsALineWithItsSizes() throws IOException {
    ByteBuffer values = ByteBuffer.allocate(8 * 20_000).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i < 20_000; i++) {
      values.putDouble(i % 100 / 10.0);
    }
    Files.write(folder.resolve("steps.bin"), values.array());
    assertEquals(0, run(), err::toString);
    List<String> fields =
        List.of(out.toString().lines().toList().get(1).replace(",", "").split(" +"));
    assertEquals(List.of("steps", "20000"), fields.subList(0, 2));
    // A time and a value of 16 bytes; DuckDB's file has blocks of its own.
    assertTrue(Double.parseDouble(fields.get(2)) < 4, out::toString);
    // The joins come behind; the command has compared their answers with DuckDB's.
    assertTrue(out.toString().contains("and quote.size >= trade.size"), out::toString);
  }

  @Test
  void aFolderWithoutSeriesIsWrongUsageAndADamagedOneIsNamed() throws IOException {
    assertEquals(2, run());
    assertTrue(err.toString().contains("no series"), err::toString);
    Path file = Files.write(folder.resolve("odd.bin"), new byte[7]);
    assertEquals(1, run());
    assertTrue(err.toString().contains(file.toString()), err::toString);
  }
}
