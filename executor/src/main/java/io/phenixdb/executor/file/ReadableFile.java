package io.phenixdb.executor.file;

import io.phenixdb.planner.catalog.file.FileTable;
import io.phenixdb.storage.engine.read.ColumnRange;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file whose rows can be read, any number of times. Immutable and thread-safe. */
public interface ReadableFile extends FileTable {

  /**
   * Reads the rows, batch by batch; a file is open as long as its cursor.
   *
   * @param fields positions of the columns that are wanted, in the order of the result; none for
   *     batches without columns
   * @param zone of moments whose text names none
   * @throws io.phenixdb.storage.error.DatabaseException 22xxx with file, line and column for what
   *     does not fit; the cursor raises it too
   */
  FileCursor read(int[] fields, ZoneId zone);

  /**
   * Reads the rows, but may leave out those that lie outside a range.
   *
   * @param ranges whose columns are positions among all columns
   */
  default FileCursor read(int[] fields, List<ColumnRange> ranges, ZoneId zone) {
    return read(fields, zone);
  }

  /** Whether {@link #split} divides the rows. */
  default boolean splits() {
    return false;
  }

  /**
   * Reads the same rows as {@link #read(int[], List, ZoneId)} in parts. The caller closes them.
   *
   * @param most how many parts are useful
   * @return null unless the files {@linkplain #splits split}
   */
  default @Nullable FileParts split(int[] fields, List<ColumnRange> ranges, ZoneId zone, int most) {
    return null;
  }
}
