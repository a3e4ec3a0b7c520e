package io.phenixdb.storage.runtime.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Memory outside of the heap, in a JVM whose heap is small. */
@Tag("long")
class NativeMemoryTest {
  private static final int MEBIBYTE = 1 << 20;

  /** Holds four times its heap, then allocates a gigabyte that it drops at once. */
  static final class Probe {
    public static void main(String[] arguments) throws IOException {
      List<MemorySegment> held = new ArrayList<>();
      for (int i = 0; i < 128; i++) {
        held.add(ScratchFiles.inMemory().zeros(MEBIBYTE).fill((byte) i));
      }
      for (int i = 0; i < 1024; i++) {
        ScratchFiles.inMemory().zeros(MEBIBYTE);
      }
      boolean intact =
          IntStream.range(0, 128)
              .allMatch(i -> held.get(i).get(ValueLayout.JAVA_BYTE, MEBIBYTE - 1) == i);
      System.out.println(
          "intact " + intact + ", freed " + (NativeMemory.heldBytes() < 1024L * MEBIBYTE));
    }
  }

  @Test
  void itMayBeLargerThanTheHeapAndIsFreed() throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx32m",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path"),
                Probe.class.getName())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    assertEquals("intact true, freed true", output.strip());
  }
}
