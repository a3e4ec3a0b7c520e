package io.phenixdb.executor.function.xml;

import static io.phenixdb.executor.function.xml.PathValues.number;
import static io.phenixdb.executor.function.xml.PathValues.string;
import static io.phenixdb.executor.function.xml.PathValues.truth;

import io.phenixdb.executor.function.xml.PathTerm.Focus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.XMLConstants;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.ProcessingInstruction;

/** The core functions of XPath 1.0, section 4. A missing first argument is the context node. */
enum PathFunction {
  LAST(0, 0),
  POSITION(0, 0),
  COUNT(1, 1),
  ID(1, 1),
  LOCAL_NAME(0, 1),
  NAMESPACE_URI(0, 1),
  NAME(0, 1),
  STRING(0, 1),
  CONCAT(2, Integer.MAX_VALUE),
  STARTS_WITH(2, 2),
  CONTAINS(2, 2),
  SUBSTRING_BEFORE(2, 2),
  SUBSTRING_AFTER(2, 2),
  SUBSTRING(2, 3),
  STRING_LENGTH(0, 1),
  NORMALIZE_SPACE(0, 1),
  TRANSLATE(3, 3),
  BOOLEAN(1, 1),
  NOT(1, 1),
  TRUE(0, 0),
  FALSE(0, 0),
  LANG(1, 1),
  NUMBER(0, 1),
  SUM(1, 1),
  FLOOR(1, 1),
  CEILING(1, 1),
  ROUND(1, 1);

  private static final Pattern BLANKS = Pattern.compile("[ \t\r\n]+");

  private final int minArguments;
  private final int maxArguments;

  PathFunction(int minArguments, int maxArguments) {
    this.minArguments = minArguments;
    this.maxArguments = maxArguments;
  }

  boolean takes(int arguments) {
    return arguments >= minArguments && arguments <= maxArguments;
  }

  /** The result for the values of the arguments. */
  Object apply(List<Object> all, Focus focus) {
    Object first = all.isEmpty() ? new NodeSet(List.of(focus.node())) : all.getFirst();
    return switch (this) {
      case LAST -> (double) focus.size();
      case POSITION -> (double) focus.position();
      case COUNT -> (double) NodeSet.required(first).nodes().size();
      case ID -> identified(first, (Document) PathAxis.root(focus.node()));
      case LOCAL_NAME, NAMESPACE_URI, NAME ->
          NodeSet.required(first).nodes().stream().findFirst().map(this::nameOf).orElse("");
      case STRING -> string(first);
      case CONCAT -> all.stream().map(PathValues::string).collect(Collectors.joining());
      case STARTS_WITH -> string(first).startsWith(string(all.get(1)));
      case CONTAINS -> string(first).contains(string(all.get(1)));
      case SUBSTRING_BEFORE, SUBSTRING_AFTER -> beside(string(first), string(all.get(1)));
      case SUBSTRING -> substring(all);
      case STRING_LENGTH -> (double) string(first).codePoints().count();
      case NORMALIZE_SPACE -> words(string(first)).collect(Collectors.joining(" "));
      case TRANSLATE -> translated(string(first), string(all.get(1)), string(all.get(2)));
      case BOOLEAN -> truth(first);
      case NOT -> !truth(first);
      case TRUE -> true;
      case FALSE -> false;
      case LANG -> hasLanguage(focus.node(), string(first));
      case NUMBER -> number(first);
      case SUM ->
          NodeSet.required(first).nodes().stream()
              .mapToDouble(node -> number(PathValues.text(node)))
              .reduce(0, Double::sum);
      case FLOOR -> Math.floor(number(first));
      case CEILING -> Math.ceil(number(first));
      case ROUND -> round(number(first));
    };
  }

  private String nameOf(Node node) {
    if (this == NAMESPACE_URI) {
      return PathAxis.isDeclaration(node) ? "" : Objects.toString(node.getNamespaceURI(), "");
    } else if (PathAxis.isDeclaration(node)) {
      return node.getPrefix() == null ? "" : node.getLocalName();
    } else if (node instanceof ProcessingInstruction instruction) {
      return instruction.getTarget();
    }
    return node.getLocalName() == null
        ? ""
        : this == NAME ? node.getNodeName() : node.getLocalName();
  }

  private String beside(String text, String separator) {
    int at = text.indexOf(separator);
    if (at < 0) {
      return "";
    }
    return this == SUBSTRING_BEFORE
        ? text.substring(0, at)
        : text.substring(at + separator.length());
  }

  private static Stream<String> words(String text) {
    return BLANKS.splitAsStream(text).filter(word -> !word.isEmpty());
  }

  private static NodeSet identified(Object ids, Document document) {
    Stream<String> texts =
        ids instanceof NodeSet set
            ? set.nodes().stream().map(PathValues::text)
            : Stream.of(string(ids));
    List<Node> found = new ArrayList<>();
    texts
        .flatMap(PathFunction::words)
        .flatMap(id -> Stream.ofNullable(document.getElementById(id)))
        .forEach(found::add);
    return NodeSet.sorted(found);
  }

  private static String substring(List<Object> arguments) {
    double from = round(number(arguments.get(1)));
    double to = arguments.size() > 2 ? from + round(number(arguments.get(2))) : Double.MAX_VALUE;
    int[] characters = string(arguments.getFirst()).codePoints().toArray();
    StringBuilder part = new StringBuilder();
    for (int position = 1; position <= characters.length; position++) {
      if (position >= from && position < to) {
        part.appendCodePoint(characters[position - 1]);
      }
    }
    return part.toString();
  }

  private static String translated(String text, String from, String to) {
    int[] replacements = to.codePoints().toArray();
    StringBuilder result = new StringBuilder();
    for (int character : text.codePoints().toArray()) {
      int at = from.indexOf(character);
      if (at < 0) {
        result.appendCodePoint(character);
      } else if (from.codePointCount(0, at) < replacements.length) {
        result.appendCodePoint(replacements[from.codePointCount(0, at)]);
      }
    }
    return result.toString();
  }

  private static boolean hasLanguage(Node node, String wanted) {
    for (Node up = node; up != null; up = PathAxis.parent(up)) {
      if (up instanceof Element element
          && element.hasAttributeNS(XMLConstants.XML_NS_URI, "lang")) {
        String language = element.getAttributeNS(XMLConstants.XML_NS_URI, "lang") + "-";
        return language.regionMatches(true, 0, wanted + "-", 0, wanted.length() + 1);
      }
    }
    return false;
  }

  /** Halves are rounded up, also in a negative number. */
  private static double round(double number) {
    double below = Math.floor(number);
    return Math.copySign(number - below >= 0.5 ? below + 1 : below, number);
  }
}
