package io.phenixdb.planner.catalog.file;

import java.util.List;

/**
 * One file, or several of one format, as a table. It holds all that is needed to read them.
 * Immutable.
 */
public interface FileTable {

  /** What EXPLAIN shows: the files and their format. */
  String description();

  /** The columns in their order. */
  List<FileColumn> columns();

  /** An estimate of the number of rows. */
  double rows();

  /** Whether a plan of it may be kept: its names still mean the same, unchanged files. */
  default boolean isCurrent() {
    return false;
  }
}
