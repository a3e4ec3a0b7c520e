package io.phenixdb.executor.file;

import io.phenixdb.storage.column.batch.Batch;
import java.io.IOException;

/** Writes rows to a file of one kind. Confined to one thread; does not close its target. */
public interface RowWriter {

  /** Writes all rows of a batch. */
  void write(Batch batch) throws IOException;

  /** Writes what stands behind the last row. */
  void finish() throws IOException;
}
