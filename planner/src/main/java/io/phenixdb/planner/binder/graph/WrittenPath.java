package io.phenixdb.planner.binder.graph;

import io.phenixdb.parser.graph.NodePattern;
import io.phenixdb.parser.graph.PathGroup;
import io.phenixdb.parser.graph.PathPattern;
import io.phenixdb.parser.graph.PathPrefix;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * A path pattern without its enclosing parentheses, such as those in {@code p = ANY SHORTEST (TRAIL
 * (a)-[e]->+(b) WHERE a.x < b.x)}.
 *
 * @param names by which the path is known
 * @param nodes vertices and edges in turn, beginning and ending with a vertex
 * @param conditions of the parentheses
 */
record WrittenPath(
    List<SqlIdentifier> names, PathPrefix prefix, List<SqlNode> nodes, List<SqlNode> conditions) {
  WrittenPath {
    names = List.copyOf(names);
    nodes = List.copyOf(nodes);
    conditions = List.copyOf(conditions);
  }

  static WrittenPath of(PathPattern pattern) {
    List<SqlIdentifier> names = new ArrayList<>();
    if (pattern.variable != null) {
      names.add(pattern.variable);
    }
    PathPrefix prefix = pattern.prefix;
    List<SqlNode> elements = pattern.elements;
    List<SqlNode> conditions = new ArrayList<>();
    while (elements.size() == 1
        && elements.getFirst() instanceof PathGroup group
        && group.quantifier.isOnce()) {
      if (group.variable != null) {
        names.add(group.variable);
      }
      if (group.where != null) {
        conditions.addAll(PathConditions.conjuncts(group.where));
      }
      prefix = new PathPrefix(prefix.search(), prefix.count(), mode(prefix.mode(), group));
      elements = group.elements;
    }
    return new WrittenPath(names, prefix, PatternGroups.flatten(elements), conditions);
  }

  private static PathPrefix.Mode mode(PathPrefix.Mode outer, PathGroup group) {
    PathPrefix.Mode inner = group.mode;
    if (outer == inner || inner == PathPrefix.Mode.WALK) {
      return outer;
    }
    if (outer == PathPrefix.Mode.WALK) {
      return inner;
    }
    throw StatementErrors.unsupported(
        group,
        "the path modes " + outer + " and " + inner + " for the same path are not supported",
        "write one of them");
  }

  /**
   * The conditions of the ends and of the parentheses that decide which of several paths between
   * the same ends is chosen: those that read anything between them. Others may be asked later.
   */
  List<SqlNode> decisive() {
    if (prefix.search() == PathPrefix.Search.ALL) {
      return List.of();
    }
    Set<String> between = PatternGroups.variables(nodes);
    between.removeAll(PatternGroups.variables(List.of(first(), last())));
    List<SqlNode> all = new ArrayList<>(conditions);
    for (NodePattern end : List.of(first(), last())) {
      if (end.where != null) {
        all.addAll(PathConditions.conjuncts(end.where));
      }
    }
    return all.stream()
        .filter(condition -> PatternGroups.names(condition).stream().anyMatch(between::contains))
        .toList();
  }

  NodePattern first() {
    return (NodePattern) nodes.getFirst();
  }

  NodePattern last() {
    return (NodePattern) nodes.getLast();
  }
}
