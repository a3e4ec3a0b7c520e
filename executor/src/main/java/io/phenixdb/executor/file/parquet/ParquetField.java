package io.phenixdb.executor.file.parquet;

import dev.hardwood.schema.SchemaNode;
import io.phenixdb.executor.file.SourceFile;
import io.phenixdb.executor.session.conversion.JavaValues;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A top-level field of a file, and the conversion of one of its values. Immutable.
 *
 * @param place its position among the file's fields
 * @param type of the column that it is read into
 */
record ParquetField(
    SourceFile file,
    int place,
    SchemaNode node,
    FieldShape shape,
    DataType type,
    JavaValues values) {

  /**
   * Converts a value to the layout of the column.
   *
   * @param stored the library's raw value
   * @param row its position in the file, from 0
   * @throws DatabaseException 22xxx with the row and the column, for a value that does not fit
   */
  @Nullable Object convert(@Nullable Object stored, long row) throws IOException {
    try {
      return values.toLayout(ParquetValues.of(shape, stored, type), type);
    } catch (DatabaseException cause) {
      String where = "row %s of %s, column %s: ".formatted(row + 1, file.name(), node.name());
      throw cause.state() == SqlState.CANNOT_COERCE
          ? new DatabaseException(
              SqlState.BAD_COPY_FILE_FORMAT,
              where
                  + "%s cannot be read as %s; convert it in a query of read_parquet"
                      .formatted(shape.type(), type),
              cause)
          : new DatabaseException(cause.state(), where + cause.getMessage(), cause);
    }
  }
}
