package io.phenixdb.executor.file.text;

import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.executor.value.codec.TextValues;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.DatabaseException;

/** Turns the fields of one column into values. Immutable. */
public final class FieldValues {
  private final TextColumn column;
  private final TextValues values;
  private final boolean escapedFormulas;
  private final boolean plain;
  private final boolean takesNumbers;

  /** A field of up to this many characters is a value as it stands; -1 where none is. */
  private final int longestText;

  /** Values of a column. */
  public FieldValues(TextColumn column, DatetimeInput datetimes, FileOptions options) {
    this.escapedFormulas = options.flag(FileOption.ESCAPE_FORMULAS, false);
    this.column = column;
    this.values = new TextValues(column.type(), datetimes);
    this.plain = column.style().isPlain(column.type());
    this.takesNumbers = plain && !column.found();
    DataType type = column.type();
    boolean limited = type.kind() == TypeKind.VARCHAR && plain && !column.found();
    this.longestText =
        type.withCollation(null).equals(DataType.VARCHAR)
            ? Integer.MAX_VALUE
            : limited ? type.precision() : -1;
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
    TextRecord record = reader.record();
    if (takesNumbers && values.holds(record.digits(field), record.scale(field))) {
      out.appendLong(record.digits(field));
    } else {
      appendText(reader, field, out);
    }
  }

  private void appendText(RecordReader reader, int field, ColumnBuilder out) {
    if (isNull(reader, field)) {
      out.appendNull();
      return;
    }
    TextRecord record = reader.record();
    if (escapedFormulas && Formulas.isEscaped(record.view(field))) {
      values.append(record.text(field).substring(1), out);
      return;
    }
    if (record.length(field) <= longestText) {
      record.appendTo(out, field);
      return;
    }
    CharSequence view = record.view(field);
    if (plain
        && (!column.found() || FoundTypes.isSafe(view, column.type()))
        && values.appendPlain(view, out)) {
      return;
    }
    String written = record.text(field);
    if (column.found() && TypeGuess.isMissing(written)) {
      out.appendNull();
      return;
    }
    String value = plain ? written : column.style().plain(written, column.type());
    if (column.found()) {
      FoundTypes.requireUnchanged(value, column.type());
    }
    values.append(value, out);
  }

  private boolean isNull(RecordReader reader, int field) {
    return switch (column.nulls()) {
      case UNQUOTED -> reader.isNull(field);
      case ALWAYS -> reader.isNull(field) || reader.isNullText(field);
      case NEVER -> false;
    };
  }
}
