package io.phenixdb.storage.index.vector;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class KeySelectionTest {

  @Test
  void theSmallestComeToTheFrontAndNoneIsLost() {
    Random random = new Random(5);
    for (int i = 0; i < 10_000; i++) {
      int count = random.nextInt(i % 100 == 0 ? 2_000 : 40);
      int wanted = random.nextInt(count + 3);
      long[] keys = new long[count + 2];
      for (int j = 0; j < keys.length; j++) {
        keys[j] = i % 3 == 0 ? random.nextInt(4) : random.nextLong();
      }
      if (i % 5 == 0) {
        Arrays.sort(keys, 0, count);
      }
      long[] sorted = keys.clone();
      Arrays.sort(sorted, 0, count);
      KeySelection.select(keys, count, wanted);
      int front = Math.min(wanted, count);
      Arrays.sort(keys, 0, front);
      Arrays.sort(keys, front, count);
      assertArrayEquals(sorted, keys, "case " + i);
    }
  }

  @Test
  void keysOrderAsTheirNumbersWithNaNLast() {
    float[] ordered = {Float.NEGATIVE_INFINITY, -2, -1e-30f, 0, 1e-30f, 3, Float.POSITIVE_INFINITY};
    for (int i = 0; i < ordered.length; i++) {
      long key = KeySelection.key(ordered[i], 7);
      assertEquals(ordered[i], KeySelection.value(key));
      assertEquals(7, (int) key);
      long next = KeySelection.key(i + 1 < ordered.length ? ordered[i + 1] : Float.NaN, 0);
      assertEquals(-1, Long.compare(key, next));
    }
  }
}
