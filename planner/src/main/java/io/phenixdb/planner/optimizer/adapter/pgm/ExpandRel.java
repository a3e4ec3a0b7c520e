package io.phenixdb.planner.optimizer.adapter.pgm;

import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.logical.convention.PhenixRel;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.rel.RowExpansion;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.plan.Convention;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptCost;
import org.apache.calcite.plan.RelOptPlanner;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.RelTraitSet;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelWriter;
import org.apache.calcite.rel.SingleRel;
import org.apache.calcite.rel.metadata.RelMetadataQuery;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * For each input row the edges of one edge table at a vertex. Output: the input's columns, then
 * columns of the edge table. Immutable.
 */
public final class ExpandRel extends SingleRel implements PhenixRel, RowExpansion {
  private final Edges edges;

  /**
   * What is followed.
   *
   * @param edgeTable position among the graph's edge tables
   * @param outgoing whether the input gives the source of the edges, else their destination
   * @param vertexKey over the input: the vertex's key
   * @param optTable the edge table in the plan
   * @param columns ordinals of the edge table's columns in the output
   * @param condition over the input's columns then {@code columns}, or null
   * @param degree guess of edges an input row, before the condition
   */
  public record Edges(
      PropertyGraphDefinition graph,
      int edgeTable,
      boolean outgoing,
      List<RexNode> vertexKey,
      RelOptTable optTable,
      TableDefinition table,
      List<Integer> columns,
      @Nullable RexNode condition,
      double degree) {
    public Edges {
      vertexKey = List.copyOf(vertexKey);
      columns = List.copyOf(columns);
    }

    /** The edge table in the graph. */
    public EdgeTable definition() {
      return graph.edgeTables().get(edgeTable);
    }
  }

  /** Edges for each row of {@code input}. */
  public ExpandRel(RelOptCluster cluster, RelNode input, Edges edges) {
    super(cluster, cluster.traitSetOf(Convention.NONE), input);
    this.edges = edges;
  }

  /** What is followed. */
  public Edges edges() {
    return edges;
  }

  @Override
  public RelNode copy(RelTraitSet traits, List<RelNode> inputs) {
    return new ExpandRel(getCluster(), inputs.get(0), edges);
  }

  @Override
  protected RelDataType deriveRowType() {
    RelDataTypeFactory.Builder builder =
        getCluster().getTypeFactory().builder().addAll(getInput().getRowType().getFieldList());
    for (int column : edges.columns()) {
      builder.add(edges.optTable().getRowType().getFieldList().get(column));
    }
    return builder.uniquify().build();
  }

  @Override
  public double estimateRowCount(RelMetadataQuery query) {
    return new RowEstimate(query).of(this);
  }

  @Override
  public RelOptCost computeSelfCost(RelOptPlanner planner, RelMetadataQuery query) {
    return planner
        .getCostFactory()
        .makeCost(query.getRowCount(getInput()) * (1 + edges.degree()), 0, 0);
  }

  @Override
  public RelWriter explainTerms(RelWriter writer) {
    return super.explainTerms(writer)
        .item("graph", edges.graph().name())
        .item("edges", edges.definition().alias())
        .item("outgoing", edges.outgoing())
        .item("key", edges.vertexKey())
        .item("columns", edges.columns())
        .itemIf("condition", edges.condition(), edges.condition() != null);
  }

  @Override
  public PhysicalPlan lower(PlanLowering lowering) {
    RexNode condition = edges.condition();
    return new PhysicalPlan.Expand(
        lowering.lower(getInput()),
        edges.graph(),
        edges.edgeTable(),
        edges.outgoing(),
        edges.vertexKey().stream().map(lowering::expression).toList(),
        farKey(lowering),
        edges.table(),
        edges.columns(),
        condition == null ? null : lowering.expression(condition),
        lowering.columns(getRowType()),
        lowering.notes(
            this,
            "few vertices: reading their edges costs less than reading the whole edge table"));
  }

  /** The input columns that the condition equates with the far end of the edges, or null. */
  private @Nullable List<Integer> farKey(PlanLowering lowering) {
    EdgeTable definition = edges.definition();
    VertexTable vertices =
        edges
            .graph()
            .vertexTables()
            .get(
                edges.outgoing()
                    ? definition.destinationVertexTable()
                    : definition.sourceVertexTable());
    TableDefinition table = requireNonNull(lowering.context().catalog().table(vertices.tableId()));
    List<Integer> key = new ArrayList<>();
    for (int column :
        edges.outgoing() ? definition.destinationColumns() : definition.sourceColumns()) {
      DataType type = table.columns().get(vertices.keyColumns().get(key.size())).type();
      if (!(equalInput(column) instanceof RexInputRef given)
          || !KeyKinds.same(given.getType(), type)
          || TypeMapping.dataType(given.getType()).hasNondeterministicCollation()) {
        return null;
      }
      key.add(given.getIndex());
    }
    return key;
  }

  private @Nullable RexInputRef equalInput(int edgeColumn) {
    int width = getInput().getRowType().getFieldCount();
    for (RexNode conjunct : RelOptUtil.conjunctions(edges.condition())) {
      for (int side = 0; side < 2; side++) {
        if (conjunct instanceof RexCall call
            && call.isA(SqlKind.EQUALS)
            && call.getOperands().get(side) instanceof RexInputRef given
            && given.getIndex() < width
            && call.getOperands().get(1 - side) instanceof RexInputRef own
            && own.getIndex() >= width
            && edges.columns().get(own.getIndex() - width) == edgeColumn) {
          return given;
        }
      }
    }
    return null;
  }
}
