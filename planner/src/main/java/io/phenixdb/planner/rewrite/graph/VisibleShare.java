package io.phenixdb.planner.rewrite.graph;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.name;
import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.builtin.EdgeMeasure;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * What the probability of an edge is a share of, for a user from whom policies may hide edges. The
 * graph's index would count the hidden ones too.
 */
record VisibleShare(PropertyGraphDefinition graph, int edgeTable, PlanningContext context) {
  private static final String SIBLING = "$sibling";
  private static final String TARGET = "$target";

  /** Whether policies apply to the edges, or to the vertices that they lead to. */
  boolean mayHideEdges() {
    return Stream.of(edges(), vertices(end(false)))
        .anyMatch(table -> RowConditions.of(context, table) != null);
  }

  /** The sum of the strengths of the visible edges that leave the same vertex as an edge. */
  SqlNode total(String alias) {
    SqlNode strength =
        new Names(SqlParserPos.ZERO).measure(graph, edgeTable, SIBLING, EdgeMeasure.STRENGTH);
    return select(call("sum", strength))
        .from(name(edges().name()), SIBLING)
        .join(
            as(name(vertices(end(false)).name()), TARGET),
            and(equal(references(SIBLING, end(false)), key(end(false)))))
        .where(and(equal(references(SIBLING, end(true)), references(alias, end(true)))))
        .build();
  }

  private static List<SqlNode> equal(List<SqlNode> left, List<SqlNode> right) {
    return IntStream.range(0, left.size())
        .mapToObj(i -> Trees.equal(left.get(i), right.get(i)))
        .toList();
  }

  /** The columns of an edge that name the vertex at one of its ends. */
  private List<SqlNode> references(String alias, EdgeEnd end) {
    return IntStream.range(0, end.columns().size())
        .mapToObj(i -> {
          ColumnDefinition own = edges().columns().get(end.columns().get(i));
          return KeyEquality.referring(
              name(alias, own.name()), own, vertices(end).columns().get(end.targets().get(i)));
        })
        .toList();
  }

  private List<SqlNode> key(EdgeEnd end) {
    return columns(
        TARGET,
        end.targets().stream()
            .map(ordinal -> vertices(end).columns().get(ordinal).name())
            .toList());
  }

  private EdgeEnd end(boolean isSource) {
    return new EdgeEnd(graph, edgeTable, isSource);
  }

  private TableDefinition edges() {
    return requireNonNull(context.catalog().table(graph.edgeTables().get(edgeTable).tableId()));
  }

  private TableDefinition vertices(EdgeEnd end) {
    return requireNonNull(context.catalog().table(end.vertices().tableId()));
  }
}
