package io.phenixdb.storage.index.text;

import java.util.List;
import java.util.stream.Collectors;

/** Queries as PostgreSQL writes them: {@code 'cat' & !'dog'}. Stateless. */
public final class Lexemes {
  /** A regular expression for a word in quotes; its one group is what stands between them. */
  public static final String QUOTED = "'((?:[^'\\\\]++|''|\\\\[\\s\\S])*+)'";

  private Lexemes() {}

  /** How closely an operator binds; a word needs no parentheses anywhere. */
  private static final int OR = 0;

  private static final int AND = 1;
  private static final int SEQUENCE = 2;
  private static final int WORD_ALONE = 3;

  /** A query as text; {@link QueryMode#LEXEMES} reads it. */
  public static String of(TextQuery query) {
    return text(query, OR);
  }

  /** The text of a part, in parentheses where it binds less closely than what is around it. */
  private static String text(TextQuery query, int around) {
    return switch (query) {
      case TextQuery.Word word -> quoted(word.word());
      case TextQuery.Prefix prefix -> quoted(prefix.start()) + ":*";
      case TextQuery.Phrase phrase -> enclosed(phrase(phrase), SEQUENCE < around);
      case TextQuery.Variants _, TextQuery.Completion _ ->
          throw new IllegalArgumentException("PostgreSQL has no words for " + query);
      case TextQuery.Every every -> "";
      case TextQuery.Clauses clauses ->
          clauses.must().isEmpty()
              ? enclosed(joined(clauses.should(), AND, " | "), OR < around)
              : enclosed(conjunction(clauses), AND < around && !isNegation(clauses));
    };
  }

  private static String phrase(TextQuery.Phrase phrase) {
    StringBuilder text = new StringBuilder(quoted(phrase.words().getFirst()));
    for (int i = 1; i < phrase.words().size(); i++) {
      int distance = phrase.offsets().get(i) - phrase.offsets().get(i - 1);
      text.append(distance == 1 ? " <-> " : " <" + distance + "> ");
      text.append(quoted(phrase.words().get(i)));
    }
    return text.toString();
  }

  private static boolean isNegation(TextQuery.Clauses clauses) {
    return clauses.mustNot().size() == 1
        && clauses.must().stream().allMatch(TextQuery.Every.class::isInstance);
  }

  private static String conjunction(TextQuery.Clauses clauses) {
    List<TextQuery> must =
        clauses.must().stream().filter(part -> !(part instanceof TextQuery.Every)).toList();
    String wanted = joined(must, SEQUENCE, " & ");
    String unwanted =
        clauses.mustNot().stream()
            .map(part -> "!" + text(part, WORD_ALONE))
            .collect(Collectors.joining(" & "));
    return wanted + (must.isEmpty() || unwanted.isEmpty() ? "" : " & ") + unwanted;
  }

  private static String joined(List<TextQuery> parts, int around, String operator) {
    return parts.stream().map(part -> text(part, around)).collect(Collectors.joining(operator));
  }

  private static String enclosed(String text, boolean enclosed) {
    return enclosed ? "( " + text + " )" : text;
  }

  /** A word in quotes. */
  public static String quoted(String word) {
    return quote(word, new StringBuilder()).toString();
  }

  /** Appends a word in quotes, and returns the builder. */
  static StringBuilder quote(String word, StringBuilder out) {
    String escaped = isPlain(word) ? word : word.replace("\\", "\\\\").replace("'", "''");
    return out.append('\'').append(escaped).append('\'');
  }

  /** Whether a word has no quote and no backslash. For short words a loop is the quickest test. */
  private static boolean isPlain(String word) {
    for (int i = 0; i < word.length(); i++) {
      if (word.charAt(i) == '\'' || word.charAt(i) == '\\') {
        return false;
      }
    }
    return true;
  }

  /** The position behind the word in quotes that starts at one, or that start if it has no end. */
  static int afterQuoted(String text, int start) {
    int at = start + 1;
    while (at < text.length()) {
      char c = text.charAt(at);
      if (c == '\'' && (at + 1 == text.length() || text.charAt(at + 1) != '\'')) {
        return at + 1;
      }
      at += c == '\'' || c == '\\' ? 2 : 1;
    }
    return start;
  }

  /** The word that stood in quotes, or without any: a backslash escapes the next character. */
  public static String unescaped(String written, boolean quoted) {
    if (isPlain(written)) {
      return written;
    }
    StringBuilder word = new StringBuilder(written.length());
    for (int at = 0; at < written.length(); at++) {
      char next = written.charAt(at);
      boolean escapes = next == '\\' || (quoted && next == '\'');
      word.append(escapes && at + 1 < written.length() ? written.charAt(++at) : next);
    }
    return word.toString();
  }
}
