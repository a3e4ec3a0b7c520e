package io.phenixdb.storage.index.key;

import io.phenixdb.storage.column.batch.ArrayColumn;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.VectorColumn;
import io.phenixdb.storage.column.json.JsonKey;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Encodes keys to bytes whose unsigned order is the order of the keys, with NULL last in each
 * column. Equal keys have equal bytes, and no encoded value is a prefix of another. The encoding is
 * specified in docs/formats/keys.md; a change needs a new version of that format.
 *
 * <p>Confined to one thread.
 */
public final class KeyEncoder {
  private static final VarHandle BIG_ENDIAN_LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  /** Ends a byte string or an array. It sorts before every element. */
  private static final int END = 0x00;

  /** Precedes each element of an array, which could otherwise start with {@link #END}. */
  private static final int ELEMENT = 0x01;

  private static final int LOW_ESCAPE = 0x01;
  private static final int ZERO = 0x20;
  private static final int SMALL_NUMBERS = 0xC0;
  private static final int HIGH_ESCAPE = 0xFD;
  private static final int NULL = 0xFE;

  /** No value starts with this byte, so it sorts after every extension of a prefix. */
  private static final int AFTER_ALL = 0xFF;

  private byte[] bytes = new byte[32];
  private int length;

  // Made on demand: each transaction has an encoder, and most search only hash tables.
  private @Nullable EncodedKey key;
  private @Nullable EncodedKey scratch;

  /** Holds the entries that a search compares with {@link #key()}. */
  EncodedKey scratch() {
    if (scratch == null) {
      scratch = new EncodedKey();
    }
    return scratch;
  }

  private EncodedKey view(int end) {
    EncodedKey view = key == null ? new EncodedKey() : key;
    key = view;
    view.set(bytes, 0, end);
    return view;
  }

  /** Whether the encoding of a type sorts as SQL does. JSON is encoded for equality only. */
  public static boolean preservesOrder(DataType type) {
    DataType component = type.component();
    return component == null ? type.kind() != TypeKind.JSON : preservesOrder(component);
  }

  /** Whether values of two types have the same encoding. */
  public static boolean encodesAlike(DataType left, DataType right) {
    Layout layout = left.layout();
    return layout == right.layout()
        && (layout == Layout.LONG
            || layout == Layout.DOUBLE
            || (left.kind() == right.kind() && left.extension() == right.extension()));
  }

  /**
   * Replaces the content with the key of one row.
   *
   * @param types the types of the index's columns; {@code columns} may be a prefix of them
   * @return false when a column is NULL
   */
  public boolean encode(List<DataType> types, ColumnVector[] columns, int row) {
    length = 0;
    boolean complete = true;
    for (int i = 0; i < columns.length; i++) {
      complete &= !columns[i].isNull(row);
      append(types.get(i), columns[i], row);
    }
    return complete;
  }

  /** Removes the content. */
  public KeyEncoder clear() {
    length = 0;
    return this;
  }

  /** Appends one value, which may be NULL, as a value of an index column of the given type. */
  public KeyEncoder append(DataType type, ColumnVector column, int row) {
    if (column.isNull(row)) {
      return appendNull();
    }
    switch (column) {
      case LongColumn longs -> appendLong(longs.get(row));
      case DoubleColumn doubles -> putDouble(doubles.get(row));
      case BytesColumn strings ->
          putString(type, strings.bytes(), strings.start(row), strings.keyEnd(row));
      case VectorColumn vectors -> {
        for (int i = 0; i < vectors.dimension(); i++) {
          putDouble(vectors.values()[row * vectors.dimension() + i]);
        }
        put(END);
      }
      case ArrayColumn arrays -> {
        DataType component = Objects.requireNonNull(type.component());
        for (int i = arrays.offsets()[row]; i < arrays.offsets()[row + 1]; i++) {
          put(ELEMENT);
          append(component, arrays.elements(), i);
        }
        put(END);
      }
    }
    return this;
  }

  /** Appends NULL. */
  public KeyEncoder appendNull() {
    put(NULL);
    return this;
  }

  /** Appends a value of layout LONG: a byte for its sign and length, then its significant bytes. */
  public KeyEncoder appendLong(long value) {
    if (value >= 0 && value < SMALL_NUMBERS) {
      put(ZERO + (int) value);
      return this;
    }
    int count = Math.max(1, Long.BYTES - Long.numberOfLeadingZeros(value ^ (value >> 63)) / 8);
    put(value < 0 ? ZERO - count : ZERO + SMALL_NUMBERS + count);
    reserve(Long.BYTES);
    BIG_ENDIAN_LONG.set(bytes, length, value << (Long.SIZE - 8 * count));
    length += count;
    return this;
  }

  /** Whether the first eight bytes of a key hold its first value, of layout LONG and not NULL. */
  static boolean holdsLong(long head) {
    int first = (int) (head >>> (Long.SIZE - Byte.SIZE));
    return first > ZERO - Long.BYTES && first < ZERO + SMALL_NUMBERS + Long.BYTES;
  }

  /** The inverse of {@link #appendLong}, for a head that {@link #holdsLong}. */
  static long decodeLong(long head) {
    int tag = (int) (head >>> (Long.SIZE - Byte.SIZE)) - ZERO;
    long rest = head << Byte.SIZE;
    if (tag < 0) {
      return ~(~rest >>> (Long.SIZE + Byte.SIZE * tag));
    }
    return tag < SMALL_NUMBERS ? tag : rest >>> (Long.SIZE - Byte.SIZE * (tag - SMALL_NUMBERS));
  }

  /** Appends the start of a text without its terminator, as a prefix of the texts that begin so. */
  public KeyEncoder appendTextPrefix(byte[] utf8) {
    putEscaped(utf8, 0, utf8.length);
    return this;
  }

  private void putDouble(double value) {
    long bits = Double.doubleToLongBits(value + 0.0); // One zero and one NaN.
    appendLong(bits >= 0 ? bits : bits ^ Long.MAX_VALUE);
  }

  private void putString(DataType type, byte[] source, int from, int to) {
    switch (type.kind()) {
      case DECIMAL -> {
        appendLong((long) BIG_ENDIAN_LONG.get(source, from));
        appendLong((long) BIG_ENDIAN_LONG.get(source, from + Long.BYTES) ^ Long.MIN_VALUE);
      }
      case CHAR -> {
        int end = to;
        while (end > from && source[end - 1] == ' ') {
          end--;
        }
        putBytes(source, from, end);
      }
      case JSON -> {
        byte[] key = JsonKey.of(source, from, to);
        putBytes(key, 0, key.length);
      }
      default -> putBytes(source, from, to);
    }
  }

  private void putBytes(byte[] source, int from, int to) {
    putEscaped(source, from, to);
    put(END);
  }

  private void putEscaped(byte[] source, int from, int to) {
    reserve(2 * (to - from));
    byte[] out = bytes;
    int at = length;
    for (int i = from; i < to; i++) {
      int value = source[i] & 0xFF;
      if (value <= LOW_ESCAPE || value >= HIGH_ESCAPE) {
        out[at++] = (byte) (value <= LOW_ESCAPE ? LOW_ESCAPE : HIGH_ESCAPE);
      }
      out[at++] = (byte) value;
    }
    length = at;
  }

  private void put(int value) {
    reserve(1);
    bytes[length++] = (byte) value;
  }

  /** Leaves room for a long behind the content, so that the last bytes can be read as one. */
  private void reserve(int more) {
    if (length + more + Long.BYTES > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(length + more + Long.BYTES, 2 * bytes.length));
    }
  }

  /** A copy of the content: a bound at or before every key that starts with it. */
  public byte[] before() {
    return Arrays.copyOf(bytes, length);
  }

  /** A bound after every key that starts with the content. */
  public byte[] after() {
    return after(bytes, length);
  }

  static byte[] after(byte[] prefix, int length) {
    byte[] bound = Arrays.copyOf(prefix, length + 1);
    bound[length] = (byte) AFTER_ALL;
    return bound;
  }

  /** The content as a search key, valid until the content changes. */
  EncodedKey key() {
    return view(length);
  }

  /** {@link #after} as a search key, valid until the content changes. */
  EncodedKey keyAfter() {
    bytes[length] = (byte) AFTER_ALL;
    return view(length + 1);
  }

  /** The content, up to {@link #length}. */
  byte[] bytes() {
    return bytes;
  }

  int length() {
    return length;
  }

  /** A 64-bit hash of the content. It is not stored in files. */
  public long hash() {
    return key().hash();
  }

  /** Whether the end of a value of a type can be found in a key. */
  public static boolean isDelimited(DataType type) {
    return switch (type.layout()) {
      case LONG, DOUBLE -> true;
      case BYTES -> type.kind() != TypeKind.DECIMAL;
      case VECTOR, ARRAY -> false;
    };
  }

  /**
   * The offset after an encoded value that starts at an offset; -1 if it is incomplete or not
   * {@linkplain #isDelimited delimited}.
   */
  static int endOfValue(DataType type, byte[] key, int at) {
    int first = at < key.length ? key[at] & 0xFF : AFTER_ALL;
    if (first >= NULL) {
      return first == NULL ? at + 1 : -1;
    }
    if (type.layout() == Layout.LONG || type.layout() == Layout.DOUBLE) {
      int end = at + 1 + (first < ZERO ? ZERO - first : Math.max(0, first - ZERO - SMALL_NUMBERS));
      return end <= key.length ? end : -1;
    }
    if (!isDelimited(type)) {
      return -1;
    }
    int end = at;
    while (end < key.length && key[end] != END) {
      end += key[end] == LOW_ESCAPE || key[end] == (byte) HIGH_ESCAPE ? 2 : 1;
    }
    return end < key.length ? end + 1 : -1;
  }
}
