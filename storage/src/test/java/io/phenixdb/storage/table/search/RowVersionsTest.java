package io.phenixdb.storage.table.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RowVersionsTest {
  private static final long KEY = 5;
  private final RowVersions versions = new RowVersions();

  @Test
  void versionsArePurgedInAnyOrder() {
    Random random = new Random(Long.getLong("phenix.seed", 1));
    long nextId = KEY;
    for (int entry = 0; entry < 300; entry++) {
      long key = nextId++;
      List<Long> left = new ArrayList<>(List.of(key));
      if (random.nextBoolean()) {
        left.set(0, nextId++);
        assertTrue(versions.restore(key, left.getFirst()));
      }
      while (!left.isEmpty()) {
        assertEquals(left.getLast(), versions.latest(key));
        for (long version = key; version < nextId; version++) {
          long wanted = version;
          assertEquals(
              left.contains(wanted) ? wanted : RowVersions.NONE,
              versions.find(key, rowId -> rowId == wanted));
        }
        if (random.nextInt(9) < 4) {
          left.add(nextId++);
          assertTrue(versions.add(key, left.getLast()));
        } else {
          long ended = versions.purge(left.remove(random.nextInt(left.size())));
          assertEquals(left.isEmpty() ? key : RowVersions.NONE, ended);
        }
      }
      assertTrue(versions.isEmpty());
    }
  }

  @Test
  void aReaderAtAVersionThatIsPurgedStillFindsAnEarlierOne() {
    assertTrue(versions.add(KEY, 6) && versions.add(KEY, 7) && versions.add(KEY, 8));

    long found =
        versions.find(
            KEY,
            rowId -> {
              if (rowId == 7) {
                assertEquals(RowVersions.NONE, versions.purge(7));
              }
              return rowId == KEY;
            });

    assertEquals(KEY, found);
  }
}
