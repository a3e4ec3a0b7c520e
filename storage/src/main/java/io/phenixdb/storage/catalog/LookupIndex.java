package io.phenixdb.storage.catalog;

import java.util.List;

/**
 * An index that finds the rows with given values in some columns.
 *
 * <p>Each end of a graph's edge table is one too, so joins and conditions on those keys use the
 * adjacency without a rule of their own.
 */
public sealed interface LookupIndex permits IndexDefinition, EdgeEnd, IndexPrefix {

  /** Ordinals of the columns in the table, in the order in which values are given. */
  List<Integer> columns();

  /** What it is, for EXPLAIN. */
  String description();
}
