package io.phenixdb.executor.file.parquet;

import dev.hardwood.reader.ParquetFileReader;
import dev.hardwood.reader.RowReader;
import dev.hardwood.schema.ColumnProjection;
import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.FileRows;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rows of one file, some fields of each. Confined to one thread. */
final class ParquetRows implements FileRows {
  private final SourceFile file;
  private final JavaValues values;
  private final ParquetFileReader reader;
  private final RowReader rows;
  private final Map<Integer, Field> fields = new HashMap<>();
  private final long total;
  private long read;

  /** A field of the file, with its index among those that the library reads. */
  private record Field(String name, FieldShape shape, int index) {}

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
    this.total = PageChain.rows(reader.getFileMetaData());
    try {
      this.rows = open(places, wanted);
    } catch (IOException | RuntimeException e) {
      closeReader();
      throw ParquetFormat.damaged(file, e);
    }
  }

  private RowReader open(List<Integer> places, int[] wanted) throws IOException {
    List<SchemaNode> known = reader.getFileSchema().getRootNode().children();
    List<String> names = known.stream().map(SchemaNode::name).toList();
    List<Integer> present =
        Arrays.stream(wanted).boxed().filter(column -> places.get(column) >= 0).distinct().toList();
    // The library selects by name, and takes a name with a dot for the path to a nested field.
    boolean all =
        present.isEmpty()
            || Set.copyOf(names).size() < names.size()
            || names.stream().anyMatch(name -> name.isEmpty() || name.contains("."));
    String[] selected = new String[present.size()];
    for (int i = 0; i < selected.length; i++) {
      int place = places.get(present.get(i));
      selected[i] = names.get(place);
      fields.put(
          present.get(i), new Field(selected[i], FieldShape.of(known.get(place)), all ? place : i));
    }
    return all
        ? reader.rowReader()
        : reader.buildRowReader().projection(ColumnProjection.columns(selected)).build();
  }

  @Override
  public boolean next() {
    try {
      if (read < total && rows.hasNext()) {
        rows.next();
        read++;
        return true;
      }
    } catch (IOException | RuntimeException e) {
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
  public void append(int position, ColumnBuilder column) {
    Field field = fields.get(position);
    if (field == null) {
      BoxedValues.append(column, null);
      return;
    }
    try {
      Object value =
          ParquetValues.of(field.shape(), rows.getRawValue(field.index()), column.type());
      BoxedValues.append(column, values.toLayout(value, column.type()));
    } catch (DatabaseException e) {
      throw unfit(field, column.type(), e);
    } catch (IOException | RuntimeException e) {
      throw ParquetFormat.damaged(file, e);
    }
  }

  /** A failed conversion is a fault of the file's data, so the error names its place and type. */
  private DatabaseException unfit(Field field, DataType wanted, DatabaseException cause) {
    String place = "row %s of %s, column %s: ".formatted(read, file.name(), field.name());
    return cause.state() == SqlState.CANNOT_COERCE
        ? new DatabaseException(
            SqlState.BAD_COPY_FILE_FORMAT,
            place
                + "%s cannot be read as %s; convert it in a query of read_parquet"
                    .formatted(field.shape().type(), wanted),
            cause)
        : new DatabaseException(cause.state(), place + cause.getMessage(), cause);
  }

  @Override
  public void close() {
    try {
      rows.close(); // tells again of damage that was found
    } catch (IOException | RuntimeException e) {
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
