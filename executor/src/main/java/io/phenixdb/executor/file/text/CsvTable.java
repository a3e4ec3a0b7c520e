package io.phenixdb.executor.file.text;

import io.phenixdb.executor.file.FileCursor;
import io.phenixdb.executor.file.ReadableFile;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.value.codec.DatetimeInput;
import io.phenixdb.planner.catalog.file.FileColumn;
import io.phenixdb.planner.catalog.file.FileOption;
import io.phenixdb.planner.catalog.file.FileOptions;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * CSV files as one table.
 *
 * @param names for each file, the column of each field
 * @param textColumns what is known of each column but its field
 */
record CsvTable(
    List<CsvPart> parts,
    List<List<String>> names,
    List<TextColumn> textColumns,
    FileOptions options,
    double rows)
    implements ReadableFile {

  @Override
  public String description() {
    return SourceFile.describe("csv", parts.stream().map(CsvPart::file).toList());
  }

  @Override
  public List<FileColumn> columns() {
    return textColumns.stream()
        .map(column -> new FileColumn(column.name(), column.type()))
        .toList();
  }

  @Override
  public FileCursor read(int[] fields, ZoneId zone) {
    for (int field : fields) {
      requireClear(textColumns.get(field));
    }
    return new Cursor(fields, zone);
  }

  /** Dates whose day might be their month can be counted but not read. */
  private static void requireClear(TextColumn column) {
    String unclear = column.unclear();
    if (unclear != null) {
      throw new DatabaseException(
          SqlState.INVALID_DATETIME_FORMAT,
          "column "
              + column.name()
              + " has dates like "
              + unclear
              + ", and no row tells the day from the month: set dateformat '%d/%m/%Y' for the day"
              + " first, '%m/%d/%Y' for the month first, or types {'"
              + column.name()
              + "': 'VARCHAR'} for text");
    }
  }

  private List<FieldValues> values(int part, int[] fields, ZoneId zone) {
    List<FieldValues> values = new ArrayList<>();
    for (int field : fields) {
      TextColumn column = textColumns.get(field);
      int place = names.get(part).indexOf(column.name());
      values.add(new FieldValues(column.at(place), DatetimeInput.in(zone), options));
    }
    return values;
  }

  /** The rows of one file after another. */
  private final class Cursor implements FileCursor {
    private final int[] fields;
    private final ZoneId zone;
    private int part;
    private @Nullable CsvReader reader;
    private @Nullable RecordBatches batches;

    Cursor(int[] fields, ZoneId zone) {
      this.fields = fields;
      this.zone = zone;
    }

    @Override
    public SourceFile file() {
      return parts.get(part).file();
    }

    @Override
    public long line(int row) {
      return Objects.requireNonNull(batches).line(row);
    }

    @Override
    public @Nullable Batch next() {
      while (part < parts.size()) {
        RecordBatches open = batches == null ? open() : batches;
        Batch batch = open.next();
        if (batch != null) {
          return batch;
        }
        close();
        part++;
      }
      return null;
    }

    private RecordBatches open() {
      CsvPart file = parts.get(part);
      CsvReader opened = file.open(options);
      reader = opened;
      String onError = options.text(FileOption.ON_ERROR);
      RecordBatches opening =
          new RecordBatches(
              opened,
              new RecordRules(
                  file.file().name(),
                  names.get(part).size(),
                  options.flag(FileOption.NULL_PADDING, false),
                  RecordRules.EmptyRecords.of(options, RecordRules.EmptyRecords.REFUSED_AT_END)),
              values(part, fields, zone),
              OnError.skips(onError) ? new SkippedRecords() : null);
      batches = opening;
      return opening;
    }

    @Override
    public void close() {
      if (reader != null) {
        reader.close();
      }
      reader = null;
      batches = null;
    }
  }
}
