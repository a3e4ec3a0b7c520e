package io.phenixdb.executor.value.codec;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;

/**
 * Values of one type from many texts: the same as {@link CastText#parse}, without an object for
 * each value where the text is written plainly. Immutable.
 */
public final class TextValues {
  private final DataType type;
  private final DatetimeInput datetimes;
  private final boolean plainNumbers;
  private final int scale;
  private final long limit;

  /** Values of a type. */
  public TextValues(DataType type, DatetimeInput datetimes) {
    this.type = type;
    this.datetimes = datetimes;
    this.plainNumbers =
        switch (type.kind()) {
          case TINYINT, SMALLINT, INTEGER, BIGINT -> true;
          case DECIMAL -> type.layout() == Layout.LONG && type.precision() > 0;
          default -> false;
        };
    this.scale = type.kind() == TypeKind.DECIMAL ? type.scale() : 0;
    this.limit =
        switch (type.kind()) {
          case TINYINT -> 1L << 7;
          case SMALLINT -> 1L << 15;
          case INTEGER -> 1L << 31;
          case DECIMAL -> plainNumbers ? Decimals.power(type.precision()) : 0;
          default -> Long.MAX_VALUE;
        };
  }

  /** Whether the digits of a number, as an integer, are its value in the layout of the type. */
  public boolean holds(long digits, int digitsAfterPoint) {
    return digitsAfterPoint == scale && plainNumbers && Math.abs(digits) < limit;
  }

  /** Appends the value of a text to a column of the type; errors are those of a cast. */
  public void append(String text, ColumnBuilder column) {
    BoxedValues.append(column, CastText.parse(text, type, datetimes));
  }

  /**
   * The same for a text that is written plainly, as programs write numbers and dates.
   *
   * @return false, with nothing done, for any other text
   */
  public boolean appendPlain(CharSequence text, ColumnBuilder column) {
    long value = PlainText.OTHER;
    if (plainNumbers) {
      value = PlainText.decimal(text, scale);
    } else if (type.kind() == TypeKind.DATE) {
      value = PlainText.day(text);
    } else if (type.equals(DataType.TIMESTAMP)) {
      value = PlainText.timestamp(text, null);
    } else if (type.equals(DataType.TIMESTAMP_TZ)) {
      value = PlainText.timestamp(text, datetimes.zone());
    }
    if (value == PlainText.OTHER || Math.abs(value) >= limit) {
      return false;
    }
    column.appendLong(value);
    return true;
  }
}
