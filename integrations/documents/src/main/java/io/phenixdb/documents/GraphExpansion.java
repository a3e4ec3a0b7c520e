package io.phenixdb.documents;

import java.util.List;

/**
 * How a search continues from the nearest documents through a property graph.
 *
 * @param graph a property graph that has the documents as a vertex table, with all columns as
 *     properties
 * @param label the label of that table
 * @param seeds the number of nearest documents to start from
 * @param hops the most edges to follow, in either direction
 * @param edgeCondition SQL over the edge {@code e}, with a {@code ?} for each parameter
 */
public record GraphExpansion(
    String graph,
    String label,
    int seeds,
    int hops,
    String edgeCondition,
    List<Object> parameters) {

  /** The number of seeds unless another is chosen. */
  public static final int DEFAULT_SEEDS = 3;

  /** From a document over an entity to another document. */
  public static final int DEFAULT_HOPS = 2;

  public GraphExpansion {
    graph = PlainNames.checked(graph);
    label = PlainNames.checked(label);
    parameters = List.copyOf(parameters);
    if (seeds < 1 || hops < 1) {
      throw new IllegalArgumentException(
          "seeds and hops must be at least 1, not " + seeds + " and " + hops);
    }
  }

  /**
   * A query of the documents that are reached from the table {@code phenix_seed}, each once. With
   * {@code id IN (...)} instead, the planner might scan the vector index and repeat the search.
   */
  String reached() {
    return ("SELECT DISTINCT ON (reached.id) reached.* FROM phenix_seed, GRAPH_TABLE (%s MATCH ANY"
            + " (a IS %s WHERE a.id = phenix_seed.id)-[e WHERE (%s)]-{0,%s}(b IS %2$s)"
            + " COLUMNS (b.id, b.text, b.metadata, b.embedding)) AS reached")
        .formatted(graph, label, edgeCondition, hops);
  }
}
