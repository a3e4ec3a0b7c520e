package io.phenixdb.storage.column.json;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullBits;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.json.Shredder.Shredded;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Where the values of one path are in a block of documents. Confined to one thread. */
final class PathValues {
  private static final long NO_NUMBER = Long.MIN_VALUE;

  private int[] rows = new int[0];
  private int[] starts = new int[0];
  private int[] ends = new int[0];
  private int count;

  /** Adds the value of a row behind those added so far. */
  void add(int row, int start, int end) {
    if (count == rows.length) {
      rows = Arrays.copyOf(rows, 8 + 2 * count);
      starts = Arrays.copyOf(starts, rows.length);
      ends = Arrays.copyOf(ends, rows.length);
    }
    rows[count] = row;
    starts[count] = start;
    ends[count++] = end;
  }

  int count() {
    return count;
  }

  /** The values as numbers if they all are, or as texts; null if a text cannot be restored. */
  @Nullable Shredded shredded(List<String> path, BytesColumn documents) {
    int size = documents.size();
    long[] forms = new long[size];
    long[] missing = NullBits.all(size);
    long[] nulls = NullBits.all(size);
    byte[] json = documents.bytes();
    for (int row = 0; (row = NullBits.next(documents.nulls(), row, size)) < size; row++) {
      forms[row] = PathColumn.NO_DOCUMENT;
      clear(missing, row);
    }
    for (int i = 0; i < count; i++) {
      clear(missing, rows[i]);
      if (json[starts[i]] == 'n') {
        forms[rows[i]] = PathColumn.JSON_NULL;
      } else {
        clear(nulls, rows[i]);
      }
    }
    ColumnVector values = numbers(json, forms, orNull(nulls, size));
    values = values == null ? texts(json, forms, orNull(nulls, size)) : values;
    return values == null
        ? null
        : new Shredded(
            path, values, new LongColumn(DataType.BIGINT, forms, orNull(missing, size), size));
  }

  private static void clear(long[] bits, int row) {
    bits[row >> 6] &= ~(1L << row);
  }

  private static long @Nullable [] orNull(long[] bits, int size) {
    return NullBits.next(bits, 0, size) < size ? bits : null;
  }

  /** The values with the largest scale among them, if there are any and all fit 18 digits. */
  private @Nullable LongColumn numbers(byte[] json, long[] forms, long @Nullable [] nulls) {
    long[] values = new long[forms.length];
    int scale = -1;
    for (int i = 0; i < count; i++) {
      int row = rows[i];
      if (!NullBits.isNull(nulls, row)) {
        values[row] = digits(json, starts[i], ends[i]);
        if (values[row] == NO_NUMBER) {
          return null;
        }
        forms[row] = decimals(json, starts[i], ends[i]);
        scale = Math.max(scale, (int) forms[row]);
      }
    }
    if (scale < 0) {
      return null;
    }
    for (int row = 0; row < values.length; row++) {
      int shift = NullBits.isNull(nulls, row) ? 0 : scale - (int) forms[row];
      if (Math.abs(values[row]) >= NumberRange.power(NumberRange.MAX_DIGITS - shift)) {
        return null;
      }
      values[row] *= NumberRange.power(shift);
    }
    return new LongColumn(DataType.BIGINT, values, nulls, values.length);
  }

  /** A valid number without its point, unless it has an exponent, is too long or is minus zero. */
  private static long digits(byte[] json, int start, int end) {
    boolean negative = json[start] == '-';
    long value = 0;
    int digits = 0;
    for (int at = negative ? start + 1 : start; at < end; at++) {
      if (json[at] != '.') {
        if (json[at] < '0' || json[at] > '9' || ++digits > NumberRange.MAX_DIGITS) {
          return NO_NUMBER;
        }
        value = 10 * value + json[at] - '0';
      }
    }
    return !negative ? value : value == 0 ? NO_NUMBER : -value;
  }

  private static int decimals(byte[] json, int start, int end) {
    for (int at = start; at < end; at++) {
      if (json[at] == '.') {
        return end - at - 1;
      }
    }
    return 0;
  }

  private @Nullable BytesColumn texts(byte[] json, long[] forms, long @Nullable [] nulls) {
    ByteWriter out = new ByteWriter(8 * count);
    int[] offsets = new int[forms.length + 1];
    for (int row = 0, i = 0; row < forms.length; row++) {
      if (i < count && rows[i] == row) {
        if (json[starts[i]] == '"') {
          forms[row] = PathColumn.STRING;
          if (!Escapes.unquote(json, starts[i], ends[i], out)) {
            return null;
          }
        } else if (!NullBits.isNull(nulls, row)) {
          forms[row] = PathColumn.LITERAL;
          out.putBytes(json, starts[i], ends[i] - starts[i]);
        }
        i++;
      }
      offsets[row + 1] = out.size();
    }
    return new BytesColumn(DataType.VARCHAR, out.toByteArray(), offsets, nulls, forms.length);
  }
}
