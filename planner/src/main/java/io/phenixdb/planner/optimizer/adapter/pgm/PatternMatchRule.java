package io.phenixdb.planner.optimizer.adapter.pgm;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.optimizer.fact.EqualValues;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.calcite.plan.RelOptRule;
import org.apache.calcite.plan.RelOptRuleCall;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.JoinRelType;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Finds the matches of a pattern with cycles by the common neighbours of its vertices instead of
 * joining its tables one by one.
 *
 * <pre>
 * Join(g.source = c.id and g.destination = a.id)      Join(c = c.id)
 *   Join(f.destination = c.id)                   =&gt;     PatternMatch((a)-[e]-&gt;(b)-[f]-&gt;(c)-[g]-&gt;(a))
 *     Join(...) Scan(c)                                  Scan(c)
 *   Scan(g)
 * </pre>
 *
 * <p>Vertex tables are joined where more than their keys is wanted. It does not fire where other
 * columns of edges are, nor where a condition leaves few vertices.
 */
final class PatternMatchRule extends RelOptRule {
  private final PlanningContext context;

  PatternMatchRule(PlanningContext context) {
    super(operand(Join.class, any()), "PatternMatchRule");
    this.context = context;
  }

  @Override
  public void onMatch(RelOptRuleCall call) {
    Join join = call.rel(0);
    if (join.getJoinType() != JoinRelType.INNER || context.catalog().graphs().isEmpty()) {
      return;
    }
    JoinTree joins = JoinTree.of(join);
    if (joins == null) {
      return;
    }
    RelMetadataQuery query = call.getMetadataQuery();
    for (PropertyGraphDefinition graph : context.catalog().indexedGraphs()) {
      JoinPattern pattern = JoinPattern.of(joins, graph, context.catalog());
      if (pattern != null
          && pattern.hasCycle()
          && !PatternInputs.startsFromFew(pattern, joins, context, query)) {
        RelNode matches = new Rewriting(join, joins, pattern).build(query.getRowCount(join));
        if (matches != null) {
          call.transformTo(matches);
          return;
        }
      }
    }
  }

  /** Rebuilds one join tree; used once. */
  private final class Rewriting {
    private final Join join;
    private final JoinTree joins;
    private final JoinPattern pattern;

    /** By vertex of the pattern the column with its key. */
    private final Map<Integer, Integer> keys = new LinkedHashMap<>();

    /** By joined table where its columns start. */
    private final Map<Integer, Integer> starts = new LinkedHashMap<>();

    Rewriting(Join join, JoinTree joins, JoinPattern pattern) {
      this.join = join;
      this.joins = joins;
      this.pattern = pattern;
    }

    /** The matches with all columns of the join; null when they cannot give one. */
    @Nullable RelNode build(@Nullable Double rows) {
      for (JoinTree.Column output : joins.outputs()) {
        Integer vertex = vertex(output);
        Integer scanned = pattern.vertexOfScan().get(output.table());
        if (vertex == null && scanned == null) {
          return null;
        } else if (vertex == null) {
          starts.put(output.table(), 0);
        }
        keys.putIfAbsent(vertex == null ? scanned : vertex, keys.size());
      }
      if (keys.isEmpty()) {
        keys.put(0, 0); // only the number of rows is wanted
      }
      PatternInputs inputs = new PatternInputs();
      JoinPattern named = inputs.with(pattern, joins);
      RelNode result =
          new PatternMatchRel(
              join.getCluster(),
              keyTypes(),
              named,
              List.copyOf(keys.keySet()),
              inputs.rels(),
              rows == null ? 1 : rows);
      for (int table : List.copyOf(starts.keySet())) {
        starts.put(table, result.getRowType().getFieldCount());
        result = joined(result, table);
      }
      return projected(result);
    }

    /** The vertex whose key can stand for a column; null if there is none. */
    private @Nullable Integer vertex(JoinTree.Column column) {
      Integer vertex = pattern.vertexOfClass().get(joins.classOf(column.table(), column.ordinal()));
      TableDefinition table = joins.tables().get(column.table()).table();
      return vertex != null
              && EqualValues.areIdentical(table.columns().get(column.ordinal()).type())
          ? vertex
          : null;
    }

    private RelDataType keyTypes() {
      PhenixTypeFactory types = (PhenixTypeFactory) join.getCluster().getTypeFactory();
      RelDataTypeFactory.Builder builder = types.builder();
      for (int vertex : keys.keySet()) {
        int position = pattern.vertices().get(vertex).vertexTable();
        VertexTable table = pattern.graph().vertexTables().get(position);
        TableDefinition definition =
            java.util.Objects.requireNonNull(context.catalog().table(table.tableId()));
        int key = table.keyColumns().getFirst();
        builder.add("key" + vertex, types.of(definition.columns().get(key).type(), false));
      }
      return builder.build();
    }

    private RelNode joined(RelNode left, int table) {
      RelNode scan = joins.scan(table);
      int vertex = java.util.Objects.requireNonNull(pattern.vertexOfScan().get(table));
      int position = pattern.vertices().get(vertex).vertexTable();
      int key = pattern.graph().vertexTables().get(position).keyColumns().getFirst();
      int field = joins.tables().get(table).columns().indexOf(key);
      RexBuilder builder = join.getCluster().getRexBuilder();
      RexNode condition =
          builder.makeCall(
              SqlStdOperatorTable.EQUALS,
              reference(left, java.util.Objects.requireNonNull(keys.get(vertex)), 0),
              reference(scan, field, left.getRowType().getFieldCount()));
      return Plans.join(left, JoinRelType.INNER, scan, condition);
    }

    private RelNode projected(RelNode input) {
      List<RexNode> columns = new ArrayList<>();
      for (JoinTree.Column output : joins.outputs()) {
        Integer vertex = vertex(output);
        Integer start = starts.get(output.table());
        int field =
            vertex != null
                ? java.util.Objects.requireNonNull(keys.get(vertex))
                : java.util.Objects.requireNonNull(start)
                    + joins.tables().get(output.table()).columns().indexOf(output.ordinal());
        columns.add(reference(input, field, 0));
      }
      RelNode project = Plans.projectAs(input, columns, join);
      return RelOptUtil.createCastRel(project, join.getRowType(), true);
    }

    private static RexInputRef reference(RelNode rel, int field, int offset) {
      return new RexInputRef(field + offset, rel.getRowType().getFieldList().get(field).getType());
    }
  }
}
