package io.phenixdb.executor.function.xml;

import io.phenixdb.executor.function.xml.PathTerm.Focus;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.w3c.dom.Node;

/** A location step of XPath 1.0, section 2.1. Immutable. */
record PathStep(PathAxis axis, Predicate<Node> test, List<PathTerm> predicates) {
  /** The step that {@code //} abbreviates. */
  static final PathStep ANY_DEPTH = anyNode(PathAxis.DESCENDANT_OR_SELF);

  /** The step that selects all nodes on an axis. */
  static PathStep anyNode(PathAxis axis) {
    return new PathStep(axis, _ -> true, List.of());
  }

  /** The nodes that the step reaches from any of some nodes. */
  NodeSet from(NodeSet origins, Focus focus) {
    boolean inOrder =
        origins.nodes().size() == 1
            ? axis != PathAxis.NAMESPACE
            : axis.descends() && !origins.isNested();
    List<Node> reached = new ArrayList<>();
    int distinct = 0;
    for (Node origin : origins.nodes()) {
      focus.checkCancelled().run();
      List<Node> found = new ArrayList<>();
      axis.forEach(
          origin,
          node -> {
            if (test.test(node)) {
              found.add(node);
            }
          });
      List<Node> kept = filtered(found, predicates, focus);
      reached.addAll(axis.isReverse() ? kept.reversed() : kept);
      // Each origin may reach most of the document, so repetitions must not pile up.
      if (!inOrder && reached.size() > 2 * distinct + origins.nodes().size()) {
        reached = new ArrayList<>(NodeSet.sorted(reached).nodes());
        distinct = reached.size();
      }
    }
    return inOrder ? new NodeSet(reached) : NodeSet.sorted(reached);
  }

  /** The nodes that meet each predicate in turn. A number is compared with the position. */
  static List<Node> filtered(List<Node> nodes, List<PathTerm> predicates, Focus focus) {
    List<Node> kept = nodes;
    for (PathTerm predicate : predicates) {
      List<Node> tested = kept;
      kept = new ArrayList<>();
      for (int i = 0; i < tested.size(); i++) {
        Object value = predicate.value(focus.on(tested.get(i), i + 1, tested.size()));
        if (value instanceof Double position ? position == i + 1 : PathValues.truth(value)) {
          kept.add(tested.get(i));
        }
      }
    }
    return kept;
  }
}
