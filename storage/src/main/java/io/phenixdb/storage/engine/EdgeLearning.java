package io.phenixdb.storage.engine;

import io.phenixdb.storage.catalog.EdgeEnd;
import java.util.List;

/** Counts the uses of learned edges. Thread-safe. */
public interface EdgeLearning {
  /**
   * What one committed statement has used of a graph.
   *
   * @param atMillis when it ran, in milliseconds since 1970
   * @param vertexIdSpace as {@link io.phenixdb.storage.engine.read.GraphReader#vertexIdSpace}
   * @param vertices those that it returned
   */
  record Reading(
      long graphId,
      long atMillis,
      Object vertexIdSpace,
      int[] vertices,
      List<UsedEdge> edges,
      List<MissingEdge> missing) {}

  /** A row of the edge table at a position of the graph. */
  record UsedEdge(int edgeTable, long rowId) {}

  /**
   * The rows of two vertices that were used together, and that a table of shortcuts does not join.
   */
  record MissingEdge(int edgeTable, long sourceRowId, long destinationRowId) {}

  /** Whether it learns from reads. */
  boolean takesReads();

  /** Takes a reading for the next turn, or drops it if too many wait. It never blocks. */
  void offer(Reading reading);

  /**
   * Adds an amount, which may be negative, to the counts of edges.
   *
   * @param edges either end of the edge table
   */
  void reinforce(
      Transaction transaction, EdgeEnd edges, long[] rowIds, double amount, long atMillis);

  /**
   * Deletes the counts of edges, and those of the edges that are shortcuts.
   *
   * @param halfLives whether the tenants of the edges also choose their half-lives anew
   */
  void forget(Transaction transaction, EdgeEnd edges, long[] rowIds, boolean halfLives);

  /** All that an edge table has learned, in pieces for {@link #restore}. */
  List<byte[]> export(Transaction transaction, EdgeEnd edges);

  /**
   * Writes a piece of an {@link #export}.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 22023 if it is none
   */
  void restore(Transaction transaction, EdgeEnd edges, byte[] piece);
}
