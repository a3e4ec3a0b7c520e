package io.phenixdb.executor.file;

import io.phenixdb.storage.column.batch.BatchCursor;

/** The rows of files, those of one file after those of another. */
public interface FileCursor extends BatchCursor {

  /** The file that the last batch comes from. */
  SourceFile file();
}
