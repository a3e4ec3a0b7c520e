package io.phenixdb.executor.value.xml;

import io.phenixdb.storage.column.type.ExtendedValues;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.XMLConstants;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Checks and parses XML. The JDK's parser builds trees, and checks the texts that {@link
 * XmlScanner} cannot. It is set up to read no external entity or DTD, and to bound nesting and
 * entity expansion. Thread-safe.
 */
public final class XmlText {
  static final int MAX_DEPTH = 257;
  private static final int MAX_EXPANSIONS = 64_000;
  private static final int MAX_EXPANDED_CHARACTERS = 10_000_000;
  private static final Pattern DECLARATION = Pattern.compile("\\A<\\?xml\\s[^>]*\\?>");
  private static final Pattern OF_VERSION_1_0 =
      Pattern.compile(
          "<\\?xml\\s+version\\s*=\\s*([\"'])1\\.0\\1"
              + "(?:\\s+encoding\\s*=\\s*([\"'])[A-Za-z][\\w.-]*\\2)?"
              + "(?:\\s+standalone\\s*=\\s*([\"'])(?:yes|no)\\3)?\\s*\\?>");

  /**
   * A new parser costs more than a short text, so each thread keeps one. It is dropped after an
   * error, a DTD or a longer text, which leave state or large buffers in it.
   */
  private static final int MAX_KEPT_CHARACTERS = 1 << 14;

  private static final ThreadLocal<DocumentBuilder> PLAIN_PARSER =
      ThreadLocal.withInitial(() -> newParser(false));
  private static final ThreadLocal<DocumentBuilder> NAMESPACE_PARSER =
      ThreadLocal.withInitial(() -> newParser(true));

  private XmlText() {}

  /** The stored value of a well-formed text. */
  public static byte[] encode(String text) {
    return ExtendedValues.of(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The text of a stored value. */
  public static String decode(byte[] value) {
    return new String(ExtendedValues.key(value), StandardCharsets.UTF_8);
  }

  /** The XML declaration with which a text begins, or the empty string. */
  public static String declaration(String text) {
    if (!text.startsWith("<?xml")) {
      return "";
    }
    Matcher found = DECLARATION.matcher(text);
    return found.lookingAt() ? found.group() : "";
  }

  /** A text without its XML declaration. */
  public static String body(String text) {
    return text.substring(declaration(text).length());
  }

  /** Why a text is no document, or no content fragment either; null if it is well-formed. */
  public static @Nullable String fault(String text, boolean document) {
    String declaration = declaration(text);
    boolean plain =
        !text.contains("<!DOCTYPE")
            && (declaration.isEmpty() || OF_VERSION_1_0.matcher(declaration).matches());
    return plain
        ? XmlScanner.fault(text.substring(declaration.length()), document)
        : faultOfParser(text, document);
  }

  /** The same by the JDK's parser, which also reads a DTD and other versions of XML. */
  static @Nullable String faultOfParser(String text, boolean document) {
    try {
      var _ = parse(document ? text : declaration(text) + "<_>" + body(text) + "</_>", false);
      return null;
    } catch (SAXException e) {
      // A document with a DOCTYPE cannot be wrapped in an element.
      return !document && faultOfParser(text, true) == null ? null : String.valueOf(e.getMessage());
    }
  }

  /** The stored value of a text; 2200M or 2200N if it has a {@link #fault}. */
  public static byte[] checked(String text, boolean document) {
    if (fault(text, document) instanceof String fault) {
      throw invalid(document, fault);
    }
    return encode(text);
  }

  /** The tree of a document; 2200M for any other text. */
  public static Document document(String text) {
    try {
      return parse(text, true);
    } catch (SAXException e) {
      throw invalid(true, String.valueOf(e.getMessage()));
    }
  }

  private static DatabaseException invalid(boolean document, String fault) {
    return document
        ? new DatabaseException(SqlState.INVALID_XML_DOCUMENT, "invalid XML document: " + fault)
        : new DatabaseException(SqlState.INVALID_XML_CONTENT, "invalid XML content: " + fault);
  }

  private static Document parse(String text, boolean namespaces) throws SAXException {
    ThreadLocal<DocumentBuilder> kept = namespaces ? NAMESPACE_PARSER : PLAIN_PARSER;
    boolean keep = false;
    try {
      Document document = kept.get().parse(new InputSource(new StringReader(text)));
      keep = text.length() <= MAX_KEPT_CHARACTERS && document.getDoctype() == null;
      return document;
    } catch (IOException e) {
      throw new SAXException(e);
    } finally {
      if (!keep) {
        kept.remove();
      }
    }
  }

  private static DocumentBuilder newParser(boolean namespaces) {
    DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultInstance();
    factory.setNamespaceAware(namespaces);
    factory.setCoalescing(true);
    factory.setAttribute(XMLConstants.ACCESS_EXTERNAL_DTD, "");
    factory.setAttribute("jdk.xml.maxElementDepth", MAX_DEPTH);
    factory.setAttribute("jdk.xml.entityExpansionLimit", MAX_EXPANSIONS);
    factory.setAttribute("jdk.xml.maxGeneralEntitySizeLimit", MAX_EXPANDED_CHARACTERS);
    factory.setAttribute("jdk.xml.totalEntitySizeLimit", MAX_EXPANDED_CHARACTERS);
    try {
      // A kept parser would otherwise collect the names of all documents.
      factory.setFeature("jdk.xml.resetSymbolTable", true);
      factory.setFeature("http://apache.org/xml/features/dom/defer-node-expansion", false);
      DocumentBuilder builder = factory.newDocumentBuilder();
      builder.setEntityResolver((_, _) -> new InputSource(new StringReader("")));
      builder.setErrorHandler(new DefaultHandler());
      return builder;
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A text as character data. */
  public static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\r", "&#x0d;");
  }
}
