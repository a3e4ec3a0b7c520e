package io.phenixdb.parser.routine;

import io.phenixdb.parser.ParseError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** A cursor over the words, texts and signs of a statement. Confined to one parse. */
final class RoutineReader {
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?:\\s+|--[^\\n]*+|/\\*(?s:.*?)\\*/)*+"
              + "(?:(?<word>[\\p{L}_][\\p{L}\\p{N}_$]*+(?!'))"
              + "|(?<escaped>[eE]'(?:[^'\\\\]|\\\\(?s:.)|'')*+')"
              + "|(?<text>'(?:[^']|'')*+')"
              + "|(?<name>\"(?:[^\"]|\"\")*+\")"
              + "|(?<tag>\\$(?:[\\p{L}_][\\p{L}\\p{N}_]*+)?\\$)"
              + "|(?<number>\\d++(?:\\.(?!\\.))?\\w*+)"
              + "|(?<sign>:=|=>|::|<<|>>|\\.\\.|(?s:.)))");

  /** What a token is. */
  private enum Kind {
    WORD,
    NAME,
    TEXT,
    OTHER
  }

  private record Token(Kind kind, String value, int start, int end) {
    boolean is(String wanted) {
      return kind != Kind.NAME && kind != Kind.TEXT && value.equalsIgnoreCase(wanted);
    }
  }

  private final String source;
  private final int[] lineBreaks;
  private final List<Token> tokens = new ArrayList<>();
  private int at;
  private boolean shiftsArguments;

  RoutineReader(String source) {
    this.source = source;
    this.lineBreaks =
        IntStream.range(0, source.length()).filter(i -> source.charAt(i) == '\n').toArray();
    Matcher matcher = TOKEN.matcher(source);
    int from = 0;
    while (matcher.find(from) && matcher.start() == from) {
      from = matcher.end();
      if (matcher.group("word") != null) {
        add(Kind.WORD, matcher.group("word"), matcher.start("word"), from);
      } else if (matcher.group("name") != null) {
        String name = matcher.group("name");
        String value = name.substring(1, name.length() - 1).replace("\"\"", "\"");
        add(Kind.NAME, value, matcher.start("name"), from);
      } else if (matcher.group("text") != null) {
        String text = matcher.group("text");
        String value = text.substring(1, text.length() - 1).replace("''", "'");
        add(Kind.TEXT, value, matcher.start("text"), from);
      } else if (matcher.group("tag") != null) {
        from = dollarText(matcher.group("tag"), matcher.start("tag"));
      } else {
        String group = matcher.group("number") != null ? "number" : "sign";
        group = matcher.group("escaped") != null ? "escaped" : group;
        add(Kind.OTHER, matcher.group(group), matcher.start(group), from);
      }
    }
  }

  private void add(Kind kind, String value, int start, int end) {
    tokens.add(new Token(kind, value, start, end));
  }

  private int dollarText(String tag, int start) {
    int end = source.indexOf(tag, start + tag.length());
    if (end < 0) {
      throw ParseError.syntax(place(start), "the text after " + tag + " is not closed", null);
    }
    add(Kind.TEXT, source.substring(start + tag.length(), end), start, end + tag.length());
    return end + tag.length();
  }

  /** Whether nothing is left. */
  boolean atEnd() {
    return at == tokens.size();
  }

  /** Whether some words or signs come next. */
  boolean sees(String... words) {
    for (int i = 0; i < words.length; i++) {
      if (at + i >= tokens.size() || !tokens.get(at + i).is(words[i])) {
        return false;
      }
    }
    return true;
  }

  /** Passes words or signs if they come next. */
  boolean take(String... words) {
    boolean seen = sees(words);
    at += seen ? words.length : 0;
    return seen;
  }

  /** Passes words or signs that may be left out. */
  void skip(String... words) {
    at += sees(words) ? words.length : 0;
  }

  /** Passes words or signs, or refuses the statement. */
  void expect(String... words) {
    for (String word : words) {
      if (!take(word)) {
        throw unexpected(word);
      }
    }
  }

  /** Whether a word is the last that was passed. */
  boolean follows(String word) {
    return at > 0 && tokens.get(at - 1).is(word);
  }

  /** Whether a word or a name in quotes comes next. */
  boolean seesAnyName() {
    return !atEnd() && (tokens.get(at).kind() == Kind.WORD || tokens.get(at).kind() == Kind.NAME);
  }

  /** Whether a certain name comes next, in quotes or not. */
  boolean seesName(String name) {
    return sees(name) || (seesAnyName() && tokens.get(at).value().equals(name));
  }

  /** The next token as a number of up to four digits. */
  int smallNumber() {
    if (atEnd() || !tokens.get(at).value().matches("[0-9]{1,4}")) {
      throw unexpected("a number");
    }
    return Integer.parseInt(tokens.get(at++).value());
  }

  /** Whether one of some words in lower case is still to come. */
  boolean holdsAny(Set<String> words) {
    return tokens.stream()
        .skip(at)
        .anyMatch(token ->
            token.kind() == Kind.WORD && words.contains(token.value().toLowerCase(Locale.ROOT)));
  }

  /** The line of the next token, from 1. */
  int line() {
    return place().getLineNum();
  }

  ParseError unexpected(String wanted) {
    return ParseError.syntax(
        place(),
        "\""
            + (atEnd() ? "the end" : tokens.get(at).value())
            + "\" does not fit here: expected "
            + wanted,
        null);
  }

  /** The next word as it stands, in lower case. */
  String word() {
    if (atEnd() || tokens.get(at).kind() != Kind.WORD) {
      throw unexpected("a word");
    }
    return tokens.get(at++).value().toLowerCase(Locale.ROOT);
  }

  /** The next name, folded to lower case unless it is in quotes. */
  String name() {
    if (!atEnd() && tokens.get(at).kind() == Kind.NAME) {
      return tokens.get(at++).value();
    }
    return word();
  }

  /** A name with the schema before it, if there is one. */
  List<String> qualifiedName() {
    List<String> names = new ArrayList<>(List.of(name()));
    while (take(".")) {
      names.add(name());
    }
    return List.copyOf(names);
  }

  /** The next text literal, or null. */
  @Nullable String text() {
    return !atEnd() && tokens.get(at).kind() == Kind.TEXT ? tokens.get(at++).value() : null;
  }

  /** The source up to a word or sign outside of parentheses and CASE, or to the end. */
  String until(String... stops) {
    Set<String> wanted = Set.of(stops);
    int first = at;
    int depth = 0;
    while (!atEnd()) {
      Token token = tokens.get(at);
      boolean plain = token.kind() == Kind.WORD || token.kind() == Kind.OTHER;
      String value = plain ? token.value().toLowerCase(Locale.ROOT) : "";
      if ((depth <= 0 && wanted.contains(value)) || (value.equals(";") && wanted.contains(value))) {
        break;
      }
      boolean field = follows(".") || follows("AS");
      depth +=
          switch (field && token.kind() == Kind.WORD && !value.equals("case") ? "" : value) {
            case "(", "[", "case" -> 1;
            case ")", "]", "end" -> -1;
            default -> 0;
          };
      at++;
    }
    return first == at ? "" : source(first, at);
  }

  /** The source of some tokens. The subscripts of TG_ARGV count from 0, so each gets 1 added. */
  private String source(int from, int to) {
    StringBuilder text = new StringBuilder();
    int copied = tokens.get(from).start();
    for (int i = from + 1; shiftsArguments && i < to; i++) {
      if (tokens.get(i).is("[") && tokens.get(i - 1).is("tg_argv")) {
        text.append(source, copied, tokens.get(i).end()).append("1 + ");
        copied = tokens.get(i).end();
      }
    }
    return text.append(source, copied, tokens.get(to - 1).end()).toString();
  }

  /** Says that the text is a body in PL/pgSQL, where TG_ARGV has its meaning. */
  void shiftArguments() {
    shiftsArguments = true;
  }

  /** The position where the cursor stands, for {@link #reset}. */
  int mark() {
    return at;
  }

  /** Goes back to a mark. */
  void reset(int mark) {
    at = mark;
  }

  /** The place of the next token. */
  SqlParserPos place() {
    return place(atEnd() ? source.length() : tokens.get(at).start());
  }

  private SqlParserPos place(int offset) {
    int found = Arrays.binarySearch(lineBreaks, offset);
    int line = 1 + (found < 0 ? -found - 1 : found);
    return new SqlParserPos(line, offset - source.lastIndexOf('\n', offset - 1));
  }
}
