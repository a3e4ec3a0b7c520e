package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.Arrays;

/**
 * Assigns rows to {@link #PARTITIONS} by a hash of their keys, with the equality of {@link
 * KeyIndex}. Each level uses another hash, so that a partition can be split again. Confined to one
 * thread.
 */
public final class RowPartitioner {
  /** How many partitions there are. */
  public static final int PARTITIONS = 16;

  private static final long ODD = 0x9E3779B97F4A7C15L;

  private final KeyEncoder encoder = new KeyEncoder();
  private final long salt;

  /** A partitioner of a level from 0 on. */
  public RowPartitioner(int level) {
    this.salt = (level + 1) * ODD;
  }

  /**
   * The positions of the rows of each partition, ascending.
   *
   * @param keys one column a key column
   */
  public int[][] partition(ColumnVector[] keys, int rows) {
    byte[] of = new byte[rows];
    int[] counts = new int[PARTITIONS];
    long[] hashes = new long[rows];
    for (ColumnVector key : keys) {
      addHashes(key, hashes);
    }
    for (int row = 0; row < rows; row++) {
      int partition = KeyIndex.mix(hashes[row] ^ salt) >>> 28;
      of[row] = (byte) partition;
      counts[partition]++;
    }
    int[][] positions = new int[PARTITIONS][];
    Arrays.setAll(positions, partition -> new int[counts[partition]]);
    Arrays.fill(counts, 0);
    for (int row = 0; row < rows; row++) {
      positions[of[row]][counts[of[row]]++] = row;
    }
    return positions;
  }

  private void addHashes(ColumnVector key, long[] hashes) {
    long[] numbers = key instanceof LongColumn longs ? longs.values() : null;
    boolean nullable = key.mayHaveNulls();
    for (int row = 0; row < hashes.length; row++) {
      long value;
      if (nullable && key.isNull(row)) {
        value = 0;
      } else if (numbers != null) {
        value = numbers[row];
      } else if (key instanceof BytesColumn texts && texts.type().isText()) {
        value = TextKeyIndex.code(texts, row);
      } else {
        encoder.clear();
        encoder.append(key, row);
        value = encoder.hash();
      }
      hashes[row] = Long.rotateLeft((hashes[row] ^ value) * ODD, 29);
    }
  }
}
