package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.batch.NullColumns;
import io.phenixdb.storage.column.type.DataType;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the {@link SeriesTable} of a segment that is being written. The values of one column
 * name the series. Every text column is a label for as long as all rows of a series agree on its
 * value; from the first block where they do not, it is stored as usual. Confined to one thread.
 */
final class SeriesWriter {
  /** Reading one value decodes a whole label, so its size is limited. */
  private static final int MAX_LABEL_BYTES = 1 << 20;

  private final int seriesColumn;
  private final Map<ByteBuffer, Integer> numbers = new HashMap<>();
  private final List<byte[]> names = new ArrayList<>();

  /** By column, the value of each series; an element is null for NULL. */
  private final List<List<byte @Nullable []>> labels = new ArrayList<>();

  private final long[] labelBytes;
  private final BitSet open = new BitSet();
  private int[] firstRows = {};

  /** A writer for the columns of a table, of which {@link SeriesColumn#canLabel} accepts one. */
  SeriesWriter(DataType[] types, int seriesColumn) {
    this.seriesColumn = seriesColumn;
    this.labelBytes = new long[types.length];
    for (int column = 0; column < types.length; column++) {
      labels.add(new ArrayList<>());
      open.set(column, SeriesColumn.canLabel(types[column]));
    }
  }

  /** Adds a block, and returns its series numbers. They are NULL if it has no labels. */
  ColumnVector add(ColumnVector[] values, int rows) {
    long[] series = open.get(seriesColumn) ? number((BytesColumn) values[seriesColumn]) : null;
    if (series == null) {
      open.clear();
      return NullColumns.of(DataType.BIGINT, rows);
    }
    firstRows = firstRows(series);
    for (int column : open.stream().toArray()) {
      open.set(column, extend(column, (BytesColumn) values[column], series));
    }
    return new LongColumn(DataType.BIGINT, series, null, rows);
  }

  /** Whether the table has the values that a column had in the last block. */
  boolean hasLastBlock(int column) {
    return open.get(column);
  }

  /** The first row of each series in the last block. */
  int[] firstRows() {
    return firstRows;
  }

  private int[] firstRows(long[] series) {
    boolean[] seen = new boolean[names.size()];
    int[] rows = new int[series.length];
    int count = 0;
    for (int row = 0; row < series.length; row++) {
      if (!seen[(int) series[row]]) {
        seen[(int) series[row]] = true;
        rows[count++] = row;
      }
    }
    return Arrays.copyOf(rows, count);
  }

  /** Numbers series in the order of their first rows; null if there are too many. */
  private long @Nullable [] number(BytesColumn values) {
    long[] series = new long[values.size()];
    int number = -1;
    for (int row = 0; row < series.length; row++) {
      // Series mostly report in the same order each time.
      if (++number >= names.size() || !isEqual(values, row, names.get(number))) {
        byte[] name = values.get(row);
        number = numbers.computeIfAbsent(ByteBuffer.wrap(name), _ -> names.size());
        if (number == names.size()) {
          names.add(name);
        }
      }
      series[row] = number;
    }
    return names.size() > SeriesTable.MAX_SERIES ? null : series;
  }

  /** Adds the values of new series to a label, if all rows of the block then agree with it. */
  private boolean extend(int column, BytesColumn values, long[] series) {
    List<byte @Nullable []> label = labels.get(column);
    int before = label.size();
    boolean agrees = true;
    for (int row = 0; agrees && row < series.length; row++) {
      if (series[row] == label.size()) {
        label.add(values.isNull(row) ? null : values.get(row));
        labelBytes[column] += values.length(row);
        agrees =
            labelBytes[column] <= MAX_LABEL_BYTES && values.length(row) <= ZoneMap.MAX_BOUND_BYTES;
      } else {
        byte[] known = label.get((int) series[row]);
        agrees = values.isNull(row) ? known == null : known != null && isEqual(values, row, known);
      }
    }
    if (!agrees) {
      label.subList(before, label.size()).clear();
    }
    return agrees;
  }

  private static boolean isEqual(BytesColumn values, int row, byte[] other) {
    BytesColumn dictionary = values.dictionary();
    BytesColumn flat = dictionary == null ? values : dictionary;
    int at = dictionary == null ? row : values.codes()[row];
    return Arrays.equals(flat.bytes(), flat.start(at), flat.start(at + 1), other, 0, other.length);
  }

  /** The values of a column by series. It has none if no block refers to them. */
  ColumnVector label(int column, DataType type) {
    ColumnBuilder values = new ColumnBuilder(type, labels.get(column).size());
    for (byte[] value : labels.get(column)) {
      if (value == null) {
        values.appendNull();
      } else {
        values.appendBytes(value, 0, value.length);
      }
    }
    return values.build();
  }
}
