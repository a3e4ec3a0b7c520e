package io.phenixdb.executor.file.text;

import io.phenixdb.executor.value.TextValues;
import io.phenixdb.storage.batch.ColumnBuilder;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.TypeKind;
import java.math.BigDecimal;
import java.time.ZoneId;

/** Turns the fields of one column into values. Immutable. */
public final class FieldValues {
  private final TextColumn column;
  private final TextValues values;
  private final boolean plain;

  /** A field of up to so many characters is a value as it stands; -1 where none is. */
  private final int longestText;

  /**
   * Values of a column.
   *
   * @param zone of moments whose text names none
   */
  public FieldValues(TextColumn column, ZoneId zone) {
    this.column = column;
    this.values = new TextValues(column.type(), zone);
    this.plain = column.style().isPlain(column.type());
    DataType type = column.type();
    boolean limited = type.kind() == TypeKind.VARCHAR && plain && !column.found();
    this.longestText =
        type.equals(DataType.VARCHAR) ? Integer.MAX_VALUE : limited ? type.precision() : -1;
  }

  /** The column. */
  public TextColumn column() {
    return column;
  }

  /**
   * Appends the value of a field.
   *
   * @throws DatabaseException that of a cast, with what may help
   */
  void append(RecordReader reader, int field, ColumnBuilder out) {
    if (isNull(reader, field)) {
      out.appendNull();
      return;
    }
    TextRecord record = reader.record();
    if (record.length(field) <= longestText) {
      record.appendTo(out, field);
      return;
    }
    if (plain && values.appendPlain(record.view(field), out)) {
      return;
    }
    String written = record.text(field);
    if (column.found() && (written.isBlank() || TypeGuess.MISSING.contains(written))) {
      out.appendNull();
      return;
    }
    String value = plain ? written : column.style().plain(written, column.type());
    requireExact(value);
    values.append(value, out);
  }

  private boolean isNull(RecordReader reader, int field) {
    return switch (column.nulls()) {
      case UNQUOTED -> reader.isNull(field);
      case ALWAYS -> reader.isNull(field) || reader.isNullText(field);
      case NEVER -> false;
    };
  }

  /** A type that was found from some rows must not round the others. */
  private void requireExact(String value) {
    DataType type = column.type();
    int point = type.kind() == TypeKind.DECIMAL && column.found() ? value.indexOf('.') : -1;
    if (point < 0 || value.length() - 1 - point <= type.scale()) {
      return;
    }
    try {
      if (new BigDecimal(value.strip()).stripTrailingZeros().scale() > type.scale()) {
        throw new DatabaseException(
            SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
            "'" + value + "' has more digits behind the point than " + type);
      }
    } catch (NumberFormatException e) {
      return; // the cast words it
    }
  }
}
