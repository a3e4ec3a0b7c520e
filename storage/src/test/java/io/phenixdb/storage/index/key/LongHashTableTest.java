package io.phenixdb.storage.index.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LongHashTableTest {

  /**
   * An absent key is looked for until an empty slot: a full table would keep its reader forever.
   */
  @Test
  @Timeout(20)
  void readersNeverMeetAFullTable() throws Exception {
    LongHashTable table = new LongHashTable();
    AtomicBoolean done = new AtomicBoolean();
    CompletableFuture<Long> reader =
        CompletableFuture.supplyAsync(() -> {
          long found = 0;
          while (!done.get()) {
            found += table.get(-1);
          }
          return found;
        });
    for (int round = 0; round < 2_000_000; round++) {
      table.clear();
      for (int key = 0; key < 4; key++) {
        table.put(key, 1);
      }
    }
    done.set(true);
    assertEquals(0, reader.get());
  }
}
