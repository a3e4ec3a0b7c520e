package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.EdgePattern;
import io.phenixdb.parser.graph.GraphTable;
import io.phenixdb.parser.graph.NodePattern;
import io.phenixdb.parser.graph.PathGroup;
import io.phenixdb.parser.graph.PathPrefix;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes a path into alternating vertices and edges, with parenthesised sub-patterns in the
 * place of edges. One of a single edge between two plain vertices is a quantified edge.
 */
final class PatternGroups {

  private PatternGroups() {}

  /** Vertices and edges in turn, beginning and ending with a vertex. */
  static List<SqlNode> flatten(List<SqlNode> elements) {
    List<SqlNode> result = new ArrayList<>();
    boolean vertexDue = true;
    for (SqlNode element : elements) {
      SqlNode node = element instanceof PathGroup group ? simplified(group) : element;
      boolean vertex = node instanceof NodePattern;
      if (vertex && !vertexDue) {
        throw StatementErrors.at(
            node, SqlState.SYNTAX_ERROR, "two vertices must have an edge between them");
      }
      if (!vertex && vertexDue) {
        result.add(new NodePattern(node.getParserPosition(), null, null, null));
      }
      result.add(node);
      vertexDue = !vertex;
    }
    if (vertexDue) {
      result.add(new NodePattern(elements.getLast().getParserPosition(), null, null, null));
    }
    return result;
  }

  /**
   * Whether a condition in a quantified part reads another part of the path, so that the whole has
   * to be searched at once; the vertex before the part is available.
   */
  static boolean readsAcross(List<SqlNode> nodes) {
    Set<String> all = variables(nodes);
    for (int i = 1; i < nodes.size(); i += 2) {
      SqlNode part = nodes.get(i);
      Set<String> near = variables(nodes.subList(i - 1, i + 1));
      boolean single = part instanceof EdgePattern edge && edge.quantifier.isOnce();
      if (!single
          && names(part).stream().anyMatch(name -> !near.contains(name) && all.contains(name))) {
        return true;
      }
    }
    return false;
  }

  /** The variables that elements of a path declare. */
  static Set<String> variables(List<SqlNode> nodes) {
    Set<String> variables = new HashSet<>();
    for (SqlNode node : nodes) {
      SqlIdentifier variable =
          switch (node) {
            case NodePattern vertex -> vertex.variable;
            case EdgePattern edge -> edge.variable;
            default -> null;
          };
      if (variable != null) {
        variables.add(CatalogNames.last(variable));
      }
      if (node instanceof PathGroup group) {
        variables.addAll(variables(group.elements));
      }
    }
    return variables;
  }

  /** What an expression, or the conditions of a part, may name. */
  static Set<String> names(SqlNode part) {
    return freeNames(part).stream().map(id -> id.names.getFirst()).collect(Collectors.toSet());
  }

  /** The identifiers in a tree, except those of variables that a nested GRAPH_TABLE declares. */
  static List<SqlIdentifier> freeNames(SqlNode tree) {
    Predicate<SqlCall> notNested = call -> !(call instanceof GraphTable);
    List<SqlIdentifier> names = new ArrayList<>(Calls.find(tree, SqlIdentifier.class, notNested));
    for (GraphTable nested : Calls.find(tree, GraphTable.class, notNested)) {
      Set<String> declared = new HashSet<>();
      nested.pathPatterns().forEach(path -> declared.addAll(variables(path.elements)));
      nested.getOperandList().stream()
          .filter(Objects::nonNull)
          .flatMap(operand -> freeNames(operand).stream())
          .filter(name -> !declared.contains(name.names.getFirst()))
          .forEach(names::add);
    }
    return names;
  }

  /** A group of one edge between plain vertices is that edge, quantified. */
  private static SqlNode simplified(PathGroup group) {
    List<SqlNode> inner = group.elements;
    if (inner.size() != 3
        || !isPlain(inner.get(0))
        || !isPlain(inner.get(2))
        || !(inner.get(1) instanceof EdgePattern edge)
        || !edge.quantifier.isOnce()
        || group.mode != PathPrefix.Mode.WALK
        || group.variable != null) {
      return group;
    }
    return new EdgePattern(
        group.getParserPosition(),
        edge.direction,
        edge.variable,
        edge.label,
        and(edge.where, group.where),
        edge.cost,
        group.quantifier);
  }

  private static boolean isPlain(SqlNode node) {
    return node instanceof NodePattern vertex
        && vertex.variable == null
        && vertex.label == null
        && vertex.where == null;
  }

  private static @Nullable SqlNode and(@Nullable SqlNode left, @Nullable SqlNode right) {
    if (left == null || right == null) {
      return left == null ? right : left;
    }
    return SqlStdOperatorTable.AND.createCall(right.getParserPosition(), left, right);
  }
}
