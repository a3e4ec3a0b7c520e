package io.phenixdb.executor.function.xml;

import io.phenixdb.executor.value.xml.XmlText;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.w3c.dom.Comment;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.ProcessingInstruction;

/** Writes a node of a document as XML content. An attribute becomes its value. Used once. */
final class XmlMarkup {
  private final StringBuilder out = new StringBuilder();
  private final Node top;

  private XmlMarkup(Node top) {
    this.top = top;
  }

  static String of(Node node) {
    XmlMarkup markup = new XmlMarkup(node);
    markup.write(node);
    return markup.out.toString();
  }

  private void write(Node node) {
    switch (node) {
      case Document _ -> PathAxis.CHILD.forEach(node, this::write);
      case Element element -> element(element);
      case Comment comment -> out.append("<!--").append(comment.getData()).append("-->");
      case ProcessingInstruction instruction -> {
        out.append("<?").append(instruction.getTarget());
        out.append(instruction.getData().isEmpty() ? "" : " ");
        out.append(instruction.getData()).append("?>");
      }
      default -> out.append(XmlText.escaped(node.getTextContent()));
    }
  }

  private void element(Element element) {
    out.append('<').append(element.getTagName());
    PathAxis.attributes(element, true, this::attribute);
    if (element.isSameNode(top)) {
      inheritedDeclarations().forEach(this::attribute);
    }
    PathAxis.attributes(element, false, this::attribute);
    if (element.hasChildNodes()) {
      out.append('>');
      PathAxis.CHILD.forEach(element, this::write);
      out.append("</").append(element.getTagName()).append('>');
    } else {
      out.append("/>");
    }
  }

  private void attribute(Node attribute) {
    out.append(' ').append(attribute.getNodeName()).append("=\"");
    out.append(XmlConstructors.attribute(XmlText.escaped(attribute.getNodeValue()))).append('"');
  }

  /** The declarations of namespaces above the top element that names within it rely on. */
  private Set<Node> inheritedDeclarations() {
    Set<Node> needed = new LinkedHashSet<>();
    Consumer<Node> resolve =
        named -> {
          if (named.getNamespaceURI() != null) {
            addIfInherited(named, needed);
          }
        };
    PathAxis.DESCENDANT_OR_SELF.forEach(
        top,
        node -> {
          resolve.accept(node);
          PathAxis.ATTRIBUTE.forEach(node, resolve);
        });
    return needed;
  }

  private void addIfInherited(Node named, Set<Node> needed) {
    String name = named.getPrefix() == null ? "xmlns" : "xmlns:" + named.getPrefix();
    boolean above = false;
    for (Node up = named; up != null; up = PathAxis.parent(up)) {
      if (up instanceof Element element && element.hasAttribute(name)) {
        if (above) {
          needed.add(element.getAttributeNode(name));
        }
        return;
      }
      above |= up.isSameNode(top);
    }
  }
}
