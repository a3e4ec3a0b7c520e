package io.phenixdb.executor.file;

/** The rows of files in disjoint parts, which are in order and which threads may read at once. */
public interface FileParts extends AutoCloseable {
  /** How many parts there are; 0 if no row is left. */
  int count();

  /** Reads a part, each at most once. Thread-safe; the cursor is confined to one thread. */
  FileCursor open(int part);

  /** Closes the files that the parts share, after their cursors. */
  @Override
  void close();
}
