package io.phenixdb.planner.statement.query;

import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.plan.command.TracedQuery.Source;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition.VertexTable;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Correlate;
import org.apache.calcite.rel.core.Filter;
import org.apache.calcite.rel.core.Join;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rel.core.Union;
import org.apache.calcite.rel.logical.LogicalJoin;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Finds the vertices of learning graphs that the rows of a bound query show, and carries their keys
 * to its result. A row shows a vertex if one of its values is computed from a column of that
 * vertex. Groups and duplicate-free sets show none.
 *
 * @param rel has the fields of the original operator, followed by keys that it lacked
 */
record VertexLineage(RelNode rel, List<Shown> vertices) {
  /** A union of more vertices would get too many columns. */
  private static final int MAX_VERTICES = 32;

  /** A vertex, and the fields of the original operator that are computed from it. */
  record Shown(Source source, ImmutableBitSet fields) {}

  /** The lineage of a query. One that takes whole tables has chosen no row, and shows none. */
  static VertexLineage ofQuery(RelNode query, Catalog catalog) {
    return Plans.any(
            query, rel -> rel instanceof Filter || (rel instanceof Sort sort && sort.fetch != null))
        ? of(query, catalog)
        : none(query);
  }

  List<Source> sources() {
    return vertices.stream().map(Shown::source).toList();
  }

  private static VertexLineage none(RelNode rel) {
    return new VertexLineage(rel, List.of());
  }

  private static int width(RelNode rel) {
    return rel.getRowType().getFieldCount();
  }

  private static VertexLineage of(RelNode rel, Catalog catalog) {
    VertexLineage found =
        switch (rel) {
          case TableScan scan -> ofScan(scan, catalog);
          case Project project -> ofProject(project, input(rel, 0, catalog));
          case Filter _, Sort _, OptimizerBarrier _ -> {
            VertexLineage input = input(rel, 0, catalog);
            yield new VertexLineage(
                rel.copy(rel.getTraitSet(), List.of(input.rel)), input.vertices);
          }
          case LogicalJoin join when join.getJoinType().projectsRight() -> ofPair(rel, catalog);
          case Correlate correlate when correlate.getJoinType().projectsRight() ->
              ofPair(rel, catalog);
          case Union union when union.all -> ofUnion(union, catalog);
          default -> none(rel);
        };
    return found.vertices.isEmpty() || found.vertices.size() > MAX_VERTICES ? none(rel) : found;
  }

  /** An input whose rows a subquery reads through a variable must keep its type. */
  private static VertexLineage input(RelNode rel, int position, Catalog catalog) {
    RelNode input = rel.getInput(position);
    VertexLineage lineage = of(input, catalog);
    return position == 0 && !rel.getVariablesSet().isEmpty() && width(lineage.rel) > width(input)
        ? none(input)
        : lineage;
  }

  private static VertexLineage ofScan(TableScan scan, Catalog catalog) {
    List<Shown> vertices = new ArrayList<>();
    if (scan.getTable().unwrap(TableDefinition.class) instanceof TableDefinition table
        && catalog.isLearnedFrom(table.id())) {
      for (PropertyGraphDefinition graph : catalog.graphs().values()) {
        for (int i = 0; i < graph.vertexTables().size(); i++) {
          VertexTable own = graph.vertexTables().get(i);
          if (own.tableId() == table.id() && graph.learnsFrom(i)) {
            vertices.add(
                new Shown(
                    new Source(graph, i, own.keyColumns()),
                    ImmutableBitSet.range(table.columns().size())));
          }
        }
      }
    }
    return new VertexLineage(scan, vertices);
  }

  private static VertexLineage ofProject(Project project, VertexLineage input) {
    List<RexNode> values = new ArrayList<>(project.getProjects());
    List<String> names = new ArrayList<>(project.getRowType().getFieldNames());
    List<Shown> vertices = new ArrayList<>();
    for (Shown vertex : input.vertices) {
      ImmutableBitSet fields =
          ImmutableBitSet.of(
              IntStream.range(0, width(project))
                  .filter(i -> RelOptUtil.InputFinder.bits(values.get(i)).intersects(vertex.fields))
                  .toArray());
      if (!fields.isEmpty()) {
        UnaryOperator<Integer> carried =
            field -> {
              RexNode key = RexInputRef.of(field, input.rel.getRowType());
              if (!values.contains(key)) {
                values.add(key);
                names.add("$vertex_key_" + project.getId() + "_" + values.size());
              }
              return values.indexOf(key);
            };
        vertices.add(new Shown(vertex.source.moved(carried), fields));
      }
    }
    RelDataType row =
        RexUtil.createStructType(project.getCluster().getTypeFactory(), values, names, null);
    return new VertexLineage(project.copy(project.getTraitSet(), input.rel, values, row), vertices);
  }

  /** The keys that the left input adds move behind the fields of the right one. */
  private static VertexLineage ofPair(RelNode rel, Catalog catalog) {
    VertexLineage left = input(rel, 0, catalog);
    VertexLineage right = input(rel, 1, catalog);
    int leftWidth = width(rel.getInput(0));
    int added = width(left.rel) - leftWidth;
    RelNode joined =
        rel instanceof Join join
            ? join.copy(
                join.getTraitSet(),
                RexUtil.shift(join.getCondition(), leftWidth, added),
                left.rel,
                right.rel,
                join.getJoinType(),
                join.isSemiJoinDone())
            : rel.copy(rel.getTraitSet(), List.of(left.rel, right.rel));
    List<Shown> vertices = new ArrayList<>();
    for (Shown vertex : left.vertices) {
      vertices.add(
          new Shown(
              vertex.source.moved(i -> i < leftWidth ? i : i + width(right.rel)), vertex.fields));
    }
    for (Shown vertex : right.vertices) {
      vertices.add(
          new Shown(vertex.source.moved(i -> i + leftWidth), vertex.fields.shift(leftWidth)));
    }
    List<RexNode> columns = Plans.columns(joined);
    Collections.rotate(columns.subList(leftWidth, columns.size()), -added);
    return new VertexLineage(added == 0 ? joined : Plans.project(joined, columns, null), vertices);
  }

  /** Each input fills the keys of its own vertices, and leaves the others NULL. */
  private static VertexLineage ofUnion(Union union, Catalog catalog) {
    RexBuilder builder = union.getCluster().getRexBuilder();
    List<VertexLineage> inputs =
        union.getInputs().stream().map(input -> of(input, catalog)).toList();
    List<List<RexNode>> values = new ArrayList<>();
    inputs.forEach(
        input -> values.add(new ArrayList<>(Plans.columns(input.rel).subList(0, width(union)))));
    List<Shown> vertices = new ArrayList<>();
    for (int owner = 0; owner < inputs.size() && vertices.size() <= MAX_VERTICES; owner++) {
      int own = owner;
      UnaryOperator<Integer> carried =
          field -> {
            RexNode key = RexInputRef.of(field, inputs.get(own).rel.getRowType());
            RelDataType type =
                builder.getTypeFactory().createTypeWithNullability(key.getType(), true);
            for (int i = 0; i < values.size(); i++) {
              values
                  .get(i)
                  .add(
                      i == own
                          ? builder.ensureType(type, key, false)
                          : builder.makeNullLiteral(type));
            }
            return values.getFirst().size() - 1;
          };
      inputs
          .get(own)
          .vertices
          .forEach(vertex -> vertices.add(new Shown(vertex.source.moved(carried), vertex.fields)));
    }
    List<String> names = Trees.numbered("$field", values.getFirst().size());
    List<RelNode> widened =
        IntStream.range(0, inputs.size())
            .<RelNode>mapToObj(i -> Plans.project(inputs.get(i).rel, values.get(i), names))
            .toList();
    return new VertexLineage(union.copy(union.getTraitSet(), widened, true), vertices);
  }
}
