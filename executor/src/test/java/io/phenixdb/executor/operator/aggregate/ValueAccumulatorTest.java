package io.phenixdb.executor.operator.aggregate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.phenixdb.executor.fixture.Values;
import io.phenixdb.planner.plan.physical.AggregateFunction;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The aggregates that keep one value for each group, against a model, and their use of memory. */
class ValueAccumulatorTest {
  private static final int MANY_GROUPS = 2_000;

  private final Random random = new Random(11);

  private record Row(int group, @Nullable String key, @Nullable Object value) {}

  static List<DataType> types() {
    return List.of(
        DataType.VARCHAR,
        DataType.BIGINT,
        DataType.DOUBLE,
        DataType.decimal(30, 1),
        DataType.array(DataType.BIGINT));
  }

  @ParameterizedTest
  @MethodSource("types")
  void resultsMatchTheModelAcrossBatchesAndMerges(DataType type) {
    for (int groups : new int[] {1, 7, 300}) {
      List<Accumulator> all = accumulators(type, groups);
      List<Row> rows = new ArrayList<>();
      for (int part = 0; part < 20; part++) {
        List<Accumulator> some = accumulators(type, groups);
        for (int batch = 0; batch < 10; batch++) {
          rows.addAll(addBatch(some, type, groups));
        }
        for (int i = 0; i < all.size(); i++) {
          all.get(i).merge(some.get(i), IntStream.range(0, groups).toArray(), groups);
        }
        assertEquals(
            expected(rows, groups),
            all.stream().map(each -> Values.column(each.finish(groups))).toList());
      }
    }
  }

  private static List<Accumulator> accumulators(DataType type, int groups) {
    List<Accumulator> all =
        List.of(
            new ValueAccumulator(AggregateFunction.MAX, 0, DataType.VARCHAR),
            new ValueByAccumulator(true, 1, type, 0, DataType.VARCHAR),
            new ValueAccumulator(AggregateFunction.ANY_VALUE, 1, type));
    all.forEach(each -> each.ensure(groups));
    return all;
  }

  /** Adds rows that may be dictionary-encoded, or selected with rows of NULLs among them. */
  private List<Row> addBatch(List<Accumulator> accumulators, DataType type, int groups) {
    List<DataType> types = List.of(DataType.VARCHAR, type);
    Batch batch = Values.batch(types, Values.random(random, types, 50, 3_000));
    if (random.nextBoolean()) {
      batch = Batch.of(batch.size(), ((BytesColumn) batch.column(0)).pinned(), batch.column(1));
    }
    if (random.nextBoolean()) {
      batch = batch.select(random.ints(30, -1, batch.size()).toArray(), 30);
    }
    int[] groupOf = random.ints(batch.size(), 0, groups).toArray();
    List<List<Object>> rows = Values.rows(batch);
    for (Accumulator accumulator : accumulators) {
      accumulator.add(batch, groupOf);
    }
    return IntStream.range(0, groupOf.length)
        .mapToObj(i -> new Row(groupOf[i], (String) rows.get(i).get(0), rows.get(i).get(1)))
        .toList();
  }

  private static List<List<Object>> expected(List<Row> rows, int groups) {
    Object[] max = new Object[groups];
    Object[] maxBy = new Object[groups];
    Object[] first = new Object[groups];
    for (Row row : rows) {
      int group = row.group();
      if (row.key() instanceof String key
          && (max[group] == null || key.compareTo((String) max[group]) > 0)) {
        max[group] = key;
        maxBy[group] = row.value();
      }
      first[group] = first[group] == null ? row.value() : first[group];
    }
    return List.of(Arrays.asList(max), Arrays.asList(maxBy), Arrays.asList(first));
  }

  @Test
  void replacingValuesAllocatesNothingForEachGroup() {
    Accumulator max = max();
    int[] groups = IntStream.range(0, MANY_GROUPS).toArray();
    max.add(repeated("a"), groups);
    max.add(repeated("b"), groups);
    ColumnVector earlier = max.finish(MANY_GROUPS);
    Batch selected = repeated("c").select(groups, MANY_GROUPS);
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    long before = threads.getCurrentThreadAllocatedBytes();
    max.add(selected, groups);
    long allocated = threads.getCurrentThreadAllocatedBytes() - before;

    assertTrue(allocated < MANY_GROUPS, allocated + " bytes");
    assertEquals(Collections.nCopies(MANY_GROUPS, "b"), Values.column(earlier));
    assertEquals(Collections.nCopies(MANY_GROUPS, "c"), Values.column(max.finish(MANY_GROUPS)));
  }

  @Test
  void replacedValuesAreFreed() {
    Accumulator max = max();
    int[] groups = IntStream.range(0, MANY_GROUPS).toArray();
    for (int length = 100; length <= 150; length++) {
      max.add(repeated("a".repeat(length)), groups);
      assertEquals(length, (double) max.sizeBytes() / MANY_GROUPS, 0.8 * length);
    }
  }

  @Test
  void mergedCharValuesIgnoreTrailingBlanks() {
    List<DataType> padded = List.of(DataType.character(2));
    Accumulator max = max(padded.getFirst());
    Accumulator other = max(padded.getFirst());
    max.add(Values.batch(padded, Values.row("a ")), new int[1]);
    other.add(Values.batch(padded, Values.row("a\t")), new int[1]);
    max.merge(other, new int[1], 1);
    assertEquals(List.of("a\t"), Values.column(max.finish(1)));
  }

  private static Accumulator max() {
    return max(DataType.VARCHAR);
  }

  private static Accumulator max(DataType type) {
    Accumulator max = new ValueAccumulator(AggregateFunction.MAX, 0, type);
    max.ensure(MANY_GROUPS);
    return max;
  }

  private static Batch repeated(String value) {
    return Values.batch(
        List.of(DataType.VARCHAR),
        Collections.nCopies(MANY_GROUPS, Values.row(value)).toArray(Object[][]::new));
  }
}
