package io.phenixdb.storage.catalog;

import java.util.List;

/** An index that finds the rows with given values in some columns. */
public sealed interface LookupIndex permits IndexDefinition, EdgeEnd, IndexPrefix {

  /** Ordinals of the columns in the table, in the order in which values are given. */
  List<Integer> columns();

  /** What it is, for EXPLAIN. */
  String description();
}
