package io.phenixdb.executor.function.xml;

import static io.phenixdb.executor.function.xml.PathValues.number;
import static io.phenixdb.executor.function.xml.PathValues.truth;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.w3c.dom.Comment;
import org.w3c.dom.Node;
import org.w3c.dom.ProcessingInstruction;
import org.w3c.dom.Text;

/**
 * Compiles an expression of XPath 1.0 by recursive descent, the loosest operators first. There are
 * no variables. Errors are 22000. Used for one text.
 */
final class XPathParser {
  /** Deeper expressions would not fit on the stack. */
  private static final int MAX_DEPTH = 100;

  private static final List<List<String>> OPERATORS =
      List.of(
          List.of("or"),
          List.of("and"),
          List.of("=", "!="),
          List.of("<=", ">=", "<", ">"),
          List.of("+", "-"),
          List.of("*", "div", "mod"));

  private static final Map<String, Predicate<Node>> KINDS =
      Map.of(
          "node", _ -> true,
          "text", Text.class::isInstance,
          "comment", Comment.class::isInstance,
          "processing-instruction", ProcessingInstruction.class::isInstance);

  private static final Map<String, PathAxis> AXES = byName(PathAxis.values());
  private static final Map<String, PathFunction> FUNCTIONS = byName(PathFunction.values());

  private final PathTokens tokens;
  private final Map<String, String> namespaces;
  private int depth;

  private XPathParser(String text, Map<String, String> namespaces) {
    this.tokens = new PathTokens(text);
    this.namespaces = namespaces;
  }

  /** The expression of a text, in which prefixes stand for some namespace URIs. */
  static PathTerm parse(String text, Map<String, String> namespaces) {
    XPathParser parser = new XPathParser(text, namespaces);
    PathTerm whole = parser.expression();
    parser.tokens.expect(PathTokens.END);
    return whole;
  }

  private static <E extends Enum<E>> Map<String, E> byName(E[] constants) {
    return Arrays.stream(constants)
        .collect(
            Collectors.toUnmodifiableMap(
                each -> each.name().toLowerCase(Locale.ROOT).replace('_', '-'), each -> each));
  }

  private PathTerm expression() {
    if (++depth > MAX_DEPTH) {
      throw new DatabaseException(
          SqlState.STATEMENT_TOO_COMPLEX,
          "the XPath expression is nested more than " + MAX_DEPTH + " levels deep");
    }
    PathTerm whole = operations(0);
    depth--;
    return whole;
  }

  private PathTerm operations(int level) {
    if (level == OPERATORS.size()) {
      return signed();
    }
    PathTerm left = operations(level + 1);
    while (OPERATORS.get(level).contains(tokens.peek(0))) {
      left = operation(left, tokens.next(), operations(level + 1));
    }
    return left;
  }

  private static PathTerm operation(PathTerm left, String operator, PathTerm right) {
    return switch (operator) {
      case "or" -> at -> truth(left.value(at)) || truth(right.value(at));
      case "and" -> at -> truth(left.value(at)) && truth(right.value(at));
      case "+" -> at -> number(left.value(at)) + number(right.value(at));
      case "-" -> at -> number(left.value(at)) - number(right.value(at));
      case "*" -> at -> number(left.value(at)) * number(right.value(at));
      case "div" -> at -> number(left.value(at)) / number(right.value(at));
      case "mod" -> at -> number(left.value(at)) % number(right.value(at));
      case "|" -> at -> NodeSet.required(left.value(at)).union(NodeSet.required(right.value(at)));
      default -> at -> PathValues.compare(operator, left.value(at), right.value(at), at);
    };
  }

  private PathTerm signed() {
    if (tokens.take("-")) {
      PathTerm operand = signed();
      return at -> -number(operand.value(at));
    }
    PathTerm union = path();
    while (tokens.take("|")) {
      union = operation(union, "|", path());
    }
    return union;
  }

  private PathTerm path() {
    String first = tokens.peek(0);
    boolean absolute = first.startsWith("/");
    boolean relative = beginsStep(0);
    PathTerm origin =
        absolute || relative
            ? at -> new NodeSet(List.of(absolute ? PathAxis.root(at.node()) : at.node()))
            : filter();
    if (first.equals("/") && !beginsStep(1)) {
      tokens.expect("/");
      return origin;
    }
    List<PathStep> steps = new ArrayList<>(relative ? List.of(step()) : List.of());
    while (tokens.peek(0).startsWith("/")) {
      if (tokens.next().equals("//")) {
        steps.add(PathStep.ANY_DEPTH);
      }
      steps.add(step());
    }
    return steps.isEmpty() ? origin : walk(origin, steps);
  }

  private static PathTerm walk(PathTerm origin, List<PathStep> steps) {
    return at -> {
      NodeSet nodes = NodeSet.required(origin.value(at));
      for (PathStep step : steps) {
        nodes = step.from(nodes, at);
      }
      return nodes;
    };
  }

  private boolean beginsStep(int ahead) {
    String token = tokens.peek(ahead);
    return PathTokens.isName(token)
        ? !tokens.peek(ahead + 1).equals("(") || KINDS.containsKey(token)
        : List.of(".", "..", "@", "*").contains(token);
  }

  private PathStep step() {
    if (tokens.take(".")) {
      return PathStep.anyNode(PathAxis.SELF);
    } else if (tokens.take("..")) {
      return PathStep.anyNode(PathAxis.PARENT);
    }
    PathAxis axis = PathAxis.CHILD;
    if (tokens.take("@")) {
      axis = PathAxis.ATTRIBUTE;
    } else if (tokens.peek(1).equals("::")) {
      axis = known(AXES, tokens.next());
      tokens.expect("::");
    }
    String name = tokens.next();
    return new PathStep(
        axis, tokens.take("(") ? kindTest(name) : nameTest(name, axis), predicates());
  }

  private Predicate<Node> kindTest(String kind) {
    Predicate<Node> test = known(KINDS, kind);
    if (kind.equals("processing-instruction") && PathTokens.isLiteral(tokens.peek(0))) {
      String target = PathTokens.unquoted(tokens.next());
      test = test.and(node -> node.getNodeName().equals(target));
    }
    tokens.expect(")");
    return test;
  }

  private Predicate<Node> nameTest(String name, PathAxis axis) {
    short kind = axis.principalKind();
    if (name.equals("*")) {
      return node -> node.getNodeType() == kind;
    } else if (!PathTokens.isName(name)) {
      throw tokens.invalid();
    }
    int colon = name.indexOf(':');
    String uri = colon < 0 ? null : known(namespaces, name.substring(0, colon));
    String local = name.substring(colon + 1);
    return node ->
        node.getNodeType() == kind
            && (local.equals("*") || local.equals(node.getLocalName()))
            && Objects.equals(uri, axis == PathAxis.NAMESPACE ? null : node.getNamespaceURI());
  }

  private List<PathTerm> predicates() {
    List<PathTerm> predicates = new ArrayList<>();
    while (tokens.take("[")) {
      predicates.add(expression());
      tokens.expect("]");
    }
    return predicates;
  }

  private PathTerm filter() {
    PathTerm primary = primary();
    List<PathTerm> predicates = predicates();
    return predicates.isEmpty()
        ? primary
        : at ->
            new NodeSet(
                PathStep.filtered(NodeSet.required(primary.value(at)).nodes(), predicates, at));
  }

  private PathTerm primary() {
    String token = tokens.next();
    if (token.equals("(")) {
      PathTerm inner = expression();
      tokens.expect(")");
      return inner;
    } else if (PathTokens.isLiteral(token)) {
      String text = PathTokens.unquoted(token);
      return _ -> text;
    } else if (PathTokens.isNumber(token)) {
      Double number = Double.valueOf(token);
      return _ -> number;
    }
    return call(known(FUNCTIONS, token));
  }

  private PathTerm call(PathFunction function) {
    List<PathTerm> arguments = new ArrayList<>();
    tokens.expect("(");
    while (!tokens.take(")")) {
      if (!arguments.isEmpty()) {
        tokens.expect(",");
      }
      arguments.add(expression());
    }
    if (!function.takes(arguments.size())) {
      throw tokens.invalid();
    }
    return at -> function.apply(arguments.stream().map(each -> each.value(at)).toList(), at);
  }

  private <T> T known(Map<String, T> meanings, String name) {
    T meaning = meanings.get(name);
    if (meaning == null) {
      throw tokens.invalid();
    }
    return meaning;
  }
}
