package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.Arrays;
import java.util.List;

/**
 * Numbers the distinct keys it is given 0, 1, 2, ... in order of first appearance. An
 * open-addressing hash table with linear probing, at most half full. Confined to one thread while
 * keys are added; any number of threads may look keys up.
 *
 * <p>Keys are equal as SQL groups them: NULL equals NULL (unless the column is not null-safe, then
 * a NULL makes the whole key absent), -0 equals 0, NaN equals NaN, CHAR ignores trailing blanks.
 */
public abstract sealed class KeyIndex
    permits LongKeyIndex,
        LongsKeyIndex,
        DirectKeyIndex,
        RankedKeyIndex,
        BloomFilteredKeyIndex,
        PackedKeyIndex,
        BitPackedKeyIndex,
        TextKeyIndex,
        NumberedKeyIndex,
        EncodedKeyIndex {

  /** The number of a key that is not there. */
  public static final int ABSENT = -1;

  /** So many keys are prefetched at a time, which keeps them in the cache until they are used. */
  static final int CHUNK_ROWS = 512;

  /** Small: most tables of a short query hold a few keys, and a large one grows quickly. */
  private static final int INITIAL_CAPACITY = 64;

  /** Up to this many places a key a table without hashing is smaller than one with. */
  private static final int DIRECT_FACTOR = 4;

  /** Up to this many places a key a bitmap is smaller than a hash table. */
  private static final int RANKED_FACTOR = 64;

  /** Up to this many places a bitmap stays in the processor's cache, however few keys there are. */
  private static final int RANKED_PLACES = 1 << 18;

  /** Fewer keys than a place in this many are not worth to clear a bitmap for. */
  private static final int LEAST_RANKED = 4096;

  /** Slots of the table: number of the key + 1, or 0 when free. */
  int[] slots;

  int size;

  KeyIndex(int capacity) {
    slots = new int[capacity];
  }

  KeyIndex() {
    this(INITIAL_CAPACITY);
  }

  /**
   * An empty index.
   *
   * @param types of the key columns; none means that there is one key
   * @param nullSafe for each column, whether NULL equals NULL
   */
  public static KeyIndex of(List<DataType> types, List<Boolean> nullSafe) {
    if (types.size() == 1) {
      DataType type = types.getFirst();
      if (type.layout() == Layout.LONG || type.layout() == Layout.DOUBLE) {
        return new LongKeyIndex(nullSafe.getFirst());
      }
      // Long decimals may come as longs or as bytes.
      if (type.layout() == Layout.BYTES
          && type.kind() != TypeKind.DECIMAL
          && type.kind() != TypeKind.JSON
          && type.kind() != TypeKind.EXTENDED) {
        return new TextKeyIndex(nullSafe.getFirst());
      }
    }
    return LongsKeyIndex.takes(types)
        ? new LongsKeyIndex(nullSafe)
        : new EncodedKeyIndex(types, nullSafe);
  }

  /**
   * An empty index that is to take the keys of some rows, all of them and no others.
   *
   * @param types of the key columns
   * @param nullSafe for each column, whether NULL equals NULL
   * @param keys one column a key column
   */
  public static KeyIndex forKeys(
      List<DataType> types, List<Boolean> nullSafe, ColumnVector[] keys) {
    if (keys.length > 1) {
      KeyIndex packed = PackedKeyIndex.of(nullSafe, keys);
      return packed == null ? of(types, nullSafe) : packed;
    }
    KeyRange range =
        keys.length == 1 && keys[0] instanceof LongColumn column ? KeyRange.of(column) : null;
    if (range == null) {
      return of(types, nullSafe);
    }
    LongColumn column = (LongColumn) keys[0];
    long count = column.size();
    if (range.places() <= DIRECT_FACTOR * (64L + count)) {
      return new DirectKeyIndex(nullSafe.getFirst(), range.least(), (int) range.places());
    }
    if (nullSafe.getFirst() && column.mayHaveNulls()) {
      return of(types, nullSafe);
    }
    long worth = RANKED_FACTOR * count + Math.min(RANKED_PLACES, LEAST_RANKED * count);
    return range.places() <= Math.min(worth, Integer.MAX_VALUE)
        ? new RankedKeyIndex(column, range.least(), (int) range.places())
        : new BloomFilteredKeyIndex(column);
  }

  /** An empty index in which NULL equals NULL. */
  public static KeyIndex grouping(List<DataType> types) {
    return of(types, types.stream().map(type -> true).toList());
  }

  /** The same for GROUP BY, which one thread uses alone; it makes use of dictionaries. */
  public static KeyIndex ofGroups(List<DataType> types) {
    return types.size() > 1 && types.stream().anyMatch(DataType::isText)
        ? new NumberedKeyIndex(types)
        : confined(types);
  }

  /** The same without regard to dictionaries. */
  static KeyIndex confined(List<DataType> types) {
    return LongsKeyIndex.takes(types) ? new BitPackedKeyIndex(types.size()) : grouping(types);
  }

  /**
   * Finds the keys of some rows.
   *
   * @param keys one column a key column
   * @param ids receives the number of each row's key, or {@link #ABSENT}
   * @param insert whether new keys get a number; otherwise they are absent
   */
  public final void assign(ColumnVector[] keys, int rows, int[] ids, boolean insert) {
    CodedKeys coded = CodedKeys.of(keys, rows);
    if (coded == null) {
      assignEach(keys, rows, ids, insert);
    } else {
      coded.assign(this, ids, insert);
    }
  }

  /**
   * Finds the rows whose keys are there: what a join asks, most of whose rows have no partner.
   *
   * @param keys one column a key column
   * @param found room for all rows; receives the positions of those, ascending
   * @param ids room for all rows; receives the number of the key of each of those
   * @return how many there are
   */
  public int find(ColumnVector[] keys, int rows, int[] found, int[] ids) {
    assign(keys, rows, ids, false);
    int count = 0;
    for (int row = 0; row < rows; row++) {
      int id = ids[row];
      found[count] = row;
      ids[count] = id;
      count += ~id >>> 31; // no branch, which could not be foreseen
    }
    return count;
  }

  /** Takes the rows that are NULL out of some positions; returns how many are left. */
  static int withoutNulls(ColumnVector column, int[] positions, int count) {
    if (!column.mayHaveNulls()) {
      return count;
    }
    int kept = 0;
    for (int i = 0; i < count; i++) {
      positions[kept] = positions[i];
      kept += column.isNull(positions[i]) ? 0 : 1;
    }
    return kept;
  }

  /** {@link #assign} without regard to dictionaries. */
  abstract void assignEach(ColumnVector[] keys, int rows, int[] ids, boolean insert);

  /** Number of keys. */
  public final int size() {
    return size;
  }

  /** Bytes held. */
  public abstract long sizeBytes();

  /** Whether one more key needs a larger table. */
  final boolean full() {
    return size * 2 >= slots.length;
  }

  /** Replaces the table by an empty one of twice the size. */
  final void enlarge() {
    slots = new int[Math.multiplyExact(slots.length, 2)];
  }

  /**
   * Doubles the table and puts the keys in again.
   *
   * @param codes for each key the long by which its place is found
   * @param nullId the key that is not in the table, or {@link #ABSENT}
   */
  final void rehash(long[] codes, int nullId) {
    enlarge();
    fill(codes, nullId);
  }

  /** Puts the keys into an empty table, as {@link #rehash} does. */
  final void fill(long[] codes, int nullId) {
    int mask = slots.length - 1;
    for (int id = 0; id < size; id++) {
      if (id != nullId) {
        int slot = mix(codes[id]) & mask;
        while (slots[slot] != 0) {
          slot = (slot + 1) & mask;
        }
        slots[slot] = id + 1;
      }
    }
  }

  static int mix(long key) {
    long hash = key * 0x9E3779B97F4A7C15L;
    hash ^= hash >>> 32;
    hash *= 0xD6E8FEB86659FD93L;
    return (int) (hash >>> 32);
  }

  static long[] grown(long[] values, int needed) {
    return needed <= values.length
        ? values
        : Arrays.copyOf(values, Math.max(needed, values.length * 2));
  }

  static int[] grown(int[] values, int needed) {
    return needed <= values.length
        ? values
        : Arrays.copyOf(values, Math.max(needed, values.length * 2));
  }
}
