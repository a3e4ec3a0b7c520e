package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds a limited number of query leaves from pieces of the query's text. Confined to one query.
 */
final class QueryWords {
  /** Words of a query with operators. Each takes 8 KiB while texts are searched. */
  static final int MOST_WORDS = 1_000;

  /** Words that may have typing errors. Each has the dictionaries read. */
  static final int MOST_MISTYPED = 100;

  /** As many typing errors as fit the length of a word. */
  static final int FITTING_EDITS = -1;

  private static final int LETTERS_FOR_ONE_EDIT = 4;
  private static final int LETTERS_FOR_TWO_EDITS = 8;

  /** What is longer is no word that people type. */
  private static final int MOST_MISTYPED_LETTERS = 40;

  private final @Nullable TextAnalyzer analyzer;
  private final Synonyms synonyms;
  private final int edits;
  private int words;
  private int mistyped;

  /**
   * Makes words.
   *
   * @param analyzer takes pieces apart; null where each is a word as it is indexed
   */
  QueryWords(QueryText query, @Nullable TextAnalyzer analyzer) {
    this.analyzer = analyzer;
    this.synonyms = new Synonyms(query.synonyms(), analyzer);
    this.edits = query.typos() ? FITTING_EDITS : 0;
  }

  /** Texts with any of the words of a piece. */
  TextQuery any(String piece) {
    PlacedWords placed = PlacedWords.of(piece, analyzer);
    Set<TextQuery> distinct = new LinkedHashSet<>();
    for (String word : new LinkedHashSet<>(placed.words())) {
      distinct.addAll(alternatives(new TextQuery.Word(word), edits));
    }
    Set<TextQuery.Phrase> phrases = new LinkedHashSet<>();
    for (int i = 0; i < placed.words().size(); i++) {
      for (TextQuery.Phrase phrase : synonyms.phrasesFrom(placed.words().get(i))) {
        if (placed.has(phrase, i) && phrases.add(phrase)) {
          // Its own words count already.
          alternatives(phrase, 0).stream()
              .filter(not -> !not.equals(phrase))
              .forEach(distinct::add);
        }
      }
    }
    return TextQuery.any(List.copyOf(distinct));
  }

  /** Texts with the words of a piece one after the other; null when it has none. */
  @Nullable TextQuery phrase(String piece) {
    return phrase(piece, edits);
  }

  /**
   * The same with typing errors, where the piece is one word.
   *
   * @param mostEdits 0 to 2, or {@link #FITTING_EDITS}
   */
  @Nullable TextQuery phrase(String piece, int mostEdits) {
    PlacedWords placed = PlacedWords.of(piece, analyzer);
    count(placed.words().size());
    TextQuery phrase = placed.phrase();
    return phrase == null ? null : TextQuery.any(alternatives(phrase, mostEdits));
  }

  /** A phrase, or what is left of it when it has fewer than two words. */
  static @Nullable TextQuery phrase(List<String> words, List<Integer> positions) {
    if (words.size() < 2) {
      return words.isEmpty() ? null : new TextQuery.Word(words.getFirst());
    }
    int first = positions.getFirst();
    return new TextQuery.Phrase(
        words, positions.stream().map(position -> position - first).toList());
  }

  /** A word or a phrase with its synonyms and misspellings; the word itself counts among both. */
  private List<TextQuery> alternatives(TextQuery given, int mostEdits) {
    List<TextQuery> all = new ArrayList<>(synonyms.alike(given));
    if (!all.equals(List.of(given))) {
      count(all.size());
    }
    if (given instanceof TextQuery.Word(String word) && edits(word, mostEdits) > 0) {
      if (++mistyped > MOST_MISTYPED) {
        throw new DatabaseException(
            SqlState.PROGRAM_LIMIT_EXCEEDED,
            "a text query can have at most "
                + MOST_MISTYPED
                + " words with typing errors; shorten it, or search without TYPOS");
      }
      all.add(new TextQuery.Variants(List.of(word), edits(word, mostEdits)));
    }
    return all;
  }

  /** Numbers and codes that differ in a digit are others, not misspelt. */
  private static int edits(String word, int most) {
    int letters = word.codePointCount(0, word.length());
    if (letters > MOST_MISTYPED_LETTERS) {
      return 0;
    } else if (most != FITTING_EDITS) {
      return most;
    } else if (letters < LETTERS_FOR_ONE_EDIT || word.codePoints().anyMatch(Character::isDigit)) {
      return 0;
    }
    return letters < LETTERS_FOR_TWO_EDITS ? 1 : 2;
  }

  /** Texts with a word that starts as a piece does; null when it has no letter. */
  @Nullable TextQuery prefix(String piece) {
    List<String> found = PlacedWords.of(piece, analyzer).words();
    count(1);
    if (found.size() > 1) {
      return phrase(piece);
    }
    if (found.size() == 1) {
      List<TextQuery> forms = new ArrayList<>(List.of(new TextQuery.Prefix(found.getFirst())));
      if (analyzer != null && analyzer.language() == TextLanguage.ENGLISH) {
        for (String stem : EnglishEndings.stemsOfCompletions(piece, analyzer)) {
          if (!stem.startsWith(found.getFirst())) {
            count(1);
            forms.add(new TextQuery.Word(stem));
          }
        }
      }
      return TextQuery.any(forms);
    }
    // A stop word may begin others.
    String start = piece.toLowerCase(Locale.ROOT);
    return start.codePoints().anyMatch(Character::isLetterOrDigit)
        ? new TextQuery.Prefix(start)
        : null;
  }

  private void count(int more) {
    words += more;
    if (words > MOST_WORDS) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a query with operators or synonyms can have at most "
              + MOST_WORDS
              + " words; IN NATURAL LANGUAGE MODE takes more");
    }
  }
}
