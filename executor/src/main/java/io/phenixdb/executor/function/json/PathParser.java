package io.phenixdb.executor.function.json;

import io.phenixdb.executor.function.json.PathExpression.Condition;
import io.phenixdb.executor.function.regex.Regex;
import io.phenixdb.executor.function.regex.RegexOptions;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the text of a JSON path by recursive descent, the loosest operators first. Errors are
 * 42601, or 22P02 for an empty text. Used for one text.
 */
final class PathParser {
  /** Deeper ones would not fit on the stack. */
  private static final int MAX_DEPTH = 100;

  private static final List<String> COMPARISONS =
      List.of("==", "!=", "<>", "<=", ">=", "=", "<", ">");

  private static final Set<String> METHODS =
      Set.of("size", "type", "double", "ceiling", "floor", "abs", "keyvalue");

  private static final Pattern NUMBER =
      Pattern.compile("(?:[0-9]+(?:\\.[0-9]*)?|\\.[0-9]+)(?:[eE][-+]?[0-9]+)?");

  private final String text;
  private final JsonText reader;
  private int at;
  private int depth;
  private int openFilters;

  /** How often the path refers to the whole document, and the members that follow at once. */
  private int roots;

  private final List<String> rootMembers = new ArrayList<>();

  private PathParser(String text) {
    this.text = text;
    this.reader = new JsonText(text);
  }

  static JsonPath parse(String text) {
    return new PathParser(text).path();
  }

  /** The top-level members that a path reads; null if it may read others too, or is invalid. */
  static @Nullable List<String> rootMembers(String text) {
    PathParser parser = new PathParser(text);
    try {
      var _ = parser.path();
    } catch (DatabaseException invalid) {
      return null; // Its evaluation reports the error.
    }
    // The ids that keyvalue() gives depend on all members.
    return parser.rootMembers.size() == parser.roots
            && !text.toLowerCase(Locale.ROOT).contains("keyvalue")
        ? parser.rootMembers
        : null;
  }

  private JsonPath path() {
    if (text.isBlank()) {
      throw new DatabaseException(SqlState.INVALID_TEXT_REPRESENTATION, "the JSON path is empty");
    }
    boolean strict = takeWord("strict");
    if (!strict) {
      takeWord("lax");
    }
    PathExpression expression = either();
    skipBlanks();
    if (at < text.length()) {
      throw unexpected();
    }
    return new JsonPath(expression, strict);
  }

  private PathExpression either() {
    if (++depth > MAX_DEPTH) {
      throw new DatabaseException(
          SqlState.STATEMENT_TOO_COMPLEX,
          "the JSON path is nested more than " + MAX_DEPTH + " levels deep");
    }
    PathExpression left = both();
    while (take("||")) {
      left = new PathExpression.Junction(false, condition(left), condition(both()));
    }
    depth--;
    return left;
  }

  private PathExpression both() {
    PathExpression left = comparison();
    while (take("&&")) {
      left = new PathExpression.Junction(true, condition(left), condition(comparison()));
    }
    return left;
  }

  private PathExpression comparison() {
    if (!ahead("!=") && take("!")) {
      return new PathExpression.Not(condition(primary()));
    }
    PathExpression left = sum();
    for (String operator : COMPARISONS) {
      if (take(operator)) {
        return new PathExpression.Comparison(operator, left, sum());
      }
    }
    if (takeWord("starts")) {
      requireWord("with");
      return new PathExpression.StartsWith(left, primary());
    }
    if (takeWord("like_regex")) {
      String pattern = quoted();
      return new PathExpression.Matches(left, pattern(pattern, takeWord("flag") ? quoted() : ""));
    }
    if (left instanceof Condition condition && takeWord("is")) {
      requireWord("unknown");
      return new PathExpression.IsUnknown(condition);
    }
    return left;
  }

  private Condition condition(PathExpression expression) {
    if (expression instanceof Condition condition) {
      return condition;
    }
    throw error("a condition such as @.a == 1 is expected before position " + (at + 1));
  }

  private PathExpression sum() {
    PathExpression left = product();
    while (true) {
      if (take("+")) {
        left = new PathExpression.Arithmetic('+', left, product());
      } else if (take("-")) {
        left = new PathExpression.Arithmetic('-', left, product());
      } else {
        return left;
      }
    }
  }

  private PathExpression product() {
    PathExpression left = signed();
    while (true) {
      if (take("*")) {
        left = new PathExpression.Arithmetic('*', left, signed());
      } else if (take("/")) {
        left = new PathExpression.Arithmetic('/', left, signed());
      } else if (take("%")) {
        left = new PathExpression.Arithmetic('%', left, signed());
      } else {
        return left;
      }
    }
  }

  private PathExpression signed() {
    boolean signed = ahead("-") || ahead("+");
    boolean negative = false;
    while (ahead("-") || ahead("+")) {
      negative ^= text.charAt(at++) == '-';
    }
    PathExpression value = steps(primary());
    return signed ? new PathExpression.Signed(value, negative) : value;
  }

  private PathExpression steps(PathExpression start) {
    PathExpression path = start;
    while (true) {
      if (take(".")) {
        path = member(path);
        if (path instanceof PathExpression.Member(PathExpression.Root _, String name)) {
          rootMembers.add(name);
        }
      } else if (take("[")) {
        path = elements(path);
      } else if (take("?")) {
        require("(");
        openFilters++;
        path = new PathExpression.Filter(path, condition(either()));
        openFilters--;
        require(")");
      } else {
        return path;
      }
    }
  }

  private BigDecimal methodArgument(boolean signed) {
    String sign = signed && !take("+") && take("-") ? "-" : "";
    String digits = word();
    if (!digits.matches("[0-9]+")) {
      throw unexpected();
    }
    return PathNumbers.parse(sign + digits);
  }

  private PathExpression member(PathExpression of) {
    if (take("**")) {
      return descendants(of);
    }
    if (take("*")) {
      return new PathExpression.AllMembers(of);
    }
    if (ahead("\"")) {
      return new PathExpression.Member(of, quoted());
    }
    String name = word();
    if (name.isEmpty()) {
      throw unexpected();
    }
    if (!take("(")) {
      return new PathExpression.Member(of, name);
    }
    if (name.equals("datetime")) {
      String template = ahead("\"") ? quoted() : null;
      require(")");
      return new PathExpression.Datetime(of, template);
    }
    if (PathConversions.MAX_ARGUMENTS.get(name) instanceof Integer most) {
      List<BigDecimal> arguments = new ArrayList<>();
      while (arguments.size() < most && (arguments.isEmpty() ? !ahead(")") : take(","))) {
        arguments.add(methodArgument(most > 1));
      }
      require(")");
      return new PathExpression.Conversion(of, name, arguments);
    }
    if (!METHODS.contains(name)) {
      throw Errors.notSupported(
          "the method ." + name + "() of JSON paths is not supported; use " + METHODS);
    }
    require(")");
    return new PathExpression.Method(of, name);
  }

  private PathExpression descendants(PathExpression of) {
    if (!take("{")) {
      return new PathExpression.Descendants(of, 0, PathExpression.Descendants.LAST);
    }
    int min = level();
    int max = takeWord("to") ? level() : min;
    require("}");
    return new PathExpression.Descendants(of, min, max);
  }

  private int level() {
    if (takeWord("last")) {
      return PathExpression.Descendants.LAST;
    }
    String digits = word();
    if (!digits.matches("[0-9]{1,9}")) {
      throw error("a level of .** is a number or last");
    }
    return Integer.parseInt(digits);
  }

  private PathExpression elements(PathExpression of) {
    if (take("*")) {
      require("]");
      return new PathExpression.AllElements(of);
    }
    List<PathExpression.Range> ranges = new ArrayList<>();
    do {
      PathExpression from = either();
      ranges.add(new PathExpression.Range(from, takeWord("to") ? either() : null));
    } while (take(","));
    require("]");
    return new PathExpression.Elements(of, ranges);
  }

  private PathExpression primary() {
    skipBlanks();
    char next = at < text.length() ? text.charAt(at) : '\0';
    switch (next) {
      case '$' -> {
        at++;
        String name = text.startsWith("\"", at) ? quoted() : word();
        roots += name.isEmpty() ? 1 : 0;
        return name.isEmpty() ? new PathExpression.Root() : new PathExpression.Variable(name);
      }
      case '@' -> {
        at++;
        roots += openFilters == 0 ? 1 : 0;
        return new PathExpression.Current();
      }
      case '"' -> {
        int start = at;
        at = reader.skipString(at);
        // A result of the path must have the spelling of JSONB.
        StringBuilder canonical = new StringBuilder();
        JsonText.quote(canonical, reader.string(start));
        return literal(canonical.toString());
      }
      case '(' -> {
        at++;
        PathExpression inner = either();
        require(")");
        return inner;
      }
      default -> {}
    }
    Matcher number = NUMBER.matcher(text).region(at, text.length());
    if (number.lookingAt()) {
      at = number.end();
      return new PathExpression.Literal(PathNumbers.item(PathNumbers.parse(number.group())));
    }
    String word = word();
    return switch (word) {
      case "true", "false", "null" -> literal(word);
      case "last" -> new PathExpression.Last();
      case "exists" -> {
        require("(");
        PathExpression path = either();
        require(")");
        yield new PathExpression.Exists(path);
      }
      default -> {
        at -= word.length();
        throw unexpected();
      }
    };
  }

  private static PathExpression literal(String json) {
    return new PathExpression.Literal(JsonItem.of(json));
  }

  /** The flags are those of XQuery. */
  private Regex pattern(String pattern, String flags) {
    if (!flags.matches("[imqsx]*")) {
      throw error("\"" + flags + "\" are no flags of like_regex: use i, m, q, s");
    }
    boolean literal = flags.contains("q");
    if (flags.contains("x") && !literal) {
      throw Errors.notSupported("the flag x of like_regex is not supported");
    }
    return Regex.compile(
        pattern,
        new RegexOptions(
            flags.contains("i"), flags.contains("s"), flags.contains("m"), false, literal));
  }

  private void skipBlanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }

  private boolean ahead(String symbol) {
    skipBlanks();
    return text.startsWith(symbol, at);
  }

  private boolean take(String symbol) {
    boolean found = ahead(symbol);
    at += found ? symbol.length() : 0;
    return found;
  }

  private void require(String symbol) {
    if (!take(symbol)) {
      throw unexpected();
    }
  }

  private boolean takeWord(String word) {
    skipBlanks();
    int start = at;
    boolean found = word().equals(word);
    at = found ? at : start;
    return found;
  }

  private void requireWord(String word) {
    if (!takeWord(word)) {
      throw unexpected();
    }
  }

  /** Letters, digits and underscores; empty where none are. */
  private String word() {
    int start = at;
    while (at < text.length()
        && (Character.isLetterOrDigit(text.charAt(at)) || text.charAt(at) == '_')) {
      at++;
    }
    return text.substring(start, at);
  }

  private String quoted() {
    if (!ahead("\"")) {
      throw unexpected();
    }
    int start = at;
    at = reader.skipString(at);
    return reader.string(start);
  }

  private DatabaseException unexpected() {
    @Nullable String found = at < text.length() ? text.substring(at, at + 1) : null;
    return error(
        found == null
            ? "it ends too early"
            : "\"" + found + "\" does not fit at position " + (at + 1));
  }

  private DatabaseException error(String reason) {
    return new DatabaseException(
        SqlState.SYNTAX_ERROR, "'" + text + "' is no JSON path: " + reason);
  }
}
