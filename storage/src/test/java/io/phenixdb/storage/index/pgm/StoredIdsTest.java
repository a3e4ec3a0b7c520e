package io.phenixdb.storage.index.pgm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.runtime.file.OpenMappings;
import io.phenixdb.storage.runtime.file.ScratchFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredIdsTest {
  @TempDir private Path folder;
  @AutoClose private final OpenMappings mappings = new OpenMappings();

  @Test
  void itKeepsTheLastIdOfEachKey() {
    for (GraphMemory memory :
        new GraphMemory[] {
          GraphMemory.HEAP, GraphMemory.in(new ScratchFiles(folder, mappings), 10_000)
        }) {
      Random random = new Random(3);
      StoredIds ids = new StoredIds(memory);
      Map<Long, Integer> model = new HashMap<>();
      for (int i = 0; i < 100_000; i++) {
        long key = random.nextInt(3) == 0 ? random.nextLong() : random.nextInt(20_000) - 10_000;
        assertEquals(model.getOrDefault(key, -1), ids.get(key));
        ids.put(key, i);
        model.put(key, i);
      }
      model.forEach((key, id) -> assertEquals(id, ids.get(key)));
    }
  }

  @Test
  void anAbsentKeyIsNotFoundWhileAnotherTakesItsSlot() {
    AtomicReference<StoredIds> shared = new AtomicReference<>(new StoredIds(GraphMemory.HEAP));
    CompletableFuture<Void> writer =
        CompletableFuture.runAsync(() -> {
          for (int table = 0; table < 200_000; table++) {
            StoredIds ids = new StoredIds(GraphMemory.HEAP);
            shared.set(ids);
            for (int id = 0; id < 9; id++) {
              ids.put(9L * table + id, id);
            }
          }
        });
    while (!writer.isDone()) {
      assertEquals(-1, shared.get().get(-1));
    }
    writer.join();
  }

  @Test
  void recordsOfAllPagesAreToldApart() {
    GrowingRecords records =
        new GrowingRecords(GraphMemory.in(new ScratchFiles(folder, mappings), 1), 16);
    int count = 300_000;
    for (int i = 0; i < count; i++) {
      records.makeRoom(i);
      records.putLong(i, 0, ~(long) i);
      records.putInt(i, 8, i + 1);
    }
    for (int i = 0; i < count; i++) {
      assertEquals(~(long) i, records.getLong(i, 0));
      assertEquals(i + 1, records.getInt(i, 8));
      assertEquals(0, records.getInt(i, 12));
    }
  }
}
