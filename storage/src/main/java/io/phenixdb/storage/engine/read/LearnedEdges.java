package io.phenixdb.storage.engine.read;

import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.HalfLives;
import java.util.function.Consumer;

/**
 * What one edge table has learned, as one transaction sees it at one moment: the probabilities of
 * the edges that leave a vertex sum to 1. Where nothing was learned they are equal. Row policies
 * are not applied. Confined to the transaction's thread.
 *
 * <p>Edges are given as rows of the edge table that the transaction sees.
 */
public interface LearnedEdges {
  /** The {@link #tenants tenant} of all edges of a graph that has no tenants. */
  long ONLY_TENANT = 0;

  /** The tenant of edges under row security that no column assigns. They choose no half-life. */
  long UNKNOWN_TENANT = -1;

  /** Probabilities of edges; NaN for an edge without two visible ends. */
  double[] probabilities(long[] edgeRows);

  /** The counts of edges, after decay with the half-life of their tenants. */
  double[] counts(long[] edgeRows);

  /**
   * Gives every edge of each vertex that has learned something to the consumer, the edges of a
   * vertex one after the other.
   */
  void forEach(Consumer<LearnedEdge> consumer);

  /** The edges between two vertices, whose keys are encoded as in the learned table. */
  long[] edgesBetween(byte[] source, byte[] destination);

  /** A hash of the tenant of each edge: of its own tenant column, or else of those of its ends. */
  long[] tenants(long[] edgeRows);

  /** How well the half-lives have predicted the uses of a tenant so far. */
  HalfLives halfLives(long tenant);

  /**
   * How likely each half-life thinks an edge.
   *
   * @param among the number of edges of its vertex and tenant, all of which were read
   */
  record Prediction(double[] probabilities, int among) {}

  /** The prediction for one edge. */
  Prediction predict(long edgeRow);

  /**
   * An edge.
   *
   * @param source dense id of the vertex that it leaves
   * @param destination dense id of the vertex that it leads to
   * @param weight the part of the probability that use has made, from 0 to 1
   * @param use {@link EdgeUse#NONE} when it was not used or is forgotten
   */
  record LearnedEdge(int source, int destination, double probability, double weight, EdgeUse use) {}
}
