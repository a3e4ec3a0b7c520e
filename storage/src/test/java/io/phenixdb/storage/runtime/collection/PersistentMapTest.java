package io.phenixdb.storage.runtime.collection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PersistentMapTest {
  @Test
  void agreesWithATreeMapUnderRandomUpdates() {
    Random random = new Random(1);
    TreeMap<Integer, Integer> model = new TreeMap<>();
    PersistentMap<Integer, Integer> map = PersistentMap.empty();
    for (int round = 0; round < 500; round++) {
      Map<Integer, Integer> oldModel = new TreeMap<>(model);
      PersistentMap<Integer, Integer> old = map;
      for (int updates = random.nextInt(20); updates > 0; updates--) {
        int key = random.nextInt(200);
        Integer value = random.nextInt(3) == 0 ? null : random.nextInt(3);
        model.compute(key, (_, _) -> value);
        map = map.with(key, value);
      }
      assertEquals(oldModel, old);
      assertEquals(List.copyOf(model.entrySet()), List.copyOf(map.entrySet()));
      int from = random.nextInt(200);
      assertEquals(model.subMap(from, from + 30), map.subMap(from, from + 30));
      assertEquals(
          IntStream.range(0, 200)
              .mapToObj(key -> new PersistentMap.Change<>(key, oldModel.get(key), model.get(key)))
              .filter(change -> !Objects.equals(change.before(), change.after()))
              .toList(),
          map.changesSince(old));
    }
    assertEquals(model.lastKey(), map.lastKey());
  }

  private record Counted(int value, AtomicInteger comparisons) implements Comparable<Counted> {
    @Override
    public int compareTo(Counted other) {
      comparisons.incrementAndGet();
      return Integer.compare(value, other.value);
    }
  }

  @Test
  void anUpdateAndItsDifferenceTakeLogarithmicWork() {
    AtomicInteger comparisons = new AtomicInteger();
    PersistentMap<Counted, Integer> map = PersistentMap.empty();
    for (int i = 0; i < 20_000; i++) {
      map = map.with(new Counted(i, comparisons), i);
    }
    for (int i = 0; i < 20_000; i += 3) {
      comparisons.set(0);
      PersistentMap<Counted, Integer> old = map;
      map = map.without(new Counted(i, comparisons));
      assertEquals(1, map.changesSince(old).size());
      assertTrue(comparisons.get() < 150, comparisons + " comparisons");
    }
  }
}
