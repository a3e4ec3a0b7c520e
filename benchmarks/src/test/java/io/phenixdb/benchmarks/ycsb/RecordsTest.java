package io.phenixdb.benchmarks.ycsb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecordsTest {
  private static final Records RECORDS = new Records(100);

  private static String[] fields(int record) {
    return IntStream.range(0, Records.FIELDS)
        .mapToObj(field -> RECORDS.firstValue(record, field))
        .toArray(String[]::new);
  }

  @Test
  void ranksAreAsFrequentAsZipfSays() {
    int items = 1_000;
    int draws = 200_000;
    Zipfian zipfian = new Zipfian(items);
    SplittableRandom random = new SplittableRandom(1);
    long[] ranks = LongStream.generate(() -> zipfian.next(random)).limit(draws).toArray();
    for (int first : new int[] {1, 2, 10, 100, items}) {
      double share = Arrays.stream(ranks).filter(rank -> rank < first).count() / (double) draws;
      assertEquals(zeta(first) / zeta(items), share, 0.02, "the first " + first);
    }
  }

  private static double zeta(int terms) {
    return IntStream.rangeClosed(1, terms).mapToDouble(term -> Math.pow(term, -0.99)).sum();
  }

  @Test
  void aForeignAMisplacedAndAStaleFieldAreWrong() {
    String key = Records.key(7);
    RECORDS.check(key, fields(7), 0);
    assertThrows(IllegalStateException.class, () -> RECORDS.check(key, fields(8), 0));
    assertThrows(IllegalStateException.class, () -> RECORDS.check(key, fields(7), 1 << 3));
    String[] changed = fields(7);
    changed[3] = RECORDS.newValue(7, 3);
    RECORDS.check(key, changed, 1 << 3);
    changed[4] = changed[3];
    assertThrows(IllegalStateException.class, () -> RECORDS.check(key, changed, 0));
  }

  @Test
  void aRangeThatSkipsRepeatsOrEndsEarlyIsWrong() {
    List<String> keys = IntStream.range(0, 100).mapToObj(Records::key).sorted().toList();
    String first = keys.get(5);
    RECORDS.checkRange(first, 3, keys.subList(5, 8));
    RECORDS.checkRange(first, 100, keys.subList(5, 100));
    for (List<String> wrong :
        List.of(
            keys.subList(4, 7),
            keys.subList(5, 7),
            List.of(first, keys.get(6), keys.get(8)),
            List.of(first, keys.get(6), keys.get(6)))) {
      assertThrows(IllegalStateException.class, () -> RECORDS.checkRange(first, 3, wrong));
    }
  }
}
