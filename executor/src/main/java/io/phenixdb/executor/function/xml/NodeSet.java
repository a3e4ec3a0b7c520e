package io.phenixdb.executor.function.xml;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/** Distinct nodes of one document, in document order. Confined to the thread of that document. */
record NodeSet(List<Node> nodes) {
  /** The document keeps the numbers of its nodes under this key, once a sort has needed them. */
  private static final String ORDER = "order";

  private record Order(Map<Node, Integer> numbers) {}

  /** A value that must be a set of nodes; 22000 for another. */
  static NodeSet required(Object value) {
    if (value instanceof NodeSet set) {
      return set;
    }
    throw new DatabaseException(
        SqlState.DATA_EXCEPTION, "an XPath expression has another value where it needs nodes");
  }

  /** The set of some nodes in any order, with repetitions. */
  static NodeSet sorted(List<Node> nodes) {
    if (nodes.size() < 2) {
      return new NodeSet(nodes);
    }
    Map<Node, Integer> numbers = numbers(PathAxis.root(nodes.getFirst()));
    return new NodeSet(
        nodes.stream()
            .distinct()
            .sorted(Comparator.comparing(node -> Objects.requireNonNull(numbers.get(node))))
            .toList());
  }

  private static Map<Node, Integer> numbers(Node root) {
    if (root.getUserData(ORDER) instanceof Order known) {
      return known.numbers();
    }
    Map<Node, Integer> numbers = new IdentityHashMap<>();
    PathAxis.DESCENDANT_OR_SELF.forEach(
        root,
        node -> {
          numbers.put(node, numbers.size());
          NamedNodeMap attributes = node.getAttributes();
          for (int i = 0; attributes != null && i < attributes.getLength(); i++) {
            numbers.put(attributes.item(i), numbers.size());
          }
        });
    root.setUserData(ORDER, new Order(numbers), null);
    return numbers;
  }

  /** The nodes of both sets. */
  NodeSet union(NodeSet other) {
    List<Node> both = new ArrayList<>(nodes);
    both.addAll(other.nodes);
    return sorted(both);
  }

  /** Whether one of the nodes lies within another. The next node in order then does so too. */
  boolean isNested() {
    for (int i = 1; i < nodes.size(); i++) {
      for (Node up = PathAxis.parent(nodes.get(i)); up != null; up = PathAxis.parent(up)) {
        if (up.isSameNode(nodes.get(i - 1))) {
          return true;
        }
      }
    }
    return false;
  }
}
