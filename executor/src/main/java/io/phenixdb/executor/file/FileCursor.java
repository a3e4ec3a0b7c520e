package io.phenixdb.executor.file;

import io.phenixdb.storage.column.batch.BatchCursor;

/** The rows of files, those of one file after those of another. */
public interface FileCursor extends BatchCursor {

  /** The file that the last batch comes from. */
  SourceFile file();

  /** The one-based line of a row of the last batch; 0 if the format has no lines. */
  long line(int row);
}
