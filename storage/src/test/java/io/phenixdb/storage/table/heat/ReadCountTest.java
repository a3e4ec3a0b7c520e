package io.phenixdb.storage.table.heat;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Random;
import org.junit.jupiter.api.Test;

/** A number of reads fits into a byte and stays about right. */
class ReadCountTest {

  private static byte count(int reads, Random random) {
    byte count = 0;
    for (int i = 0; i < reads; i++) {
      count = ReadCount.next(count, random.nextInt());
    }
    return count;
  }

  @Test
  void theFirstFifteenReadsAreExact() {
    for (int reads = 0; reads <= 15; reads++) {
      assertEquals(reads, ReadCount.reads(count(reads, new Random(reads))));
    }
  }

  @Test
  void manyReadsAreRightOnAverage() {
    Random random = new Random(7);
    for (int reads : new int[] {50, 1_000, 20_000}) {
      long sum = 0;
      for (int i = 0; i < 400; i++) {
        sum += ReadCount.reads(count(reads, random));
      }
      assertEquals(reads, sum / 400.0, reads * 0.05);
    }
  }

  @Test
  void halfOfACountStandsForHalfOfTheReads() {
    for (int value = 0; value < 256; value++) {
      assertEquals(
          ReadCount.reads((byte) value) / 2, ReadCount.reads(ReadCount.half((byte) value)));
    }
  }

  @Test
  void theLargestCountStays() {
    assertEquals((byte) 255, ReadCount.next((byte) 255, 0));
  }
}
