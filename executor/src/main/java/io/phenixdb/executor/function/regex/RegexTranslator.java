package io.phenixdb.executor.function.regex;

import io.phenixdb.storage.error.DatabaseException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Translates PostgreSQL's advanced regular expressions into the syntax that RE2/J and {@code
 * java.util.regex} share. RE2's {@code \b}, {@code \B}, {@code \z}, {@code \p{...}}, {@code \Q},
 * named groups and inner flags keep their meaning. Used for one pattern.
 */
final class RegexTranslator {
  private static final String WORD = "\\p{L}\\p{N}_";
  private static final String WORD_START = "(?:(?<![" + WORD + "])(?=[" + WORD + "]))";
  private static final String WORD_END = "(?:(?<=[" + WORD + "])(?![" + WORD + "]))";
  private static final String WORD_EDGE = "(?=" + WORD_START + "|" + WORD_END + ")";
  private static final List<String> LOOKAROUNDS = List.of("?=", "?!", "?<=", "?<!");
  private static final int MAX_NESTING = 1_000;

  /**
   * An empty lookahead. With transparent bounds it asks for the length of the text, so that the
   * {@link StepBudget} also counts branches that read no character.
   */
  private static final String TICK = "(?=)";

  /** What {@link #openGroups} holds for groups without a number. */
  private static final int PLAIN_GROUP = 0;

  private static final int LOOKAROUND = -1;

  /**
   * A translated pattern.
   *
   * @param options those that were given, changed by the flags at the start of the pattern
   * @param watched the pattern with the {@link #TICK}s that the backtracking matcher needs
   * @param backtracks whether it has back references or lookaround, which RE2 lacks
   * @param lazy whether it has a non-greedy quantifier
   */
  record Translation(
      String pattern, RegexOptions options, String watched, boolean backtracks, boolean lazy) {}

  private final String pattern;

  /** Written at each point where the matcher may branch; see {@link #TICK}. */
  private final String tick;

  private final StringBuilder out = new StringBuilder();
  private final Deque<Integer> openGroups = new ArrayDeque<>();
  private RegexOptions options;
  private int at;
  private int groups;
  private boolean backtracks;
  private boolean lazy;
  private boolean innerFlags;

  private RegexTranslator(String pattern, RegexOptions options, String tick) {
    this.tick = tick;
    this.pattern = pattern;
    this.options = options;
  }

  /** Translates a pattern; 2201B if it is malformed. The engines find the remaining faults. */
  static Translation translate(String pattern, RegexOptions options) {
    RegexTranslator plain = translated(pattern, options, "");
    RegexTranslator watched = plain.backtracks ? translated(pattern, options, TICK) : plain;
    return new Translation(
        plain.out.toString(), plain.options, watched.out.toString(), plain.backtracks, plain.lazy);
  }

  private static RegexTranslator translated(String pattern, RegexOptions options, String tick) {
    RegexTranslator translator = new RegexTranslator(pattern, options, tick);
    if (!options.literal()) {
      translator.prefix();
    }
    while (translator.at < pattern.length()) {
      translator.item();
    }
    return translator;
  }

  /** {@code ***=}, {@code ***:} and flags such as {@code (?ix)}. */
  private void prefix() {
    if (take("***=")) {
      options = options.with("q");
      return;
    }
    take("***:");
    int end = at + 2;
    while (end < pattern.length() && "bceimnpqstwx".indexOf(pattern.charAt(end)) >= 0) {
      end++;
    }
    if (pattern.startsWith("(?", at) && end > at + 2 && pattern.startsWith(")", end)) {
      options = options.with(pattern.substring(at + 2, end));
      at = end + 1;
    }
  }

  private void item() {
    int c = next();
    if (options.literal()) {
      literal(c);
    } else if (options.expanded() && c == '#') {
      until("\n");
    } else if (!options.expanded() || !Character.isWhitespace(c)) {
      switch (c) {
        case '\\' -> escape();
        case '[' -> bracket();
        case '(' -> openGroup();
        case ')' -> closeGroup();
        case '*', '+', '?' -> quantifier(Character.toString(c));
        case '{' -> brace();
        case '$' -> out.append(options.multiline() || innerFlags ? "$" : "\\z");
        case '^', '.', '|' -> out.appendCodePoint(c);
        default -> literal(c);
      }
    }
  }

  private void literal(int c) {
    if (Character.isLetterOrDigit(c)) {
      out.appendCodePoint(c);
    } else {
      out.append("\\x{").append(Integer.toHexString(c)).append('}');
    }
  }

  private void brace() {
    if (at == pattern.length() || !isDigit(pattern.charAt(at), 10)) {
      literal('{');
      return;
    }
    String counts = "{" + number(10, 1, 4);
    if (take(",")) {
      counts += pattern.startsWith("}", at) ? "," : "," + number(10, 1, 4);
    }
    if (!take("}")) {
      throw invalid("a repetition count is not closed by }");
    }
    quantifier(counts + "}");
  }

  private void quantifier(String text) {
    out.append(text);
    if (take("?")) {
      out.append('?');
      lazy = true;
    }
    if (at < pattern.length() && "*+?".indexOf(pattern.charAt(at)) >= 0) {
      throw invalid("a quantifier follows a quantifier");
    }
    out.append(tick);
  }

  private void openGroup() {
    if (openGroups.size() == MAX_NESTING) {
      throw invalid("more than " + MAX_NESTING + " groups are nested");
    }
    if (take("?#")) {
      until(")");
      return;
    }
    for (String lookaround : LOOKAROUNDS) {
      if (take(lookaround)) {
        backtracks = true;
        open("(" + lookaround, LOOKAROUND);
        return;
      }
    }
    if (take("?P<") || take("?<")) {
      until(">");
    } else if (take("?")) {
      innerFlags |= !pattern.startsWith(":", at);
      open("(?" + flagLetters(), PLAIN_GROUP);
      return;
    }
    if (openGroups.contains(LOOKAROUND)) {
      open("(?:", PLAIN_GROUP);
    } else {
      open("(", ++groups);
    }
  }

  /** The {@code i-s} of {@code (?i-s)}, or the {@code i:} of {@code (?i:...)}. */
  private String flagLetters() {
    int start = at;
    while (at < pattern.length() && "imsU-".indexOf(pattern.charAt(at)) >= 0) {
      lazy |= pattern.charAt(at++) == 'U';
    }
    if (!take(":") && (at == start || !pattern.startsWith(")", at))) {
      throw invalid("(? is followed by an unknown option");
    }
    return pattern.substring(start, at);
  }

  private void open(String text, int group) {
    out.append(text).append(pattern.startsWith(")", at) && group == PLAIN_GROUP ? "" : tick);
    openGroups.push(group);
  }

  private void closeGroup() {
    if (openGroups.poll() == null) {
      throw invalid("the parentheses are not balanced");
    }
    out.append(')');
  }

  private void escape() {
    int c = next();
    switch (c) {
      case 'w' -> out.append("[" + WORD + "]");
      case 'W' -> out.append("[^" + WORD + "]");
      case 'd', 'D', 's', 'S', 'A', 'z' -> out.append('\\').appendCodePoint(c);
      case 'b', 'B' -> asciiBoundary(c);
      case 'Z' -> out.append("\\z");
      case 'm' -> constraint(WORD_START);
      case 'M' -> constraint(WORD_END);
      case 'y' -> constraint(WORD_EDGE);
      case 'Y' -> constraint("(?!" + WORD_EDGE + ")");
      case 'p', 'P' -> property(c);
      case 'Q' -> until("\\E").codePoints().forEach(this::literal);
      case '1', '2', '3', '4', '5', '6', '7', '8', '9' -> backReference();
      default -> literal(character(c));
    }
  }

  /** Without its suffix, the escape would silently mean something else than in PostgreSQL. */
  private void asciiBoundary(int letter) {
    if (!take("{ascii}")) {
      throw invalid(
          "\\b and \\B are no word boundaries in PostgreSQL; write \\y or \\Y for one, and [\\b] for a backspace");
    }
    out.append('\\').appendCodePoint(letter);
  }

  private void constraint(String text) {
    backtracks = true;
    out.append(text);
  }

  private void property(int letter) {
    String name = take("{") ? until("}") : Character.toString(next());
    out.append('\\').appendCodePoint(letter).append('{').append(name).append('}');
  }

  /** Several digits that name no group are an octal character code. */
  private void backReference() {
    int start = --at;
    int group = number(10, 1, 3);
    if (group > groups && at > start + 1) {
      at = start;
      literal(number(8, 1, 3));
    } else if (group > groups || openGroups.contains(group) || openGroups.contains(LOOKAROUND)) {
      throw invalid("the back reference \\" + group + " is not valid here");
    } else {
      constraint("(?:\\" + group + ")");
    }
  }

  /** The character that an escape stands for, by the character after its backslash. */
  private int character(int c) {
    return switch (c) {
      case 'a' -> 0x07;
      case 'b' -> '\b';
      case 'B' -> '\\';
      case 'c' -> next() & 0x1f;
      case 'e' -> 0x1b;
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'v' -> 0x0b;
      case 'u' -> number(16, 4, 4);
      case 'U' -> number(16, 8, 8);
      case 'x' -> hexadecimal();
      case '0', '1', '2', '3' -> {
        at--;
        yield number(8, 1, 3);
      }
      default -> {
        if (c < 0x80 && Character.isLetterOrDigit(c)) {
          throw invalid("\\" + Character.toString(c) + " is no escape");
        }
        yield c;
      }
    };
  }

  private int hexadecimal() {
    boolean braces = take("{");
    int code = number(16, 1, 8);
    if (braces && !take("}")) {
      throw invalid("\\x{ is not closed");
    }
    return code;
  }

  private int number(int radix, int minDigits, int maxDigits) {
    int start = at;
    while (at < pattern.length() && at - start < maxDigits && isDigit(pattern.charAt(at), radix)) {
      at++;
    }
    long value =
        at - start < minDigits ? Long.MAX_VALUE : Long.parseLong(pattern, start, at, radix);
    if (value > Character.MAX_CODE_POINT) {
      throw invalid("the number at position " + (start + 1) + " is not valid");
    }
    return (int) value;
  }

  private static boolean isDigit(char c, int radix) {
    return c < 0x80 && Character.digit(c, radix) >= 0;
  }

  private void bracket() {
    if (take("[:<:]]") || take("[:>:]]")) {
      constraint(pattern.startsWith("<:]]", at - 4) ? WORD_START : WORD_END);
      return;
    }
    out.append(!take("^") ? "[" : options.dotAll() ? "[^" : "[^\\n");
    do {
      if (!bracketClass()) {
        literal(bracketCharacter());
        if (!pattern.startsWith("-]", at) && take("-")) {
          out.append('-');
          literal(bracketCharacter());
        }
      }
    } while (!take("]"));
    out.append(']');
  }

  /** Translates a class such as {@code [:alpha:]} or {@code \d} if one is next. */
  private boolean bracketClass() {
    if (take("[:")) {
      out.append(namedClass(until(":]")));
    } else if (take("\\w")) {
      out.append(WORD);
    } else if (take("\\p") || take("\\P")) {
      property(pattern.charAt(at - 1));
    } else if (take("\\d") || take("\\D") || take("\\s") || take("\\S") || take("\\W")) {
      out.append(pattern, at - 2, at);
    } else {
      return false;
    }
    return true;
  }

  private int bracketCharacter() {
    if (take("[.") || take("[=")) {
      String element = until(pattern.charAt(at - 1) + "]");
      if (element.codePointCount(0, element.length()) != 1) {
        throw invalid("the collating element " + element + " is not one character");
      }
      return element.codePointAt(0);
    }
    int c = next();
    return c == '\\' ? character(next()) : c;
  }

  private String namedClass(String name) {
    return switch (name) {
      case "alpha" -> "\\p{L}";
      case "alnum" -> "\\p{L}\\p{N}";
      case "upper" -> "\\p{Lu}";
      case "lower" -> "\\p{Ll}";
      case "word" -> WORD;
      case "digit" -> "0-9";
      case "xdigit" -> "0-9A-Fa-f";
      case "space" -> "\\t-\\r ";
      case "blank" -> "\\t ";
      case "punct" -> "\\p{P}\\p{S}";
      case "graph" -> "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}";
      case "print" -> "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}\\p{Zs}";
      case "cntrl" -> "\\p{Cc}";
      case "ascii" -> "\\x{0}-\\x{7f}";
      default -> throw invalid("there is no character class " + name);
    };
  }

  private int next() {
    if (at == pattern.length()) {
      throw invalid("it ends inside an escape or brackets");
    }
    int c = pattern.codePointAt(at);
    at += Character.charCount(c);
    return c;
  }

  private boolean take(String text) {
    boolean found = pattern.startsWith(text, at);
    at += found ? text.length() : 0;
    return found;
  }

  /** Takes the text up to a delimiter, and the delimiter; without one, the rest of the pattern. */
  private String until(String delimiter) {
    int start = at;
    int end = pattern.indexOf(delimiter, at);
    at = end < 0 ? pattern.length() : end + delimiter.length();
    return pattern.substring(start, end < 0 ? at : end);
  }

  private DatabaseException invalid(String reason) {
    return Regex.invalid(pattern, reason);
  }
}
