package io.phenixdb.storage.table.search;

import io.phenixdb.storage.index.pgm.EdgeFilter;
import io.phenixdb.storage.index.pgm.EdgeFilter.Direction;
import io.phenixdb.storage.index.pgm.EdgeSource;
import io.phenixdb.storage.index.pgm.Expansion;
import io.phenixdb.storage.index.pgm.GraphTopology;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The edges along which activation spreads, as likely as was learned. The edges of a vertex with
 * the same table and direction keep their unweighted share, and divide it by their probabilities.
 * Tables without learned edges are therefore unaffected.
 */
final class LearnedSpread implements EdgeSource {
  private final GraphTopology graph;
  private final EdgeFilter filter;
  private final Map<Integer, LearnedEdgeReader> learned;

  private LearnedSpread(
      GraphTopology graph, EdgeFilter filter, Map<Integer, LearnedEdgeReader> learned) {
    this.graph = graph;
    this.filter = filter;
    this.learned = learned;
  }

  /** The edges of a subgraph that a filter follows; without weights if none of them learn. */
  static EdgeSource of(GraphView graph, GraphTopology subgraph, EdgeFilter filter, long atMillis) {
    Map<Integer, LearnedEdgeReader> learned = new TreeMap<>();
    for (int edgeTable : filter.edgeTables()) {
      if (graph.definition().edgeTables().get(edgeTable).isLearned()) {
        learned.put(edgeTable, graph.learnedEdges(edgeTable, atMillis));
      }
    }
    return learned.isEmpty()
        ? EdgeSource.of(subgraph, filter)
        : new LearnedSpread(subgraph, filter, learned);
  }

  @Override
  public double[] expand(int[] vertices, Expansion out) {

    double[] likelihoods = {};
    for (int edgeTable : filter.edgeTables()) {
      if (filter.direction() != Direction.IN) {
        likelihoods = expand(vertices, edgeTable, true, out, likelihoods);
      }
      if (filter.direction() != Direction.OUT) {
        likelihoods = expand(vertices, edgeTable, false, out, likelihoods);
      }
    }
    return likelihoods;
  }

  private double[] expand(
      int[] vertices, int edgeTable, boolean forward, Expansion out, double[] before) {
    int first = out.count();
    Direction way = forward ? Direction.OUT : Direction.IN;
    graph.expand(
        vertices, vertices.length, new EdgeFilter(List.of(edgeTable), way, filter.rows()), out);
    double[] all = Arrays.copyOf(before, out.count());
    LearnedEdgeReader reader = learned.get(edgeTable);
    if (reader == null) {
      Arrays.fill(all, first, all.length, 1);
    } else {
      double[] own = reader.likelihoods(out, first);
      System.arraycopy(own, 0, all, first, own.length);
    }
    for (int edge = first; !forward && edge < all.length; edge++) {
      // A self loop that is followed either way was met when it was followed forward.
      boolean loop = out.neighbors()[edge] == vertices[out.origins()[edge]];
      all[edge] = loop && filter.direction() == Direction.ANY ? 0 : all[edge];
    }
    return all;
  }
}
