package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.optimizer.adapter.pgm.JoinPattern.Vertex;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rex.RexInputRef;
import org.jspecify.annotations.Nullable;

/** The inputs of a pattern operator: keys of the vertices that meet conditions. */
final class PatternInputs {
  /** Following an edge from one vertex costs about as much as this many from all. */
  private static final double RANDOM_ACCESS_COST = 4;

  private final List<RelNode> inputs = new ArrayList<>();

  /** The inputs, one column each. */
  List<RelNode> rels() {
    return inputs;
  }

  /** The pattern with vertices that name these inputs; joined scans are what they name before. */
  JoinPattern with(JoinPattern pattern, JoinTree joins) {
    List<Vertex> vertices = new ArrayList<>();
    for (Vertex vertex : pattern.vertices()) {
      List<Integer> conditions = new ArrayList<>();
      for (int table : vertex.tables()) {
        conditions.add(inputs.size());
        inputs.add(keys(pattern, vertex, table, joins));
      }
      vertices.add(new Vertex(vertex.vertexTable(), conditions));
    }
    return new JoinPattern(
        pattern.graph(),
        vertices,
        pattern.edges(),
        pattern.vertexOfClass(),
        pattern.vertexOfScan());
  }

  private static RelNode keys(JoinPattern pattern, Vertex vertex, int table, JoinTree joins) {
    int key = pattern.graph().vertexTables().get(vertex.vertexTable()).keyColumns().getFirst();
    RelNode scan = joins.scan(table);
    int field = joins.tables().get(table).columns().indexOf(key);
    return Plans.project(
        scan,
        List.of(new RexInputRef(field, scan.getRowType().getFieldList().get(field).getType())),
        List.of("key"));
  }

  /** Whether a condition leaves few vertices: following their edges reads less than the graph. */
  static boolean startsFromFew(
      JoinPattern pattern, JoinTree joins, PlanningContext context, RelMetadataQuery query) {
    for (Vertex vertex : pattern.vertices()) {
      for (int table : vertex.tables()) {
        double rows = context.statistics().rows(joins.tables().get(table).table().id());
        @Nullable Double left = query.getRowCount(joins.scan(table));
        if (left != null && left * RANDOM_ACCESS_COST <= rows) {
          return true;
        }
      }
    }
    return false;
  }
}
