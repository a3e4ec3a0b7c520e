package io.phenixdb.storage.column.batch;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.ExtendedValues;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A column of byte strings: text in UTF-8, binary, UUIDs and long decimals. Either one shared byte
 * array with offsets, a dictionary with a code for each row, or {@link ValueParts}. The last two
 * are expanded on demand.
 */
public final class BytesColumn extends ColumnVector {
  private static final VarHandle WORDS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());

  private final @Nullable Coded coded;

  private final @Nullable ValueParts parts;

  /** Null only with {@link #coded} or {@link #parts}. Threads that race write the same values. */
  private @Nullable Flat flat;

  /** 0 until it is computed. Threads that race store the same value. */
  private int maxLength;

  /** The values one after the other and {@code size + 1} ascending offsets. */
  private record Flat(byte[] bytes, int[] offsets) {

    /** The values at some positions, none for a negative one; neighbours are copied together. */
    Flat gather(int[] positions, int count) {
      int[] ends = new int[count + 1];
      long total = 0;
      for (int i = 0; i < count; i++) {
        int position = positions[i];
        total += position < 0 ? 0 : offsets[position + 1] - offsets[position];
        ends[i + 1] = (int) total;
      }
      byte[] out = new byte[Math.toIntExact(total)];
      int next = 0;
      while (next < count) {
        int first = next++;
        if (positions[first] >= 0) {
          while (next < count && positions[next] == positions[next - 1] + 1) {
            next++;
          }
          copy(bytes, offsets[positions[first]], out, ends[first], ends[next] - ends[first]);
        }
      }
      return new Flat(out, ends);
    }
  }

  /** Row {@code i} has the value of row {@code codes[i]} of the dictionary. */
  private record Coded(BytesColumn dictionary, int[] codes, boolean pinned) {}

  private BytesColumn(
      DataType type,
      @Nullable Flat flat,
      @Nullable Coded coded,
      long @Nullable [] nulls,
      int size) {
    this(type, flat, coded, null, nulls, size);
  }

  private BytesColumn(
      DataType type,
      @Nullable Flat flat,
      @Nullable Coded coded,
      @Nullable ValueParts parts,
      long @Nullable [] nulls,
      int size) {
    super(type, nulls, size);
    this.parts = parts;
    this.flat = flat;
    this.coded = coded;
  }

  /**
   * Wraps arrays without copying them.
   *
   * @param bytes the values one after the other
   * @param offsets {@code size + 1} ascending offsets: row {@code i} is {@code bytes[offsets[i] ..
   *     offsets[i + 1])}
   * @param nulls null bitmap of at least {@code ceil(size / 64)} words, or null
   */
  public BytesColumn(
      DataType type, byte[] bytes, int[] offsets, long @Nullable [] nulls, int size) {
    this(type, new Flat(bytes, offsets), null, nulls, size);
    assert offsets.length > size : offsets.length + " <= " + size;
  }

  /**
   * A column of values that repeat; nothing is copied.
   *
   * @param dictionary at least one value; its nulls do not count
   * @param codes for each row a row of the dictionary, 0 where the row is NULL
   * @param nulls null bitmap of at least {@code ceil(size / 64)} words, or null
   */
  public static BytesColumn coded(
      DataType type, BytesColumn dictionary, int[] codes, long @Nullable [] nulls, int size) {
    return new BytesColumn(type, null, new Coded(dictionary, codes, false), nulls, size);
  }

  /**
   * The same values, as the dictionary of all rows that are gathered from them, however few. Such
   * rows copy no bytes, but keep all values in memory. The column has at least one row.
   */
  public BytesColumn pinned() {
    Coded all = Objects.requireNonNull(withDictionary().coded);
    return pinned(type, all.dictionary, all.codes, nulls, size);
  }

  /** The same values with a dictionary. The column has at least one row. */
  public BytesColumn withDictionary() {
    if (coded != null) {
      return this;
    }
    int[] codes = new int[size];
    Arrays.setAll(codes, row -> isNull(row) ? 0 : row);
    BytesColumn values = new BytesColumn(type, flat(), null, null, size);
    return coded(type, values, codes, nulls, size);
  }

  /** Like {@link #coded}, and rows that are gathered from it keep the dictionary. */
  public static BytesColumn pinned(
      DataType type, BytesColumn dictionary, int[] codes, long @Nullable [] nulls, int size) {
    return new BytesColumn(type, null, new Coded(dictionary, codes, true), nulls, size);
  }

  /** A column whose values are put together when their bytes are first read. */
  public static BytesColumn ofParts(
      DataType type, ValueParts parts, long @Nullable [] nulls, int size) {
    return new BytesColumn(type, null, null, parts, nulls, size);
  }

  /** The same values together with some of their parts, which gathered rows do not keep. */
  public BytesColumn withParts(ValueParts some) {
    return new BytesColumn(type, flat, coded, some, nulls, size);
  }

  /** The parts of the values that can be read without their bytes, or null. */
  public @Nullable ValueParts parts() {
    return parts;
  }

  /** Whether gathered rows keep the dictionary, so that many batches are likely to share it. */
  public boolean isPinned() {
    return coded != null && coded.pinned;
  }

  /** The same values as another type of byte strings; nothing is copied. */
  public BytesColumn withType(DataType other) {
    return new BytesColumn(other, flat, coded, parts, nulls, size);
  }

  /** The same values with other nulls; nothing is copied. */
  public BytesColumn withNulls(long @Nullable [] others) {
    return new BytesColumn(type, coded == null ? flat() : flat, coded, others, size);
  }

  /** The values that the rows take by {@link #codes}, or null for a column without a dictionary. */
  public @Nullable BytesColumn dictionary() {
    return coded == null ? null : coded.dictionary;
  }

  /** For each row its row in the {@link #dictionary}, which is there. Not to be changed. */
  public int[] codes() {
    if (coded == null) {
      throw new IllegalStateException("a column without a dictionary");
    }
    return coded.codes;
  }

  /** The expanded values; null for a dictionary that has not been expanded. */
  private @Nullable Flat flatUnlessCoded() {
    Flat known = flat;
    if (known == null && coded == null) {
      known = Objects.requireNonNull(parts).assembled().flat();
      flat = known;
    }
    return known;
  }

  private Flat flat() {
    Flat known = flatUnlessCoded();
    if (known == null) {
      byte[] bytes = new byte[Math.toIntExact(byteCount())];
      int[] offsets = new int[size + 1];
      copy(bytes, offsets, 0);
      known = new Flat(bytes, offsets);
      flat = known;
    }
    return known;
  }

  /** The bytes of all rows. */
  public byte[] bytes() {
    return flat().bytes;
  }

  /** The {@code size + 1} offsets into {@link #bytes}. */
  public int[] offsets() {
    return flat().offsets;
  }

  /** Where the value of a row starts in {@link #bytes}. */
  public int start(int row) {
    return flat().offsets[row];
  }

  /**
   * Where the part of a value ends that comparisons look at. It is the end of the value, except for
   * {@link ExtendedValues}. The row is not NULL.
   */
  public int keyEnd(int row) {
    Flat values = flat();
    int end = values.offsets[row + 1];
    return type.extension() == null ? end : ExtendedValues.keyEnd(values.bytes, end);
  }

  /** Length of the value of a row in bytes. */
  public int length(int row) {
    Flat known = flatUnlessCoded();
    if (known == null) {
      Coded some = Objects.requireNonNull(coded);
      return some.dictionary.length(some.codes[row]);
    }
    return known.offsets[row + 1] - known.offsets[row];
  }

  /** An upper bound of the lengths of the values. It is computed once. */
  int maxLength() {
    if (coded != null) {
      return coded.dictionary.maxLength();
    }
    if (flat == null && parts != null) {
      return parts.maxLength();
    }
    int max = maxLength;
    if (max == 0) {
      max = 1;
      int[] offsets = offsets();
      for (int row = 0; row < size; row++) {
        max = Math.max(max, offsets[row + 1] - offsets[row]);
      }
      maxLength = max;
    }
    return max;
  }

  /** Length of the values in {@code [from, to)} together. A dictionary is not expanded. */
  long byteCount(int from, int to) {
    Flat known = flatUnlessCoded();
    if (known != null) {
      return known.offsets[to] - known.offsets[from];
    }
    int[] codes = codes();
    int[] starts = Objects.requireNonNull(coded).dictionary.offsets();
    long count = 0;
    for (int row = from; row < to; row++) {
      count += starts[codes[row] + 1] - starts[codes[row]];
    }
    return count;
  }

  /** Length of all values together, in bytes. */
  public long byteCount() {
    return byteCount(0, size);
  }

  /**
   * Copies all values behind others.
   *
   * @param out has room for them from {@code offsets[row]} on
   * @param offsets receives the end of each value from {@code row + 1} on
   */
  public void copy(byte[] out, int[] offsets, int row) {
    int at = offsets[row];
    Flat known = flatUnlessCoded();
    if (known != null) {
      int first = known.offsets[0];
      System.arraycopy(known.bytes, first, out, at, known.offsets[size] - first);
      for (int i = 1; i <= size; i++) {
        offsets[row + i] = known.offsets[i] - first + at;
      }
      return;
    }
    Coded some = Objects.requireNonNull(coded);
    byte[] values = some.dictionary.bytes();
    int[] starts = some.dictionary.offsets();
    for (int i = 0; i < size; i++) {
      int start = starts[some.codes[i]];
      int length = starts[some.codes[i] + 1] - start;
      copy(values, start, out, at, length);
      at += length;
      offsets[row + i + 1] = at;
    }
  }

  /** Copies a short value as words, which may overlap. A call that copies many costs more. */
  private static void copy(byte[] from, int start, byte[] to, int at, int length) {
    if (length > 4 * Long.BYTES) {
      System.arraycopy(from, start, to, at, length);
    } else if (length >= Long.BYTES) {
      int last = length - Long.BYTES;
      WORDS.set(to, at, (long) WORDS.get(from, start));
      WORDS.set(to, at + last, (long) WORDS.get(from, start + last));
      if (last > Long.BYTES) {
        WORDS.set(to, at + Long.BYTES, (long) WORDS.get(from, start + Long.BYTES));
        WORDS.set(to, at + last - Long.BYTES, (long) WORDS.get(from, start + last - Long.BYTES));
      }
    } else {
      for (int i = 0; i < length; i++) {
        to[at + i] = from[start + i];
      }
    }
  }

  /** A copy of the value of a row. */
  public byte[] get(int row) {
    if (flat == null && coded != null) {
      return coded.dictionary.get(coded.codes[row]);
    }
    return Arrays.copyOfRange(bytes(), start(row), start(row) + length(row));
  }

  /** The value of a row as text. */
  public String string(int row) {
    if (flat == null && coded != null) {
      return coded.dictionary.string(coded.codes[row]);
    }
    return new String(bytes(), start(row), keyEnd(row) - start(row), StandardCharsets.UTF_8);
  }

  @Override
  public BytesColumn gather(int[] positions, int count) {
    long[] taken = NullBits.gather(nulls, positions, count);
    if (flat == null && coded == null && parts != null) {
      return ofParts(type, parts.gather(positions, count), taken, count);
    }
    // A few rows would keep a large dictionary in memory.
    if (coded != null && (coded.pinned || coded.dictionary.size <= count)) {
      int[] codes = new int[count];
      for (int i = 0; i < count; i++) {
        int position = positions[i];
        codes[i] = position < 0 ? 0 : coded.codes[position];
      }
      return new BytesColumn(
          type, null, new Coded(coded.dictionary, codes, coded.pinned), taken, count);
    }
    if (flat != null || coded == null) {
      return new BytesColumn(type, flat().gather(positions, count), null, taken, count);
    }
    int[] entries = new int[count];
    for (int i = 0; i < count; i++) {
      int position = positions[i];
      entries[i] = position < 0 ? position : coded.codes[position];
    }
    return new BytesColumn(
        type, coded.dictionary.flat().gather(entries, count), null, taken, count);
  }
}
