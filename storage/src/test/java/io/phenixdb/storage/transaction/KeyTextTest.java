package io.phenixdb.storage.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import org.junit.jupiter.api.Test;

class KeyTextTest {
  @Test
  void anArrayIsWrittenWithItsElements() {
    LongColumn days = new LongColumn(DataType.DATE, new long[] {0, 1, 0}, new long[] {0b100}, 3);
    ColumnVector[] key = {
      new ArrayColumn(
          DataType.array(DataType.DATE), days, new int[] {0, 1, 3, 3, 3}, new long[] {0b1000}, 4)
    };
    assertEquals("({1970-01-01})", KeyText.of(key, 0));
    assertEquals("({1970-01-02,NULL})", KeyText.of(key, 1));
    assertEquals("({})", KeyText.of(key, 2));
    assertEquals("(NULL)", KeyText.of(key, 3));
  }
}
