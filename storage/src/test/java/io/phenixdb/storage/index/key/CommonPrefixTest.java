package io.phenixdb.storage.index.key;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CommonPrefixTest {
  private static final long SEED = 43;
  private static final List<DataType> TYPES = List.of(DataType.BIGINT, DataType.VARCHAR);

  private static KeyEncoder key(long number, byte[] text) {
    ColumnBuilder column = new ColumnBuilder(DataType.VARCHAR, 1);
    column.appendBytes(text, 0, text.length);
    return new KeyEncoder().appendLong(number).append(DataType.VARCHAR, column.build(), 0);
  }

  @Test
  void aRangeHasAPrefixExactlyWhenItsLeadingValuesAreFixed() {
    Random random = new Random(SEED);
    for (int round = 0; round < 5_000; round++) {
      long number = random.nextLong() >> random.nextInt(1, Long.SIZE);
      byte[] text = new byte[random.nextInt(4)];
      for (int i = 0; i < text.length; i++) {
        text[i] = (byte) random.nextInt(-4, 4); // The bytes that are escaped, and their neighbours.
      }
      byte[] prefix = key(number, text).before();
      String seed = "seed " + SEED + ", round " + round;
      assertArrayEquals(prefix, KeyRange.startingWith(key(number, text)).commonPrefix(TYPES), seed);
      assertArrayEquals(
          prefix,
          new KeyRange(
                  key(number, text).appendLong(1).before(),
                  key(number, text).appendLong(900).after())
              .commonPrefix(TYPES),
          seed);
      assertNull(new KeyRange(prefix, key(number + 1, text).after()).commonPrefix(TYPES), seed);
      assertNull(
          KeyRange.startingWith(new KeyEncoder().appendLong(number).appendTextPrefix(text))
              .commonPrefix(TYPES),
          seed);
    }
    assertNull(KeyRange.ALL.commonPrefix(TYPES));
  }
}
