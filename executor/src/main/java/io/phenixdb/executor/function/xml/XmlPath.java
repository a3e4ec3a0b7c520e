package io.phenixdb.executor.function.xml;

import io.phenixdb.executor.value.codec.PostgresNumbers;
import io.phenixdb.executor.value.xml.XmlText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import javax.xml.namespace.NamespaceContext;
import javax.xml.transform.OutputKeys;
import javax.xml.transform.Transformer;
import javax.xml.transform.TransformerException;
import javax.xml.transform.TransformerFactory;
import javax.xml.transform.dom.DOMSource;
import javax.xml.transform.stream.StreamResult;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathExpression;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import javax.xml.xpath.XPathNodes;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.Text;

/** A compiled XPath 1.0 expression. Confined to one thread. */
final class XmlPath {
  /** Paths that only descend from their context node. */
  private static final Pattern DESCENDING = Pattern.compile("\\.|[\\w@*][\\w@*/-]*+(?:\\(\\))?");

  private final String text;
  private final XPathExpression expression;
  private @Nullable Transformer serializer;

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
    this.text = text;
    XPath compiler = XPathFactory.newDefaultInstance().newXPath();
    compiler.setNamespaceContext(new Prefixes(namespaces));
    try {
      this.expression = compiler.compile(text);
    } catch (XPathExpressionException | RuntimeException e) {
      throw invalid(text); // The JDK reports some syntax errors unchecked.
    }
  }

  private static DatabaseException invalid(String text) {
    return new DatabaseException(SqlState.DATA_EXCEPTION, "invalid XPath expression: " + text);
  }

  /** The selected nodes in document order, or one string, number or Boolean. */
  List<Object> select(Node context) {
    Object result;
    try {
      result = expression.evaluateExpression(context).value();
    } catch (XPathExpressionException | RuntimeException e) {
      throw invalid(text);
    }
    if (result instanceof XPathNodes nodes) {
      List<Object> items = new ArrayList<>();
      nodes.forEach(items::add);
      return items;
    }
    return List.of(result);
  }

  /**
   * As {@link #select}, for one of many rows. The JDK indexes a document up to the context node for
   * each evaluation, which a detached copy of the row avoids.
   */
  List<Object> selectIn(Node row) {
    return select(
        row instanceof Element && DESCENDING.matcher(text).matches() ? row.cloneNode(true) : row);
  }

  /** The string value of a selected item. */
  static String string(Object item) {
    return switch (item) {
      case Document document -> document.getDocumentElement().getTextContent();
      case Node node -> node.getTextContent();
      case Double number -> PostgresNumbers.of(number);
      default -> item.toString();
    };
  }

  /** A selected item as XML content. */
  String markup(Object item) {
    if (!(item instanceof Node node) || item instanceof Attr || item instanceof Text) {
      return XmlText.escaped(string(item));
    }
    StringWriter out = new StringWriter();
    try {
      if (serializer == null) {
        serializer = TransformerFactory.newDefaultInstance().newTransformer();
        serializer.setOutputProperty(OutputKeys.METHOD, "xml");
        serializer.setOutputProperty(OutputKeys.OMIT_XML_DECLARATION, "yes");
      }
      serializer.transform(new DOMSource(node), new StreamResult(out));
    } catch (TransformerException e) {
      throw new IllegalStateException(e);
    }
    return out.toString();
  }

  /** Prefixes and URIs in turns. */
  private record Prefixes(List<String> pairs) implements NamespaceContext {
    private Stream<String> partners(String known, int side) {
      return IntStream.iterate(side, i -> i < pairs.size(), i -> i + 2)
          .filter(i -> pairs.get(i).equals(known))
          .mapToObj(i -> pairs.get(i ^ 1));
    }

    @Override
    public String getNamespaceURI(String prefix) {
      return prefix.equals(XMLConstants.XML_NS_PREFIX)
          ? XMLConstants.XML_NS_URI
          : partners(prefix, 0).findFirst().orElse(XMLConstants.NULL_NS_URI);
    }

    @Override
    public @Nullable String getPrefix(String uri) {
      return partners(uri, 1).findFirst().orElse(null);
    }

    @Override
    public Iterator<String> getPrefixes(String uri) {
      return partners(uri, 1).iterator();
    }
  }
}
