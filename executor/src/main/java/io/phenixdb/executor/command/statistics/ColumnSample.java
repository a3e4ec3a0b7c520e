package io.phenixdb.executor.command.statistics;

import io.phenixdb.planner.catalog.statistics.ColumnStatistics;
import io.phenixdb.planner.catalog.statistics.ColumnStatistics.CommonValue;
import io.phenixdb.planner.catalog.statistics.ValueOrder;
import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Values sampled from a column, and the statistics that they give. Confined to one thread.
 *
 * <p>Distinct values are estimated as in P. Haas and L. Stokes, "Estimating the Number of Classes
 * in a Finite Population" (JASA 1998), their {@code Duj1}: {@code n d / (n - f1 + f1 n / N)} with
 * {@code n} sampled of {@code N} rows, {@code d} distinct values among them and {@code f1} that
 * came once.
 *
 * <p>The formula wants rows drawn from the whole table, yet these come from some blocks. Where
 * equal values are adjacent, as in a column by which rows arrive in order, it holds for the rows of
 * these blocks, and other blocks have other values.
 */
final class ColumnSample {
  private static final int MAX_VALUES = 16_384;
  private static final int HISTOGRAM_BOUNDS = 101;
  private static final int MAX_COMMON = 32;
  private static final int MAX_BOUND_BYTES = ColumnStatistics.MAX_VALUE_BYTES;

  /** A value is common when it occurs this many times as often as the average. */
  private static final double COMMON_FACTOR = 1.25;

  private static final int MIN_COMMON_COUNT = 8;

  /** Always the same positions, so that plans can be repeated. */
  private static final long SEED = 42;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final int valuesPerBlock;
  private final Map<Object, Occurrences> byValue = new HashMap<>();
  private int blocks;
  private long blockRows;
  private long sampled;
  private long nulls;

  /** A distinct value of the sample. */
  private static final class Occurrences {
    final Object value;
    final int firstBlock;
    int count;
    boolean inSeveralBlocks;

    Occurrences(Object value, int firstBlock) {
      this.value = value;
      this.firstBlock = firstBlock;
    }
  }

  /** A sample that spreads its capacity over some blocks. */
  ColumnSample(int blocks) {
    this.valuesPerBlock = MAX_VALUES / blocks;
  }

  /** Whether values of a type have an order that statistics can keep. */
  static boolean fits(DataType type) {
    return type.layout() == Layout.LONG || type.layout() == Layout.DOUBLE || type.isCharacter();
  }

  boolean isEmpty() {
    return sampled == 0;
  }

  /** Takes values of a block at random, each row once at most (Knuth's selection sampling). */
  void add(ColumnVector column) {
    int size = column.size();
    int count = Math.min(size, valuesPerBlock);
    blocks++;
    blockRows += size;
    for (int row = 0, left = count; left > 0; row++) {
      if (random.nextInt(size - row) >= left) {
        continue;
      }
      left--;
      sampled++;
      Object value = column.isNull(row) ? null : value(column, row);
      if (value == null) {
        nulls++;
      } else {
        Occurrences seen =
            byValue.computeIfAbsent(
                value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value,
                _ -> new Occurrences(value, blocks));
        seen.count++;
        seen.inSeveralBlocks |= seen.firstBlock != blocks;
      }
    }
  }

  private static @Nullable Object value(ColumnVector column, int row) {
    return switch (column) {
      case LongColumn longs -> (Object) longs.get(row);
      case DoubleColumn doubles -> doubles.get(row) + 0.0; // One zero for both signs.
      case BytesColumn bytes -> abbreviated(bytes.get(row));
      case VectorColumn ignored -> null;
      case ArrayColumn ignored -> null;
    };
  }

  /**
   * The statistics.
   *
   * @param rows of the whole table
   */
  ColumnStatistics statistics(double rows) {
    double nullShare = (double) nulls / sampled;
    if (byValue.isEmpty()) {
      return new ColumnStatistics(1, nullShare, List.of(), List.of());
    }
    List<CommonValue> counted = new ArrayList<>();
    byValue.values().forEach(each -> counted.add(new CommonValue(each.value, each.count)));
    counted.sort((a, b) -> ValueOrder.compare(a.value(), b.value()));
    double once = counted.stream().filter(each -> each.share() == 1).count();
    double count = (double) (sampled - nulls);
    double population = Math.max(count, rows * (1 - nullShare));
    double drawnFrom = lieTogether() ? Math.clamp(blockRows, count, population) : population;
    double distinct =
        once == count
            ? population
            : count * counted.size() / (count - once + once * count / drawnFrom);
    distinct *= population / drawnFrom;
    if (counted.getFirst().value() instanceof Long least
        && counted.getLast().value() instanceof Long most) {
      distinct = Math.min(distinct, (double) most - least + 1); // There are no more integers.
    }
    distinct = Math.clamp(distinct, counted.size(), Math.max(counted.size(), population));
    return new ColumnStatistics(distinct, nullShare, common(counted, distinct), bounds(counted));
  }

  /** Whether most values that came more than once came from a single block. */
  private boolean lieTogether() {
    int balance = 0;
    for (Occurrences each : byValue.values()) {
      balance += each.inSeveralBlocks ? -1 : each.count > 1 ? 1 : 0;
    }
    return balance > 0;
  }

  private List<CommonValue> common(List<CommonValue> counted, double distinct) {
    boolean all = counted.size() <= MAX_COMMON && distinct < counted.size() + 0.5;
    double least =
        all ? 0 : Math.max(MIN_COMMON_COUNT, COMMON_FACTOR * (sampled - nulls) / distinct);
    return counted.stream()
        .filter(each -> each.share() >= least)
        .sorted(Comparator.comparingDouble(CommonValue::share).reversed())
        .limit(MAX_COMMON)
        .map(each -> new CommonValue(shortened(each.value()), each.share() / sampled))
        .toList();
  }

  private List<Object> bounds(List<CommonValue> counted) {
    long values = sampled - nulls;
    long count = values < 2 ? 0 : Math.min(HISTOGRAM_BOUNDS, values);
    List<Object> bounds = new ArrayList<>();
    long passed = 0;
    for (CommonValue each : counted) {
      passed += (long) each.share();
      while (bounds.size() < count && bounds.size() * (values - 1) / (count - 1) < passed) {
        bounds.add(shortened(each.value()));
      }
    }
    return bounds;
  }

  private static Object shortened(Object value) {
    return value instanceof byte[] bytes && bytes.length > MAX_BOUND_BYTES
        ? java.util.Arrays.copyOf(bytes, MAX_BOUND_BYTES)
        : value;
  }

  /** A long value is sampled as its prefix, for the order, and its hash, for distinct counts. */
  private static byte[] abbreviated(byte[] value) {
    return value.length <= MAX_BOUND_BYTES
        ? value
        : ByteBuffer.allocate(MAX_BOUND_BYTES + Integer.BYTES)
            .put(value, 0, MAX_BOUND_BYTES)
            .putInt(Arrays.hashCode(value))
            .array();
  }
}
