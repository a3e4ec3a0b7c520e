package io.phenixdb.executor.value.hash;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.TypeKind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An index of single byte strings, which are read in place. A string of up to {@value #SHORT} bytes
 * is one long, length included, and is compared as such; longer ones have their hash in its place
 * and are compared byte by byte.
 */
final class TextKeyIndex extends KeyIndex {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
  private static final int SHORT = 7;

  /** A table with more keys is unlikely to stay in the processor's cache. */
  private static final int CACHED_KEYS = 4096;

  /** The ids of a larger dictionary's entries would not stay in the processor's cache either. */
  private static final int MAX_ENTRIES = 1 << 16;

  /** The highest byte of what stands for a longer string; a length otherwise. */
  private static final long LONGER = 0xFFL << 56;

  private final boolean nullSafe;
  private final KeyArena arena = new KeyArena();

  /** For each key the long that stands for it. */
  private long[] codes = new long[32];

  private int nullId = ABSENT;

  /** The dictionary of the last rows that were added, or null. */
  private @Nullable BytesColumn dictionary;

  /** For each of its entries the id + 1, or 0; null until the dictionary comes a second time. */
  private int @Nullable [] ofEntries;

  TextKeyIndex(boolean nullSafe) {
    this.nullSafe = nullSafe;
  }

  @Override
  void assignEach(ColumnVector[] columns, int rows, int[] ids, boolean insert) {
    BytesColumn column = (BytesColumn) columns[0];
    if (insert && idsOfEntries(column.dictionary()) instanceof int[] known) {
      addCoded(column, rows, ids, known);
    } else {
      assignFlat(column, rows, ids, insert);
    }
  }

  /** The known ids of a dictionary that consecutive batches share, or null. */
  @SuppressWarnings("ReferenceEquality")
  private int @Nullable [] idsOfEntries(@Nullable BytesColumn current) {
    if (current == null || current != dictionary) {
      dictionary = current != null && current.size() <= MAX_ENTRIES ? current : null;
      ofEntries = null;
    } else if (ofEntries == null) {
      ofEntries = new int[current.size()];
    }
    return ofEntries;
  }

  /** Adds rows without expanding them. Each entry of their dictionary is looked up once. */
  private void addCoded(BytesColumn column, int rows, int[] ids, int[] known) {
    BytesColumn entries = Objects.requireNonNull(column.dictionary());
    boolean nullable = column.mayHaveNulls();
    boolean padded = column.type().kind() == TypeKind.CHAR;
    byte[] bytes = entries.bytes();
    int[] offsets = entries.offsets();
    int[] ofRows = column.codes();
    for (int row = 0; row < rows; row++) {
      int entry = ofRows[row];
      if (nullable && column.isNull(row)) {
        ids[row] = nullId(true);
        continue;
      }
      if (known[entry] == 0) {
        int start = offsets[entry];
        int end = end(bytes, offsets, entry, padded);
        known[entry] = id(code(bytes, start, end - start), bytes, start, end, true) + 1;
      }
      ids[row] = known[entry] - 1;
    }
  }

  private void assignFlat(BytesColumn column, int rows, int[] ids, boolean insert) {
    boolean nullable = column.mayHaveNulls();
    boolean padded = column.type().kind() == TypeKind.CHAR;
    byte[] bytes = column.bytes();
    int[] offsets = column.offsets();
    long[] given = new long[Math.min(rows, CHUNK_ROWS)];
    for (int from = 0; from < rows; from += given.length) {
      int count = Math.min(given.length, rows - from);
      for (int i = 0; i < count; i++) {
        int start = offsets[from + i];
        given[i] = code(bytes, start, end(bytes, offsets, from + i, padded) - start);
      }
      if (size > CACHED_KEYS) {
        prefetch(given, count, ids, from);
      }
      for (int i = 0, row = from; i < count; i++, row++) {
        ids[row] =
            nullable && column.isNull(row)
                ? nullId(insert)
                : id(given[i], bytes, offsets[row], end(bytes, offsets, row, padded), insert);
      }
    }
  }

  private static int end(byte[] bytes, int[] offsets, int row, boolean padded) {
    int end = offsets[row + 1];
    while (padded && end > offsets[row] && bytes[end - 1] == ' ') {
      end--;
    }
    return end;
  }

  /**
   * Loads what the lookups of some keys will read. The loops are short and do not branch, so their
   * cache misses overlap. The results go to a part of an array that is overwritten later.
   */
  private void prefetch(long[] given, int count, int[] scratch, int from) {
    int mask = slots.length - 1;
    for (int i = 0; i < count; i++) {
      scratch[from + i] = Math.max(0, slots[mix(given[i]) & mask] - 1);
    }
    for (int i = 0; i < count; i++) {
      int id = scratch[from + i];
      long difference = codes[id] ^ given[i];
      scratch[from + i] = arena.start(id) & ~(int) ((difference | -difference) >> 63);
    }
    for (int i = 0; i < count; i++) {
      scratch[from + i] = arena.touch(scratch[from + i]);
    }
  }

  /** The long that stands for the value of a row. Equal values have the same. */
  static long code(BytesColumn column, int row) {
    boolean padded = column.type().kind() == TypeKind.CHAR;
    int start = column.start(row);
    return code(column.bytes(), start, end(column.bytes(), column.offsets(), row, padded) - start);
  }

  private static long code(byte[] bytes, int start, int length) {
    if (length > SHORT) {
      return LONGER | hash(bytes, start, length) >>> 8;
    }
    long value;
    if (start + Long.BYTES <= bytes.length) {
      value = (long) LONGS.get(bytes, start) & (1L << 8 * length) - 1;
    } else {
      value = 0;
      for (int i = length - 1; i >= 0; i--) {
        value = value << 8 | bytes[start + i] & 0xff;
      }
    }
    return value | (long) length << 56;
  }

  /** A hash of more than {@value #SHORT} bytes; the last eight may overlap those before them. */
  private static long hash(byte[] bytes, int start, int length) {
    long hash = length;
    int last = start + length - Long.BYTES;
    for (int at = start; at < last; at += Long.BYTES) {
      hash = (hash ^ (long) LONGS.get(bytes, at)) * 0xD6E8FEB86659FD93L;
      hash ^= hash >>> 32;
    }
    hash = (hash ^ (long) LONGS.get(bytes, last)) * 0x9E3779B97F4A7C15L;
    return hash ^ hash >>> 29;
  }

  private int nullId(boolean insert) {
    if (nullSafe && nullId == ABSENT && insert) {
      codes = grown(codes, size + 1);
      arena.append(size, new byte[0], 0, 0);
      nullId = size++;
    }
    return nullId;
  }

  private int id(long code, byte[] bytes, int start, int end, boolean insert) {
    int mask = slots.length - 1;
    int slot = mix(code) & mask;
    while (slots[slot] != 0) {
      int id = slots[slot] - 1;
      if (codes[id] == code && (code >= 0 || arena.same(id, bytes, start, end))) {
        return id;
      }
      slot = (slot + 1) & mask;
    }
    if (!insert) {
      return ABSENT;
    }
    codes = grown(codes, size + 1);
    codes[size] = code;
    arena.append(size, bytes, start, code >= 0 ? start : end); // a short one is all in its code
    slots[slot] = ++size;
    if (full()) {
      rehash(codes, nullId);
    }
    return size - 1;
  }

  @Override
  public long sizeBytes() {
    long known = ofEntries == null ? 0 : ofEntries.length;
    return (slots.length + known) * 4L + codes.length * 8L + arena.sizeBytes();
  }
}
