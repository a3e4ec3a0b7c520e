package io.phenixdb.planner.rewrite.graph;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.as;
import static io.phenixdb.planner.syntax.Trees.call;
import static io.phenixdb.planner.syntax.Trees.cast;
import static io.phenixdb.planner.syntax.Trees.columns;
import static io.phenixdb.planner.syntax.Trees.divided;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.number;
import static java.util.Objects.requireNonNull;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.EdgeEnd;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/**
 * The probability of an edge for a user from whom policies may hide edges. Such a graph learns
 * nothing, so the visible edges that leave a vertex have equal shares. The graph's index would
 * count the hidden ones too.
 */
record VisibleShare(PropertyGraphDefinition graph, int edgeTable, PlanningContext context) {
  private static final String SIBLING = "$sibling";
  private static final String TARGET = "$target";

  /** Whether policies apply to the edges, or to the vertices that they lead to. */
  boolean mayHideEdges() {
    return Stream.of(edges(), vertices(end(false)))
        .anyMatch(table -> RowConditions.of(context, table) != null);
  }

  /** The expression for the edge that has an alias. */
  SqlNode of(String alias) {
    SqlNode siblings =
        select(call("count", number(1)))
            .from(name(edges().name()), SIBLING)
            .join(
                as(name(vertices(end(false)).name()), TARGET),
                and(equal(references(SIBLING, end(false)), key(end(false)))))
            .where(and(equal(references(SIBLING, end(true)), references(alias, end(true)))))
            .build();
    // A search may ask for the cost of an edge before it finds that the edge is hidden.
    return divided(cast(number(1), DataType.DOUBLE), call("greatest", siblings, number(1)));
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
