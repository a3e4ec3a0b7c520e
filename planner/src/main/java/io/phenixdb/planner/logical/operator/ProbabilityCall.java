package io.phenixdb.planner.logical.operator;

import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;

/**
 * {@code EDGE_PROBABILITY(e)} once its pattern is expanded: the operand is the hidden row id of the
 * edge, which is of one edge table. Immutable.
 */
public final class ProbabilityCall extends SqlFunction {
  private final long graphId;
  private final int edgeTable;

  /**
   * The function for an edge table of a graph.
   *
   * @param edgeTable its position among the graph's edge tables
   */
  public ProbabilityCall(PropertyGraphDefinition graph, int edgeTable) {
    super(
        "EDGE_PROBABILITY OF " + edgeTable + " IN " + graph.id(),
        SqlKind.OTHER_FUNCTION,
        null,
        null,
        null,
        SqlFunctionCategory.SYSTEM);
    this.graphId = graph.id();
    this.edgeTable = edgeTable;
  }

  /** The id of the graph. */
  public long graphId() {
    return graphId;
  }

  /** The position of the edge table in the graph. */
  public int edgeTable() {
    return edgeTable;
  }
}
