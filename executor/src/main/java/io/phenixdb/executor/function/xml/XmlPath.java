package io.phenixdb.executor.function.xml;

import io.phenixdb.executor.value.codec.PostgresNumbers;
import io.phenixdb.executor.value.xml.XmlText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.xml.XMLConstants;
import org.w3c.dom.Node;

/** A compiled XPath 1.0 expression. Immutable. */
final class XmlPath {
  private final PathTerm expression;

  /**
   * Compiles an expression; 22000 if it is invalid.
   *
   * @param namespaces prefixes and URIs in turns
   */
  XmlPath(String text, List<String> namespaces) {
    if (namespaces.size() % 2 != 0) {
      throw new DatabaseException(
          SqlState.DATA_EXCEPTION, "each XML namespace needs a prefix and a URI");
    }
    Map<String, String> uris =
        new HashMap<>(Map.of(XMLConstants.XML_NS_PREFIX, XMLConstants.XML_NS_URI));
    for (int i = 0; i < namespaces.size(); i += 2) {
      uris.putIfAbsent(namespaces.get(i), namespaces.get(i + 1));
    }
    this.expression = XPathParser.parse(text, uris);
  }

  /** The selected nodes in document order, or one string, number or Boolean. */
  List<?> select(Node context, Runnable checkCancelled) {
    Object result = expression.value(new PathTerm.Focus(context, 1, 1, checkCancelled));
    return result instanceof NodeSet set ? set.nodes() : List.of(result);
  }

  /** The string value of a selected item. */
  static String string(Object item) {
    return switch (item) {
      case Node node -> PathValues.text(node);
      case Double number -> PostgresNumbers.of(number);
      default -> item.toString();
    };
  }

  /** A selected item as XML content. */
  static String markup(Object item) {
    return item instanceof Node node ? XmlMarkup.of(node) : XmlText.escaped(string(item));
  }
}
