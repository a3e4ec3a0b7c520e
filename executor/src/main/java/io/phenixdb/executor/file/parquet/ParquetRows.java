package io.phenixdb.executor.file.parquet;

import dev.hardwood.metadata.LogicalType;
import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.ColumnProjection;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.FileRows;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.DateTimes;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The rows of one file, some fields of each. Confined to one thread. */
final class ParquetRows implements FileRows {
  private final SourceFile file;
  private final JavaValues values;
  private final ParquetFileReader reader;
  private final RowReader rows;
  private final List<@Nullable SchemaNode> fields = new ArrayList<>();
  private final long total;
  private long read;

  /**
   * Opens a file.
   *
   * @param places for each column of the table, that of its field in the file; -1 for none
   * @param wanted columns that are read
   * @throws DatabaseException 58P01 when there is no such file, 22P04 when it is damaged
   */
  ParquetRows(SourceFile file, List<Integer> places, int[] wanted, ZoneId zone) {
    this.file = file;
    this.values = new JavaValues(zone);
    try {
      this.reader = ParquetFormat.open(file);
    } catch (IOException | RuntimeException e) {
      throw ParquetFormat.damaged(file, e);
    }
    List<SchemaNode> known = reader.getFileSchema().getRootNode().children();
    for (int place : places) {
      fields.add(place < 0 ? null : known.get(place));
    }
    String[] names =
        Arrays.stream(wanted)
            .mapToObj(fields::get)
            .filter(Objects::nonNull)
            .map(SchemaNode::name)
            .distinct()
            .toArray(String[]::new);
    this.total = reader.getFileMetaData().numRows();
    this.rows = open(names);
  }

  private RowReader open(String[] names) {
    try {
      // The library takes a name with a dot for the path to a nested field.
      return names.length == 0 || String.join("", names).contains(".")
          ? reader.rowReader()
          : reader.buildRowReader().projection(ColumnProjection.columns(names)).build();
    } catch (RuntimeException e) {
      closeReader();
      throw ParquetFormat.damaged(file, e);
    }
  }

  @Override
  public boolean next() {
    try {
      if (read < total && rows.hasNext()) {
        rows.next();
        read++;
        return true;
      }
    } catch (RuntimeException e) {
      throw ParquetFormat.damaged(file, e);
    }
    // The library ends the rows early, without an error, when its thread is interrupted.
    if (Thread.currentThread().isInterrupted()) {
      throw SourceFile.interrupted();
    }
    if (read < total) {
      throw new DatabaseException(
          SqlState.BAD_COPY_FILE_FORMAT,
          "the Parquet file is damaged: it holds " + read + " of its " + total + " rows");
    }
    return false;
  }

  @Override
  public void append(int field, ColumnBuilder column) {
    Object value = value(field, column.type());
    try {
      BoxedValues.append(column, values.toLayout(value, column.type()));
    } catch (DatabaseException e) {
      throw unfit(Objects.requireNonNull(fields.get(field)), column.type(), e);
    }
  }

  /** A failed conversion is a fault of the file's data, so the error names its place and type. */
  private DatabaseException unfit(SchemaNode field, DataType wanted, DatabaseException cause) {
    String place = "row %s of %s, column %s: ".formatted(read, file.name(), field.name());
    return cause.state() == SqlState.CANNOT_COERCE
        ? new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT,
            place
                + "%s cannot be read as %s; convert it in a query of read_parquet"
                    .formatted(ParquetTypes.of(field), wanted),
            cause)
        : new DatabaseException(cause.state(), place + cause.getMessage(), cause);
  }

  private @Nullable Object value(int field, DataType type) {
    SchemaNode node = fields.get(field);
    try {
      if (node == null || rows.isNull(node.name())) {
        return null;
      }
      return isEndOfDay(node)
          ? "24:00:00"
          : ParquetValues.of(node, rows.getValue(node.name()), type);
    } catch (RuntimeException e) {
      throw ParquetFormat.damaged(file, e);
    }
  }

  /** The library reads times as LocalTime, which ends before 24:00. */
  private boolean isEndOfDay(SchemaNode node) {
    return node instanceof SchemaNode.PrimitiveNode column
        && column.logicalType() instanceof LogicalType.TimeType time
        && time.unit() == LogicalType.TimeUnit.MICROS
        && rows.getLong(node.name()) == DateTimes.MICROS_PER_DAY;
  }

  @Override
  public void close() {
    try {
      rows.close(); // tells again of damage that was found
    } catch (RuntimeException e) {
      throw ParquetFormat.damaged(file, e);
    } finally {
      closeReader();
    }
  }

  private void closeReader() {
    try {
      reader.close();
    } catch (IOException e) {
      throw SourceFile.failed("closing", file.path(), e);
    }
  }
}
