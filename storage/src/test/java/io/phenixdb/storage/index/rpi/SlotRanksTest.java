package io.phenixdb.storage.index.rpi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.index.vector.Accelerators;
import io.phenixdb.storage.index.vector.VectorStore;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotRanksTest {
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 200})
  void findsWhatTheStoreFinds(int largestGap) {
    Random random = new Random(largestGap);
    VectorStore store = new VectorStore(2, Accelerators.NONE);
    long rowId = 100;
    for (int i = 0; i < 5_000; i++) {
      rowId += 1 + random.nextInt(largestGap);
      store.addStored(i == 4_000 ? 70 : rowId, 1);
    }
    SlotRanks ranks = new SlotRanks(store);
    for (long asked = -1; asked < rowId + 100; asked++) {
      assertEquals(store.find(asked), ranks.find(asked));
    }
  }
}
