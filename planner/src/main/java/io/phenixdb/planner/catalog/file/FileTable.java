package io.phenixdb.planner.catalog.file;

import java.util.List;

/**
 * A file, or several of one kind, as a table: all that reading it needs to know. Immutable; whoever
 * has made it can read it.
 */
public interface FileTable {

  /** What EXPLAIN shows: the files and their format. */
  String description();

  /** The columns in their order. */
  List<FileColumn> columns();

  /** An estimate of the number of rows. */
  double rows();

  /** Sentences about records that are left out. */
  default List<String> warnings() {
    return List.of();
  }
}
