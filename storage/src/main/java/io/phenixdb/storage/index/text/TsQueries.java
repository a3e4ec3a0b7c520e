package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes queries of texts. A query of too many words or parentheses is 54000. Stateless. */
public final class TsQueries {
  /** Characters that only separate the terms of a web query. */
  private static final String SEPARATORS = "\\s!&|()<:";

  /** Minus signs, then a phrase, which may lack its closing quote, or a word. */
  private static final Pattern WEB_TERM =
      Pattern.compile(
          "(-[-\\s]*+)?(?:\"([^\"]*+)\"?|([oO][rR](?![-_\\p{L}\\p{N}])|[^\""
              + SEPARATORS
              + "]++))");

  /** An ending that no stemmer removes, and that makes any word a long one. */
  private static final String FILLER = "qzqzqz";

  private TsQueries() {}

  /** Reads the text form, whose words are as they are indexed; 42601 if it is malformed. */
  public static TsQuery read(String text) {
    return new TsQueryParser(text, new QueryLexemes(null)).parse();
  }

  /** {@code to_tsquery}: the same syntax, with words that are analyzed. */
  public static TsQuery withOperators(String text, TextAnalyzer analyzer) {
    TsQuery query = new TsQueryParser(text, lexemes(analyzer)).parse();
    return analyzer.language().foldsLongWords()
        ? query.withLexemes(lexeme -> lexeme.prefix() ? withLongWords(lexeme, analyzer) : lexeme)
        : query;
  }

  /** A short prefix keeps the accents that the stems of longer words lose, so both forms count. */
  private static TsQuery withLongWords(TsQuery.Lexeme prefix, TextAnalyzer analyzer) {
    List<String> stems = PlacedWords.of(prefix.word() + FILLER, analyzer).words();
    if (stems.size() != 1 || !stems.getFirst().endsWith(FILLER)) {
      return prefix;
    }
    String folded = stems.getFirst().substring(0, stems.getFirst().length() - FILLER.length());
    return folded.isEmpty() || folded.startsWith(prefix.word())
        ? prefix
        : new TsQuery.Or(prefix, prefix.withWord(folded));
  }

  /** {@code plainto_tsquery}: all words of a text. */
  public static TsQuery plain(String text, TextAnalyzer analyzer) {
    return lexemes(analyzer).all(text);
  }

  /** {@code phraseto_tsquery}: the words of a text in their order. */
  public static TsQuery phrase(String text, TextAnalyzer analyzer) {
    return lexemes(analyzer).phrase(text, false, "").query();
  }

  /**
   * {@code websearch_to_tsquery}: words, quoted phrases, {@code or} and {@code -}. Any text is one.
   */
  public static TsQuery web(String text, TextAnalyzer analyzer) {
    QueryLexemes lexemes = lexemes(analyzer);
    QueryFragment alternatives = QueryFragment.STOP_WORD;
    QueryFragment group = null;
    Matcher term = WEB_TERM.matcher(text);
    while (term.find()) {
      String signs = Objects.requireNonNullElse(term.group(1), "");
      String word = term.group(3);
      if (group != null
          && signs.isEmpty()
          && "or".equalsIgnoreCase(word)
          && hasTerm(text, term.end())) {
        alternatives = alternatives.or(group);
        group = null;
      } else {
        QueryFragment next = lexemes.phrase(word == null ? term.group(2) : word, false, "");
        next = signs.chars().filter(sign -> sign == '-').count() % 2 == 1 ? next.negated() : next;
        group = group == null ? next : group.and(next);
      }
    }
    return (group == null ? alternatives : alternatives.or(group)).query();
  }

  private static QueryLexemes lexemes(TextAnalyzer analyzer) {
    return new QueryLexemes((text, words) ->
        analyzer.tokenize(
            analyzer.prepared(text), (word, position, _, _) -> words.accept(word, position)));
  }

  private static boolean hasTerm(String text, int from) {
    return WEB_TERM.matcher(text).find(from);
  }

  /** Returns the distance of a phrase operator; 22023 if it is out of range. */
  public static int requireDistance(int distance) {
    if (distance < 0 || distance > TsQuery.MAX_DISTANCE) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "the distance in a phrase must be from 0 to "
              + TsQuery.MAX_DISTANCE
              + ", not "
              + distance);
    }
    return distance;
  }
}
