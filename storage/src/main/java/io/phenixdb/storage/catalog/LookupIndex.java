package io.phenixdb.storage.catalog;

import java.util.List;

/** What finds the rows of a table that have some values in some columns, without a scan. */
public sealed interface LookupIndex permits IndexDefinition, EdgeEnd, IndexPrefix {

  /** Ordinals of the columns in the table, in the order in which values are given. */
  List<Integer> columns();

  /** What it is, for EXPLAIN. */
  String description();
}
