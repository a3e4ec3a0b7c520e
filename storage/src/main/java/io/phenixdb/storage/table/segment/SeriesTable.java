package io.phenixdb.storage.table.segment;

import io.phenixdb.storage.column.codec.ByteReader;
import io.phenixdb.storage.column.codec.ByteWriter;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.table.segment.SegmentFooter.BlockPart;
import io.phenixdb.storage.table.segment.SegmentFooter.SegmentColumn;
import io.phenixdb.storage.tier.ObjectStore.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The directory of the texts that a segment stores once for each time series, such as the name and
 * the tags of a device. A block has the series number of each row in their place. Immutable.
 *
 * @param numbersPosition the position of the column of series numbers, or -1 if there is none
 */
record SeriesTable(int numbersPosition, List<Label> labels) {
  static final SeriesTable NONE = new SeriesTable(-1, List.of());

  /** The column id of the series numbers. */
  static final int NUMBERS_ID = Integer.MIN_VALUE;

  /** The only byte of a block part whose values are in this table. */
  static final byte REFERENCE = 2;

  static final int MAX_SERIES = 1 << 15;

  SeriesTable {
    labels = List.copyOf(labels);
  }

  /** A column's values for the first series, encoded like a block part of that many rows. */
  record Label(int position, int series, Span span, int crc32c) {}

  /** The label that has the values of a block part, or null if the part has them itself. */
  @Nullable Label of(int position, BlockPart part) {
    for (int i = 0; part.lengthBytes() == 1 && i < labels.size(); i++) {
      if (labels.get(i).position == position) {
        return labels.get(i);
      }
    }
    return null;
  }

  /** Writes its part of a footer; nothing for {@link #NONE}. */
  void write(ByteWriter out) {
    if (numbersPosition < 0) {
      return;
    }
    out.putVarLong(labels.size());
    for (Label label : labels) {
      out.putVarLong(label.position);
      out.putVarLong(label.series);
      out.putLong(label.span.offsetBytes());
      out.putInt(label.span.lengthBytes());
      out.putInt(label.crc32c);
    }
  }

  /** Reads and validates its part of a footer, which only segments with series numbers have. */
  static SeriesTable read(ByteReader in, List<SegmentColumn> columns, long fileBytes) {
    int numbers = columns.size() - 1;
    while (numbers >= 0 && columns.get(numbers).id() != NUMBERS_ID) {
      numbers--;
    }
    if (numbers < 0) {
      return NONE;
    }
    List<Label> labels = new ArrayList<>();
    for (int left = in.getCount(18); left > 0; left--) {
      long position = in.getVarLong();
      long series = in.getVarLong();
      long offset = in.getLong();
      int length = in.getInt();
      if (position < 0
          || position >= numbers
          || columns.get((int) position).type().layout() != Layout.BYTES
          || columns.get(numbers).type().layout() != Layout.LONG
          || series < 1
          || series > MAX_SERIES
          || offset < SegmentFooter.HEADER_BYTES
          || length < 1
          || offset > fileBytes - length) {
        throw in.corrupt("a label of " + series + " series in column " + position);
      }
      labels.add(new Label((int) position, (int) series, new Span(offset, length), in.getInt()));
    }
    return new SeriesTable(numbers, labels);
  }
}
