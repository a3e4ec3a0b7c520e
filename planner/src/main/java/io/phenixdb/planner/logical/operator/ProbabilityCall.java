package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.catalog.builtin.EdgeMeasure;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;

/**
 * What was learned of an edge, once its pattern is expanded. The operands are the hidden row id of
 * the edge, which is of one edge table, and the total that {@link EdgeMeasure#SHARE} divides by.
 * Immutable.
 */
public final class ProbabilityCall extends SqlFunction {
  private final long graphId;
  private final int edgeTable;
  private final EdgeMeasure measure;

  /**
   * The function for an edge table of a graph.
   *
   * @param edgeTable its position among the graph's edge tables
   */
  public ProbabilityCall(PropertyGraphDefinition graph, int edgeTable, EdgeMeasure measure) {
    super(
        "EDGE_" + measure + " OF " + edgeTable + " IN " + graph.id(),
        SqlKind.OTHER_FUNCTION,
        null,
        null,
        null,
        SqlFunctionCategory.SYSTEM);
    this.graphId = graph.id();
    this.edgeTable = edgeTable;
    this.measure = measure;
  }

  /** The id of the graph. */
  public long graphId() {
    return graphId;
  }

  /** The position of the edge table in the graph. */
  public int edgeTable() {
    return edgeTable;
  }

  /** What it computes. */
  public EdgeMeasure measure() {
    return measure;
  }
}
