package io.phenixdb.sqltests.index;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@link AccessPathModel}. */
class AccessPathModelTest {
  @TempDir private Path folder;

  @Test
  void indexesAnswerAsAScanDoes() throws Exception {
    new AccessPathModel(1, folder, 3_000).run(3);
  }

  @Test
  @Tag("long")
  void indexesAnswerAsAScanDoesInALongerHistory() throws Exception {
    long seed = Long.getLong("phenix.test.seed", 2);
    new AccessPathModel(seed, folder, 8_000).run(12 * Integer.getInteger("phenix.test.scale", 1));
  }

  @Test
  @Tag("long")
  void indexesThatDoNotFitInTheHeapAnswerAsAScanDoes() throws Exception {
    Path output = folder.resolve("output.txt");
    Process process =
        new ProcessBuilder(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx128m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                AccessPathModel.class.getName(),
                "3",
                folder.toString(),
                "60000",
                "3")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    int exitCode = process.waitFor();
    assertEquals(0, exitCode, Files.readString(output));
    try (Stream<Path> files = Files.walk(folder)) {
      assertTrue(files.anyMatch(file -> file.toString().endsWith(".run")), "no index was in files");
    }
  }
}
