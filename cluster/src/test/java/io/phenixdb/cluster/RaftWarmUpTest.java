package io.phenixdb.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftWarmUpTest {
  @Test
  @Tag("long")
  void itCompletesAndLeavesNoFile(@TempDir Path parent) throws IOException {
    Path folder = parent.resolve("group");
    try (RaftWarmUp group = new RaftWarmUp(folder)) {
      group.run();
      assertTrue(Files.exists(folder));
    }
    assertFalse(Files.exists(folder));
  }
}
