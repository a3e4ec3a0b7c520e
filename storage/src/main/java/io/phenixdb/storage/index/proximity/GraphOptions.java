package io.phenixdb.storage.index.proximity;

/**
 * The settings of a proximity graph.
 *
 * @param degree the most links of a node
 * @param buildEffort the candidates among which the links of a node are chosen
 * @param searchEffort the candidates of a search, or 0 to calibrate it
 */
public record GraphOptions(int degree, int buildEffort, int searchEffort, GraphBudget budget) {
  /** The links of a node fill two cache lines. */
  public static GraphOptions defaults(GraphBudget budget) {
    return new GraphOptions(32, 48, 0, budget);
  }
}
