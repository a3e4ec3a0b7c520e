package io.phenixdb.executor.operator.sort;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import io.phenixdb.executor.fixture.Values;
import io.phenixdb.executor.value.Columns;
import io.phenixdb.executor.value.codec.Decimals;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sorted positions against the comparator alone. */
class RowSorterTest {
  private static final List<DataType> TYPES =
      List.of(
          DataType.BIGINT,
          DataType.VARCHAR,
          DataType.DOUBLE,
          DataType.decimal(25, 1),
          DataType.character(4),
          DataType.INTEGER);

  private final Random random = new Random(23);

  private static int[] expected(Batch rows, RowComparator comparator) {
    ColumnVector[] keys = comparator.keys(rows);
    return IntStream.range(0, rows.size())
        .boxed()
        .sorted(
            Comparator.comparing(
                i -> i, (Integer i, Integer j) -> comparator.compare(keys, i, keys, j, 0)))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  @Test
  void rowsOfAnyTypesAreSortedStably() {
    for (int round = 0; round < 300; round++) {
      int size = random.nextInt(round % 3 == 0 ? 3000 : 40);
      int variety = 1 + random.nextInt(12);
      Batch rows = Values.batch(TYPES, Values.random(random, TYPES, size, variety));
      List<SortKey> keys = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        keys.add(
            new SortKey(random.nextInt(TYPES.size()), random.nextBoolean(), random.nextBoolean()));
      }
      RowComparator comparator = new RowComparator(keys, TYPES);
      assertArrayEquals(
          expected(rows, comparator),
          RowSorter.sort(rows, comparator),
          "round " + round + ": " + size + " rows by " + keys);
    }
  }

  @Test
  void trailingBlanksOfACharDoNotCount() {
    List<DataType> types = List.of(DataType.character(10));
    Object[][] values = {{"a\t        "}, {"a         "}, {"a       b "}, {"          "}, {"a"}};
    RowComparator comparator = new RowComparator(List.of(new SortKey(0, false, false)), types);
    assertArrayEquals(
        new int[] {3, 1, 4, 0, 2}, RowSorter.sort(Values.batch(types, values), comparator));
  }

  @Test
  void numbersOfAnyWidthAreSorted() {
    for (int round = 0; round < 200; round++) {
      int size = 500 + random.nextInt(100);
      ColumnVector[] columns = new ColumnVector[3];
      List<DataType> types = List.of(DataType.BIGINT, DataType.BIGINT, DataType.DOUBLE);
      for (int i = 0; i < 2; i++) {
        int shift = random.nextInt(64);
        long base = random.nextInt(3) == 0 ? random.nextLong() : random.nextInt();
        long[] values = random.longs(size).map(v -> (v >> shift) + base).toArray();
        values[0] = round % 5 == 0 ? Long.MIN_VALUE : values[0];
        values[1] = round % 5 == 1 ? Long.MAX_VALUE : values[1];
        columns[i] = new LongColumn(DataType.BIGINT, values, nulls(size), size);
      }
      double[] doubles = random.doubles(size, -1, 1).map(v -> Math.rint(v * 9) / 3).toArray();
      doubles[random.nextInt(size)] = Double.NaN;
      doubles[random.nextInt(size)] = Double.NEGATIVE_INFINITY;
      columns[2] = new DoubleColumn(DataType.DOUBLE, doubles, nulls(size), size);
      Batch rows = Batch.of(size, columns);
      List<SortKey> keys = new ArrayList<>();
      for (int i = 0; i <= round % 3; i++) {
        keys.add(new SortKey((i + round) % 3, random.nextBoolean(), random.nextBoolean()));
      }
      RowComparator comparator = new RowComparator(keys, types);
      assertArrayEquals(
          expected(rows, comparator),
          RowSorter.sort(rows, comparator),
          "round " + round + " by " + keys);
    }
  }

  @Test
  void textsThatRepeatAndWideDecimalsAreSortedByCodes() {
    List<DataType> types = List.of(DataType.VARCHAR, DataType.decimal(38, 0));
    for (int round = 0; round < 12; round++) {
      ColumnBuilder texts = new ColumnBuilder(types.get(0));
      ColumnBuilder numbers = new ColumnBuilder(types.get(1));
      for (int row = 0; row < 6_000; row++) {
        texts.appendString("a long prefix " + random.nextInt(1 << round));
        BigDecimal number = BigDecimal.valueOf(random.nextLong() >> 5 * round);
        Decimals.append(numbers, row == 77 && round % 3 == 0 ? number.movePointRight(15) : number);
      }
      Batch rows =
          Batch.of(
              6_000,
              Columns.withNulls(texts.build(), nulls(6_000)),
              Columns.withNulls(numbers.build(), nulls(6_000)));
      List<SortKey> keys =
          List.of(
              new SortKey(round % 2, random.nextBoolean(), random.nextBoolean()),
              new SortKey(1 - round % 2, random.nextBoolean(), random.nextBoolean()));
      RowComparator comparator = new RowComparator(keys, types);
      assertArrayEquals(
          expected(rows, comparator), RowSorter.sort(rows, comparator), "round " + round);
    }
  }

  private long[] nulls(int size) {
    int one = random.nextInt(4);
    if (one == 0) {
      return null;
    }
    long[] nulls = new long[(size + 63) / 64];
    for (int i = 0; i < size; i++) {
      if (random.nextInt(one * 5) == 0) {
        nulls[i >> 6] |= 1L << i;
      }
    }
    return nulls;
  }
}
