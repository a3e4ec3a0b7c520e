package io.phenixdb.storage.engine.read;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RowIdSetTest {

  @Test
  void holdsWhatWasAddedWhereverItLies() {
    Random random = new Random(1);
    RowIdSet set = new RowIdSet();
    TreeSet<Long> model = new TreeSet<>(Long::compareUnsigned);
    for (int i = 0; i < 20_000; i++) {
      long id =
          switch (random.nextInt(4)) {
            case 0 -> random.nextLong();
            case 1 -> -1 - random.nextInt(1000);
            case 2 -> (1L << 32) - 500 + random.nextInt(1000);
            default -> random.nextInt(300_000);
          };
      set.add(id);
      model.add(id);
    }
    assertEquals(model.size(), set.size());
    assertArrayEquals(model.stream().mapToLong(Long::longValue).toArray(), set.toArray());
    for (int i = 0; i < 20_000; i++) {
      long id = i % 2 == 0 ? random.nextInt(300_000) : random.nextLong();
      assertEquals(model.contains(id), set.accepts(id));
    }
  }

  @Test
  void masksAddWhatTheyName() {
    Random random = new Random(2);
    for (int round = 0; round < 200; round++) {
      long first = round == 0 ? (1L << 32) - 70 : 1 + random.nextInt(140_000);
      long[] mask = random.longs(1 + random.nextInt(70)).toArray();
      RowIdSet set = new RowIdSet();
      set.add(first);
      set.addAll(first, mask);
      TreeSet<Long> model = new TreeSet<>(List.of(first));
      for (int i = 0; i < mask.length * 64; i++) {
        if ((mask[i >> 6] & 1L << i) != 0) {
          model.add(first + i);
        }
      }
      assertEquals(model.size(), set.size());
      assertArrayEquals(model.stream().mapToLong(Long::longValue).toArray(), set.toArray());
    }
  }

  @Test
  void anExtensionLeavesTheSetAsItWas() {
    Random random = new Random(3);
    RowIdSet set = new RowIdSet();
    TreeSet<Long> model = new TreeSet<>();
    for (int round = 0; round < 20; round++) {
      RowIdSet before = set;
      long[] ids = before.toArray();
      set = RowIdSet.extending(before);
      for (int i = 0; i < 300; i++) {
        long id = random.nextInt(300_000);
        set.add(id);
        model.add(id);
      }
      assertArrayEquals(ids, before.toArray());
      assertEquals(model.size(), set.size());
      assertArrayEquals(model.stream().mapToLong(Long::longValue).toArray(), set.toArray());
    }
  }

  @Test
  void aRangeAddsExactlyItsIds() {
    for (long from : new long[] {1, 63, 64, 65_500, 1L << 40}) {
      for (long to = from; to < from + 200; to++) {
        RowIdSet set = new RowIdSet();
        set.addRange(from, to);
        assertArrayEquals(LongStream.range(from, to).toArray(), set.toArray());
      }
    }
  }
}
