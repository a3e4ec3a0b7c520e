package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.HalfLives;
import java.util.function.Consumer;

/**
 * The transition probabilities of one edge table, as one transaction sees them at one moment: the
 * probabilities of the edges that leave a vertex sum to 1. Where nothing was learned they are
 * equal. Confined to the transaction's thread.
 */
public interface LearnedEdges {

  /**
   * Probabilities of edges; NaN for an edge without two visible ends.
   *
   * @param edgeRows rows of the edge table that the transaction sees
   */
  double[] probabilities(long[] edgeRows, int count);

  /**
   * Gives every edge of each vertex that has learned something to the consumer, the edges of a
   * vertex one after the other.
   */
  void forEach(Consumer<LearnedEdge> consumer);

  /**
   * The keys of pairs of vertices in the {@link io.phenixdb.storage.catalog.LearnedTable}: its
   * first two columns.
   */
  Batch keys(int[] sources, int[] destinations, int count);

  /** Whether both vertices exist whose keys {@link #keys} gives. */
  boolean hasVertices(byte[] source, byte[] destination);

  /** What is remembered of the uses of edges between pairs of vertices. */
  EdgeUse[] uses(int[] sources, int[] destinations, int count);

  /** How well the half-lives have told uses so far. */
  HalfLives halfLives();

  /** How likely each half-life thinks an edge from vertex to vertex; 1 when there is none. */
  double[] told(int source, int destination);

  /**
   * An edge.
   *
   * @param source dense id of the vertex that it leaves
   * @param destination dense id of the vertex that it leads to
   * @param weight the part of the probability that use has made, from 0 to 1; 0 when it was not
   *     used or is forgotten
   * @param uses how often it was used; 0 when it was not or is forgotten
   * @param lastUsedMillis in milliseconds since 1970; 0 when it was not used or is forgotten
   */
  record LearnedEdge(
      int source,
      int destination,
      double probability,
      double weight,
      long uses,
      long lastUsedMillis) {}
}
