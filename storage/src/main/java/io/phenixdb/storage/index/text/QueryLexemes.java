package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/** Turns the pieces of one query's text into lexemes, and bounds their number. */
final class QueryLexemes {
  /** Each word takes 8 KiB while an index is searched, and one frame of each recursion. */
  static final int MAX_WORDS = 1_000;

  /** Splits a text into words as they are indexed. */
  @FunctionalInterface
  interface Analyzer {
    void analyze(String text, ObjIntConsumer<String> wordAndPosition);
  }

  /** Null if each piece is a word as it is indexed. */
  private final @Nullable Analyzer analyzer;

  private int count;

  QueryLexemes(@Nullable Analyzer analyzer) {
    this.analyzer = analyzer;
  }

  /** The words of a piece, each once at most if there are too many, joined by AND. */
  TsQuery all(String piece) {
    List<String> words = new ArrayList<>();
    Objects.requireNonNull(analyzer).analyze(piece, (word, _) -> words.add(word));
    TsQuery query = new TsQuery.Empty();
    for (String word : words.size() > MAX_WORDS ? new LinkedHashSet<>(words) : words) {
      query = TsQuery.simplified(new TsQuery.And(query, lexeme(word, false, "")));
    }
    return query;
  }

  /** The words of a piece as a phrase; of several forms of a word the first one counts. */
  QueryFragment phrase(String piece, boolean prefix, String classes) {
    if (analyzer == null) {
      return QueryFragment.of(lexeme(piece, prefix, classes));
    }
    SortedMap<Integer, String> words = new TreeMap<>();
    analyzer.analyze(piece, (word, position) -> words.putIfAbsent(position, word));
    if (words.isEmpty() && prefix && piece.codePoints().anyMatch(Character::isLetterOrDigit)) {
      words.put(0, piece.toLowerCase(Locale.ROOT)); // a stop word may start other words
    }
    QueryFragment phrase = null;
    int last = 0;
    for (Map.Entry<Integer, String> word : words.entrySet()) {
      QueryFragment next = QueryFragment.of(lexeme(word.getValue(), prefix, classes));
      phrase = phrase == null ? next : phrase.followedBy(next, word.getKey() - last);
      last = word.getKey();
    }
    return phrase == null ? QueryFragment.STOP_WORD : phrase;
  }

  private TsQuery lexeme(String word, boolean prefix, String classes) {
    if (++count > MAX_WORDS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a query with operators can have at most "
              + MAX_WORDS
              + " words; IN NATURAL LANGUAGE MODE takes more");
    }
    return new TsQuery.Lexeme(word, prefix, classes);
  }
}
