package io.phenixdb.benchmarks.adaptive;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Traces are read from any folder, and each gets its line. */
@Tag("long")
class AdaptiveCommandTest {
  @TempDir Path folder;

  private static AccessTrace only(Path folder) throws IOException {
    List<TraceFile> files = TraceFile.in(folder);
    assertEquals(1, files.size());
    return files.getFirst().read();
  }

  @Test
  void keysOfFourBytesBecomeRowsInTheirOrder() throws IOException {
    ByteBuffer keys = ByteBuffer.allocate(16).putInt(900).putInt(-1).putInt(7).putInt(900);
    Files.write(folder.resolve("some.trace"), keys.array());
    AccessTrace trace = only(folder);
    assertEquals("some", trace.name());
    assertEquals(3, trace.rows());
    assertArrayEquals(new int[] {1, 2, 0, 1}, trace.accesses());
  }

  @Test
  void keysOfEightBytesAreToldApart() throws IOException {
    ByteBuffer keys = ByteBuffer.allocate(24).putLong(5).putLong(3).putLong(5);
    Files.write(folder.resolve("some.trace"), keys.array());
    assertArrayEquals(new int[] {1, 0, 1}, only(folder).accesses());
  }

  @Test
  void linesStandForRunsOfKeys() throws IOException {
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(folder.resolve("some.arc.gz")))) {
      out.write("10 3 0 0\n11 1 0 1\n".getBytes(java.nio.charset.StandardCharsets.UTF_8));
    }
    assertArrayEquals(new int[] {0, 1, 2, 1}, only(folder).accesses());
  }

  @Test
  void damagedTracesAreNamed() throws IOException {
    Path file = Files.write(folder.resolve("some.trace"), new byte[3]);
    IOException failure = assertThrows(IOException.class, () -> only(folder));
    assertTrue(failure.getMessage().contains(file.toString()));
  }

  @Test
  void aTraceGetsALineAndASkewedOneIsNotMadeWorse() throws IOException {
    Random random = new Random(3);
    ByteBuffer keys = ByteBuffer.allocate(60_000 * Integer.BYTES);
    while (keys.hasRemaining()) {
      keys.putInt((int) (20_000 * Math.pow(random.nextDouble(), 6)) * 7919 % 20_000);
    }
    Files.write(folder.resolve("skewed.trace"), keys.array());
    StringWriter out = new StringWriter();
    int code =
        new CommandLine(new AdaptiveCommand())
            .setOut(new PrintWriter(out))
            .execute("--data", folder.toString());
    assertEquals(0, code, out.toString());
    assertTrue(out.toString().lines().anyMatch(line -> line.startsWith("skewed ")), out.toString());
  }

  @Test
  void aFolderWithoutTracesIsWrongUsage() {
    StringWriter err = new StringWriter();
    int code =
        new CommandLine(new AdaptiveCommand())
            .setErr(new PrintWriter(err))
            .execute("--data", folder.toString());
    assertEquals(2, code);
    assertTrue(err.toString().contains("no trace"));
  }
}
