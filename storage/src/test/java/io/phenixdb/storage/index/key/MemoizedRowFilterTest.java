package io.phenixdb.storage.index.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.Random;
import java.util.function.LongPredicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoizedRowFilterTest {
  private static final int ROWS = 50_000;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 50, 99, 100})
  void theAnswersAreThoseOfTheTestAskedOnceARow(int percent) {
    Random random = new Random(percent);
    BitSet asked = new BitSet();
    LongPredicate test = rowId -> new Random(rowId).nextInt(100) < percent || rowId / 10_000 == 2;
    MemoizedRowFilter remembered =
        new MemoizedRowFilter(
            rowId -> {
              assertEquals(false, asked.get((int) rowId));
              asked.set((int) rowId);
              return test.test(rowId);
            },
            ROWS);
    for (int i = 0; i < 5 * ROWS; i++) {
      long rowId = 1 + random.nextInt(ROWS - 1);
      assertEquals(test.test(rowId), remembered.test(rowId), () -> "row " + rowId);
    }
  }
}
