package io.phenixdb.executor.file;

import io.phenixdb.planner.catalog.file.FileTable;
import java.time.ZoneId;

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
}
