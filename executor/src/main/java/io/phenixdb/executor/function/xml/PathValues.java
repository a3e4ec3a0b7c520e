package io.phenixdb.executor.function.xml;

import io.phenixdb.executor.function.xml.PathTerm.Focus;
import java.math.BigDecimal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.w3c.dom.Document;
import org.w3c.dom.Node;

/** Converts and compares the values of XPath 1.0, as its sections 3.4 and 4 say. Stateless. */
final class PathValues {
  /** PostgreSQL's library also reads an exponent. */
  private static final Pattern NUMBER =
      Pattern.compile("\\s*+(-?(?:\\d++(?:\\.\\d*+)?|\\.\\d++)(?:[eE][-+]?\\d++)?)\\s*+");

  private PathValues() {}

  /** The string value of a node. */
  static String text(Node node) {
    return (node instanceof Document document ? document.getDocumentElement() : node)
        .getTextContent();
  }

  static String string(Object value) {
    return switch (value) {
      case NodeSet set -> set.nodes().isEmpty() ? "" : text(set.nodes().getFirst());
      case Double number when Double.isFinite(number) ->
          BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
      default -> value.toString();
    };
  }

  static double number(Object value) {
    if (value instanceof Double number) {
      return number;
    } else if (value instanceof Boolean truth) {
      return truth ? 1 : 0;
    }
    Matcher digits = NUMBER.matcher(string(value));
    return digits.matches() ? Double.parseDouble(digits.group(1)) : Double.NaN;
  }

  static boolean truth(Object value) {
    return switch (value) {
      case NodeSet set -> !set.nodes().isEmpty();
      case Double number -> number != 0 && !number.isNaN();
      case Boolean truth -> truth;
      default -> !value.toString().isEmpty();
    };
  }

  /** A comparison. For a set of nodes it holds if it does for the text of any of them. */
  static boolean compare(String operator, Object left, Object right, Focus focus) {
    if (left instanceof NodeSet set) {
      focus.checkCancelled().run();
      return right instanceof Boolean
          ? compare(operator, truth(set), right, focus)
          : set.nodes().stream().anyMatch(node -> compare(operator, text(node), right, focus));
    } else if (right instanceof NodeSet set) {
      focus.checkCancelled().run();
      return left instanceof Boolean
          ? compare(operator, left, truth(set), focus)
          : set.nodes().stream().anyMatch(node -> compare(operator, left, text(node), focus));
    }
    return switch (operator) {
      case "=" -> areEqual(left, right);
      case "!=" -> !areEqual(left, right);
      case "<" -> number(left) < number(right);
      case "<=" -> number(left) <= number(right);
      case ">" -> number(left) > number(right);
      default -> number(left) >= number(right);
    };
  }

  private static boolean areEqual(Object left, Object right) {
    if (left instanceof Boolean || right instanceof Boolean) {
      return truth(left) == truth(right);
    }
    return left instanceof Double || right instanceof Double
        ? number(left) == number(right)
        : left.equals(right);
  }
}
