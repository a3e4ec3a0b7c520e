package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;

/**
 * An index of a fixed, sparse set of LONG keys: a hash table with a Bloom filter, which rejects
 * most absent keys without a branch. NULL is no key.
 *
 * <p>Source: B. Bloom, Space/Time Trade-offs in Hash Coding with Allowable Errors, CACM 13 (1970),
 * with one hash function.
 */
final class BloomFilteredKeyIndex extends KeyIndex {
  /** With 16 to 32 bits a key, 3 to 6 % of the absent ones pass. */
  private static final int BITS_PER_KEY = 32;

  private static final long LEAST_BITS = 1 << 10;
  private static final long MOST_BITS = 1 << 30;

  private final LongKeyIndex table;
  private final long[] bits;
  private final int shift;

  /** An index without numbers yet for all keys that will be added. */
  BloomFilteredKeyIndex(LongColumn keys) {
    super(1);
    this.table = new LongKeyIndex(keys.size());
    long places = Math.clamp((long) BITS_PER_KEY * keys.size(), LEAST_BITS, MOST_BITS);
    this.bits = new long[(int) (Long.highestOneBit(places) / Long.SIZE)];
    this.shift = Long.numberOfLeadingZeros(places) + 1;
    long[] values = keys.values();
    for (int row = 0; row < keys.size(); row++) {
      int place = place(values[row]);
      bits[place >>> 6] |= 1L << place;
    }
  }

  private int place(long key) {
    return (int) (key * 0x9E3779B97F4A7C15L >>> shift);
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    table.assignEach(columns, rows, ids, insert);
    if (insert) {
      size = table.size();
    }
  }

  @Override
  public int find(ColumnVector[] keys, int rows, int[] found, int[] ids) {
    long[] values = ((LongColumn) keys[0]).values();
    int candidates = withoutNulls(keys[0], found, sieve(values, rows, found));
    long[] wanted = new long[candidates];
    for (int i = 0; i < candidates; i++) {
      wanted[i] = values[found[i]];
    }
    ColumnVector[] column = {new LongColumn(DataType.BIGINT, wanted, null, candidates)};
    table.assignEach(column, candidates, ids, false);
    int count = 0;
    for (int i = 0; i < candidates; i++) {
      int id = ids[i];
      found[count] = found[i];
      ids[count] = id;
      count += ~id >>> 31;
    }
    return count;
  }

  /** Writes the positions of the values whose bits are set. */
  private int sieve(long[] values, int rows, int[] found) {
    int count = 0;
    for (int row = 0; row < rows; row++) {
      int place = place(values[row]);
      found[count] = row;
      count += (int) (bits[place >>> 6] >>> place) & 1;
    }
    return count;
  }

  @Override
  public long sizeBytes() {
    return table.sizeBytes() + bits.length * 8L;
  }
}
