package io.phenixdb.executor.file.text;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Batches of the records of one reader, made in the caller's thread. */
public final class RecordBatches implements RecordBatchSource {
  private static final long MAX_BATCH_CHARACTERS = 4 << 20;

  private final RecordReader reader;
  private final RecordRules rules;
  private final FieldValues[] fields;
  private final @Nullable SkippedRecords skipped;
  private final ColumnBuilder[] columns;
  private final long[] lines = new long[Batch.TARGET_ROWS];
  private final BitSet bad = new BitSet(Batch.TARGET_ROWS);
  private int rows;
  private long characters;
  private boolean more = true;

  /** The line of the last record if that was empty and may not end the text, or else 0. */
  private long emptyLine;

  /**
   * Batches of some columns.
   *
   * @param skipped takes records that do not fit; null when such a record is an error
   */
  public RecordBatches(
      RecordReader reader,
      RecordRules rules,
      List<FieldValues> fields,
      @Nullable SkippedRecords skipped) {
    this.reader = reader;
    this.rules = rules;
    this.fields = fields.toArray(FieldValues[]::new);
    this.skipped = skipped;
    this.columns = new ColumnBuilder[fields.size()];
  }

  @Override
  public long line(int row) {
    return lines[row];
  }

  @Override
  public @Nullable Batch next() {
    while (more) {
      rows = 0;
      characters = 0;
      bad.clear();
      Arrays.setAll(columns, i -> builder(fields[i].column().type()));

      while (more && rows < Batch.TARGET_ROWS && characters < MAX_BATCH_CHARACTERS) {
        more = readRecord();
      }
      if (!more && emptyLine > 0) {
        throw new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT,
            "line "
                + emptyLine
                + " of "
                + rules.name()
                + " has only delimiters; set skip_empty_rows true to leave such lines out, or false to read rows of NULLs");
      }
      if (rows == 0) {
        return null;
      }
      Batch batch =
          Batch.of(
              rows, Arrays.stream(columns).map(ColumnBuilder::build).toArray(ColumnVector[]::new));
      if (bad.isEmpty()) {
        return batch;
      }
      if (bad.cardinality() < rows) {
        return withoutBad(batch);
      }
    }
    return null;
  }

  /** Notes that other readers have read the records after the last one of this. */
  void continued() {
    emptyLine = 0;
  }

  /** Room for a batch of vectors would be far more than a short text needs. */
  private static ColumnBuilder builder(DataType type) {
    return new ColumnBuilder(type, type.layout() == Layout.VECTOR ? 1 : Batch.TARGET_ROWS);
  }

  /** Reads a record, which may become a row; false at the end of the text. */
  private boolean readRecord() {
    try {
      if (!reader.next()) {
        return false;
      }
      requireWidth();
    } catch (DatabaseException e) {
      if (skipped == null || !reader.isComplete()) {
        throw e;
      }
      skipped.add(e);
      return true;
    }
    TextRecord record = reader.record();
    boolean empty = rules.emptyRecords() != RecordRules.EmptyRecords.KEPT && record.isEmpty();
    if (empty && rules.emptyRecords() == RecordRules.EmptyRecords.SKIPPED) {
      return true;
    }
    emptyLine = empty && rules.width() > 1 ? record.line() : 0;
    lines[rows] = record.line();
    try {
      append(record);
    } catch (DatabaseException e) {
      if (skipped == null) {
        throw e;
      }
      skipped.add(e);
      bad.set(rows);
      fill(rows + 1);
    }
    rows++;
    return true;
  }

  private Batch withoutBad(Batch batch) {
    int[] positions = new int[rows - bad.cardinality()];
    int next = 0;
    for (int row = bad.nextClearBit(0); row < rows; row = bad.nextClearBit(row + 1)) {
      lines[next] = lines[row];
      positions[next++] = row;
    }
    return batch.select(positions, next);
  }

  private void requireWidth() {
    TextRecord record = reader.record();
    int width = rules.width();
    record.dropEmptyBeyond(width);
    int size = record.size();
    if (size == width || (rules.padded() && size < width)) {
      return;
    }
    String help = size < width ? otherDelimiter(record) : "";
    throw record.bad(
        "has "
            + size
            + (size == 1 ? " field" : " fields")
            + " where "
            + width
            + (width == 1 ? " is" : " are")
            + " expected"
            + help);
  }

  /** What may help when a record is one field with the delimiters of another file. */
  private static String otherDelimiter(TextRecord record) {
    String only = record.size() == 1 ? record.text(0) : "";
    for (char delimiter : new char[] {';', '\t', '|', ','}) {
      if (only.indexOf(delimiter) >= 0) {
        String shown = delimiter == '\t' ? "E'\\t'" : "'" + delimiter + "'";
        return " (if its fields are parted by " + shown + ", set delimiter " + shown + ")";
      }
    }
    return "";
  }

  private void append(TextRecord record) {
    for (int i = 0; i < fields.length; i++) {
      int field = fields[i].column().field();
      if (field == TextColumn.NO_FIELD || field >= record.size()) {
        columns[i].appendNull();
        continue;
      }
      characters += record.length(field);
      try {
        fields[i].append(reader, field, columns[i]);
      } catch (DatabaseException e) {
        throw located(e, record, fields[i].column());
      }
    }
  }

  /** Appends NULL to the columns that a bad record has not reached. */
  private void fill(int rows) {
    for (ColumnBuilder column : columns) {
      while (column.size() < rows) {
        column.appendNull();
      }
    }
  }

  private DatabaseException located(DatabaseException e, TextRecord record, TextColumn column) {
    if (e.state() == SqlState.QUERY_CANCELED) {
      return e;
    }
    return new DatabaseException(
        e.state(),
        "line "
            + record.line()
            + " of "
            + rules.name()
            + ", column "
            + column.name()
            + ": "
            + e.getMessage()
            + FieldHint.of(record.text(column.field()), column.type(), record.line())
            + (column.found()
                ? "; the type was found from the first rows: set sample_size -1 to look at all, or"
                    + " types {'"
                    + column.name()
                    + "': 'VARCHAR'}"
                : ""),
        e);
  }
}
