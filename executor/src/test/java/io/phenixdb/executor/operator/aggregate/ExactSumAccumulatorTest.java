package io.phenixdb.executor.operator.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.phenixdb.executor.fixture.Values;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Sums against those of BigInteger, whichever way values come and however many bits they have. */
class ExactSumAccumulatorTest {
  private static final DataType WIDE = DataType.decimal(38, 0);

  private final Random random = new Random(5);

  @Test
  void sumsAreExactAcrossBatchesAndParts() {
    for (int round = 0; round < 300; round++) {
      int groups = 1 + random.nextInt(round % 2 == 0 ? 3 : 60);
      BigInteger[] expected = new BigInteger[groups];
      int[] same = IntStream.range(0, groups).toArray();
      Accumulator all = accumulator(groups);
      for (int part = 0; part < 4; part++) {
        Accumulator some = accumulator(groups);
        int bits = List.of(3, 40, 55, 58, 63).get(random.nextInt(5));
        for (int batch = 0; batch < 12; batch++) {
          add(some, bits, expected);
        }
        all.merge(some, same, groups);
      }
      assertEquals(
          Arrays.stream(expected).map(sum -> sum == null ? null : new BigDecimal(sum)).toList(),
          Values.column(all.finish(groups)),
          "round " + round);
    }
  }

  private static Accumulator accumulator(int groups) {
    Accumulator sums = new ExactSumAccumulator(0, DataType.BIGINT, WIDE, AggregateFunction.SUM);
    sums.ensure(groups);
    return sums;
  }

  /** Adds a batch of values, most of one sign so that they pile up. */
  private void add(Accumulator sums, int bits, BigInteger[] expected) {
    Object[][] rows = new Object[1 + random.nextInt(100)][1];
    int[] groups = new int[rows.length];
    boolean nulls = random.nextInt(3) == 0;
    for (int row = 0; row < rows.length; row++) {
      int group = random.nextInt(expected.length);
      groups[row] = group;
      if (group != 7 && !(nulls && random.nextBoolean())) {
        long magnitude = random.nextLong() >>> Long.SIZE - bits;
        long value = group % 2 == 0 || random.nextInt(9) == 0 ? magnitude : ~magnitude;
        rows[row][0] = value;
        expected[group] =
            BigInteger.valueOf(value)
                .add(Objects.requireNonNullElse(expected[group], BigInteger.ZERO));
      }
    }
    Batch batch = Values.batch(List.of(DataType.BIGINT), rows);
    if (random.nextBoolean()) {
      sums.add(batch, groups);
    } else {
      RowsByGroup byGroup = new RowsByGroup();
      byGroup.take(batch, groups, expected.length);
      sums.add(batch, groups, byGroup);
    }
  }
}
