package io.phenixdb.storage.index.pgm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LongIdsTest {
  @Test
  void itAgreesWithAHashMap() {
    Random random = new Random(3);
    LongIds ids = new LongIds();
    Map<Long, Integer> model = new HashMap<>();
    for (int i = 0; i < 100_000; i++) {
      long key = random.nextInt(3) == 0 ? random.nextLong() : random.nextInt(20_000) - 10_000;
      int id = random.nextBoolean() ? i : Integer.MAX_VALUE - i;
      if (random.nextBoolean()) {
        assertEquals(model.getOrDefault(key, -1), ids.get(key));
        ids.put(key, id);
        model.put(key, id);
      } else {
        assertEquals(model.getOrDefault(key, -1), ids.putIfAbsent(key, id));
        model.putIfAbsent(key, id);
      }
    }
    model.forEach((key, id) -> assertEquals(id, ids.get(key)));
  }
}
