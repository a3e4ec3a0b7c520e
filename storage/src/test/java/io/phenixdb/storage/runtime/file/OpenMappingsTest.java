package io.phenixdb.storage.runtime.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.phenixdb.storage.error.DatabaseException;
import java.io.IOException;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpenMappingsTest {
  @TempDir Path folder;
  private final OpenMappings mappings = new OpenMappings();

  private FileMapping map(String name) throws IOException {
    return new LocalDisk().map(Files.writeString(folder.resolve(name), name));
  }

  @Test
  void closingEndsEveryViewAndAcceptsNoFurtherMapping() throws IOException {
    ByteBuffer view = mappings.add(map("a")).range(0, 1);
    assertEquals('a', view.get(0));
    mappings.close();
    assertThrows(IllegalStateException.class, () -> view.get(0));
    FileMapping late = map("b");
    assertEquals(
        "57P01", assertThrows(DatabaseException.class, () -> mappings.add(late)).state().code());
    assertFalse(late.content().scope().isAlive());
  }

  @Test
  void aSharedMappingIsAbandonedWithItsHolder() throws IOException {
    try (mappings) {
      Object holder = new Object();
      FileMapping abandoned = map("b");
      mappings.addShared(map("a"), List.of(new Object(), holder));
      mappings.addShared(abandoned, List.of(new Object()));
      System.gc();
      assertEquals(List.of(abandoned), mappings.takeAbandoned());
      assertEquals(List.of(), mappings.takeAbandoned());
      Reference.reachabilityFence(holder);
    }
  }
}
