package io.phenixdb.storage.index.vector;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MappedVectorsTest {
  @TempDir Path folder;

  @Test
  void vectorsTakeNoRoomOnTheHeapAndLeaveNoFileBehind() throws IOException {
    VectorStore store = new VectorStore(128, new MappedVectors(folder));
    float[] vector = new float[128];
    for (int row = 0; row < 10_000; row++) {
      vector[row % 128] = row;
      store.add(row, vector, 0);
    }
    float[] read = new float[128];
    store.read(store.find(9_999), read, 0);
    assertArrayEquals(vector, read);
    assertTrue(store.memoryBytes() < 10_000 * 100, () -> store.memoryBytes() + " bytes");
    try (Stream<Path> files = Files.list(folder)) {
      assertEquals(0, files.count());
    }
  }

  @Test
  void withoutRoomOnTheDiskTheyStayOnTheHeap() throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    MemorySegment memory = new MappedVectors(file).allocate(8);
    assertEquals(8 * Float.BYTES, memory.byteSize());
    assertTrue(memory.heapBase().isPresent());
  }
}
