package io.phenixdb.executor.function.xml;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javax.xml.XMLConstants;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Attr;
import org.w3c.dom.DocumentType;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/**
 * The axes of XPath 1.0, section 2.2. The attribute that declares a namespace stands for the
 * namespace's node.
 */
enum PathAxis {
  SELF,
  CHILD,
  DESCENDANT,
  DESCENDANT_OR_SELF,
  ATTRIBUTE,
  NAMESPACE,
  FOLLOWING,
  FOLLOWING_SIBLING,
  PARENT,
  ANCESTOR,
  ANCESTOR_OR_SELF,
  PRECEDING,
  PRECEDING_SIBLING;

  /** Whether it runs against the document order. */
  boolean isReverse() {
    return compareTo(PARENT) >= 0;
  }

  /** Whether it stays within the node at which it begins. */
  boolean descends() {
    return compareTo(ATTRIBUTE) <= 0;
  }

  /** The kind of the nodes that a name selects. */
  short principalKind() {
    return this == ATTRIBUTE || this == NAMESPACE ? Node.ATTRIBUTE_NODE : Node.ELEMENT_NODE;
  }

  /** Visits the nodes on the axis, the nearest first. */
  void forEach(Node node, Consumer<Node> visitor) {
    switch (this) {
      case SELF -> visitor.accept(node);
      case CHILD -> siblings(node instanceof Attr ? null : node.getFirstChild(), true, visitor);
      case DESCENDANT -> CHILD.forEach(node, child -> DESCENDANT_OR_SELF.forEach(child, visitor));
      case DESCENDANT_OR_SELF -> {
        visitor.accept(node);
        DESCENDANT.forEach(node, visitor);
      }
      case ATTRIBUTE -> attributes(node, false, visitor);
      case NAMESPACE -> namespaces(node, visitor);
      case FOLLOWING -> following(node, visitor);
      case FOLLOWING_SIBLING -> siblings(node.getNextSibling(), true, visitor);
      case PARENT -> {
        if (parent(node) instanceof Node parent) {
          visitor.accept(parent);
        }
      }
      case ANCESTOR -> PARENT.forEach(node, parent -> ANCESTOR_OR_SELF.forEach(parent, visitor));
      case ANCESTOR_OR_SELF -> {
        visitor.accept(node);
        ANCESTOR.forEach(node, visitor);
      }
      case PRECEDING ->
          ANCESTOR_OR_SELF.forEach(
              node, up -> PRECEDING_SIBLING.forEach(up, sibling -> backwards(sibling, visitor)));
      case PRECEDING_SIBLING -> siblings(node.getPreviousSibling(), false, visitor);
    }
  }

  /** The parent of a node, which for an attribute is its element. */
  static @Nullable Node parent(Node node) {
    return node instanceof Attr attribute ? attribute.getOwnerElement() : node.getParentNode();
  }

  /** The document of a node. */
  static Node root(Node node) {
    return Objects.requireNonNullElse(node.getOwnerDocument(), node);
  }

  /** Whether a node is an attribute that declares a namespace. */
  static boolean isDeclaration(Node node) {
    return XMLConstants.XMLNS_ATTRIBUTE_NS_URI.equals(node.getNamespaceURI());
  }

  /** Visits either the declarations of namespaces in a node's tag, or its other attributes. */
  static void attributes(Node node, boolean declarations, Consumer<Node> visitor) {
    NamedNodeMap all = node.hasAttributes() ? node.getAttributes() : null;
    for (int i = 0; all != null && i < all.getLength(); i++) {
      if (isDeclaration(all.item(i)) == declarations) {
        visitor.accept(all.item(i));
      }
    }
  }

  private static void siblings(@Nullable Node first, boolean forward, Consumer<Node> visitor) {
    Node node = first;
    while (node != null) {
      if (!(node instanceof DocumentType)) {
        visitor.accept(node);
      }
      node = forward ? node.getNextSibling() : node.getPreviousSibling();
    }
  }

  private static void following(Node node, Consumer<Node> visitor) {
    if (node instanceof Attr attribute) {
      DESCENDANT.forEach(attribute.getOwnerElement(), visitor);
    }
    ANCESTOR_OR_SELF.forEach(
        node,
        up -> FOLLOWING_SIBLING.forEach(up, next -> DESCENDANT_OR_SELF.forEach(next, visitor)));
  }

  private static void backwards(Node node, Consumer<Node> visitor) {
    List<Node> all = new ArrayList<>();
    DESCENDANT_OR_SELF.forEach(node, all::add);
    all.reversed().forEach(visitor);
  }

  private static void namespaces(Node node, Consumer<Node> visitor) {
    Set<String> seen = new HashSet<>();
    for (Node up = node; up != null && node.getNodeType() == Node.ELEMENT_NODE; up = parent(up)) {
      attributes(
          up,
          true,
          declaration -> {
            if (seen.add(declaration.getNodeName()) && !declaration.getNodeValue().isEmpty()) {
              visitor.accept(declaration);
            }
          });
    }
  }
}
