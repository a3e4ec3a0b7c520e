package io.phenixdb.executor.monitor.health;

import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.engine.report.TierUsage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Random vectors of a column's HOT and WARM rows. The same rows give the same sample.
 *
 * @param newer of the rows that came after the index was trained, or else of the newest fifth
 * @param older of the other rows, as many
 * @param all of all rows
 * @param sinceTraining whether the index's training divides the newer from the older rows
 */
record VectorColumnSample(
    List<float[]> older, List<float[]> newer, List<float[]> all, boolean sinceTraining) {

  private static final int MAX_BLOCKS = 256;
  private static final int SIZE = 256;
  private static final int MIN_SIZE = 100;
  private static final int NEWEST_ONE_IN = 5;

  /** Fewer new rows than this share may lie in none of the sampled blocks. */
  private static final double MIN_NEW_SHARE = 4.0 / MAX_BLOCKS;

  /**
   * Samples a column; null if it has too few vectors.
   *
   * @param added the vectors that came after its index was trained
   */
  static @Nullable VectorColumnSample of(TableReader table, int column, long added) {
    long[] rowIds = rowIds(table);
    long rows =
        table.tierUsage().stream()
            .filter(usage -> usage.tier() != Tier.COLD)
            .mapToLong(TierUsage::rows)
            .sum();
    double share = Math.min(1, (double) added / Math.max(1, rows));
    VectorColumnSample sample =
        share < MIN_NEW_SHARE ? null : split(table, column, rowIds, share, true);
    return sample != null ? sample : ofNewest(table, column, rowIds);
  }

  /** Samples some rows, of which the last fifth are the newer ones; null if they are too few. */
  static @Nullable VectorColumnSample ofNewest(TableReader table, int column, long[] rowIds) {
    return rowIds.length < (MIN_SIZE - 1) * NEWEST_ONE_IN
        ? null
        : split(table, column, rowIds, 1.0 / NEWEST_ONE_IN, false);
  }

  private static @Nullable VectorColumnSample split(
      TableReader table, int column, long[] rowIds, double newShare, boolean sinceTraining) {
    int split = rowIds.length - (int) Math.round(rowIds.length * newShare);
    List<float[]> older = sample(table, column, Arrays.copyOf(rowIds, split));
    List<float[]> newer = sample(table, column, Arrays.copyOfRange(rowIds, split, rowIds.length));
    int size = Math.min(older.size(), newer.size());
    return size < MIN_SIZE
        ? null
        : new VectorColumnSample(
            older.subList(0, size),
            newer.subList(0, size),
            sample(table, column, rowIds.clone()),
            sinceTraining);
  }

  /** A scan of the blocks that samples are taken from. */
  static BatchCursor scan(TableReader table, int column) {
    return table.scan(
        new ScanRequest(new int[] {column}, List.of(), Set.of(Tier.HOT, Tier.WARM), MAX_BLOCKS),
        new ScanStatistics());
  }

  private static long[] rowIds(TableReader table) {
    LongStream.Builder ids = LongStream.builder();
    try (BatchCursor cursor = scan(table, ScanRequest.ROW_ID)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        for (int row = 0; row < batch.size(); row++) {
          ids.add(((LongColumn) batch.column(0)).get(row));
        }
      }
    }
    return inOrderOfWriting(ids.build());
  }

  /** Row ids ascend in the order of writing. */
  static long[] inOrderOfWriting(LongStream rowIds) {
    return rowIds.sorted().toArray();
  }

  /** Vectors in random order; overwrites the ids. */
  private static List<float[]> sample(TableReader table, int column, long[] rowIds) {
    Random random = new Random(rowIds.length);
    int size = Math.min(SIZE, rowIds.length);
    long[] chosen = new long[size];
    for (int i = 0; i < size; i++) {
      int other = i + random.nextInt(rowIds.length - i);
      chosen[i] = rowIds[other];
      rowIds[other] = rowIds[i];
    }
    return vectors(table, column, chosen);
  }

  /** The vectors of some rows, without NULL. */
  static List<float[]> vectors(TableReader table, int column, long[] rowIds) {
    List<float[]> vectors = new ArrayList<>();
    if (rowIds.length > 0
        && table.peek(rowIds, rowIds.length, new int[] {column}, new ScanStatistics()).column(0)
            instanceof VectorColumn values) {
      IntStream.range(0, rowIds.length)
          .filter(row -> !values.isNull(row))
          .forEach(row -> vectors.add(values.get(row)));
    }
    return vectors;
  }
}
