package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.analysis.MarkedTerms;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

  private static final Pattern ONE_IDENTIFIER = Pattern.compile("[\\p{L}\\p{M}\\p{N}_]++");

  private static final int LETTERS_FOR_ONE_EDIT = 4;
  private static final int LETTERS_FOR_TWO_EDITS = 8;

  /** What is longer is no word that people type. */
  private static final int MOST_MISTYPED_LETTERS = 40;

  private final TextAnalyzer analyzer;
  private final Synonyms synonyms;
  private final int edits;
  private int words;
  private int mistyped;

  QueryWords(QueryText query, TextAnalyzer analyzer) {
    this.analyzer = analyzer;
    this.synonyms = new Synonyms(query.synonyms(), analyzer);
    this.edits = query.typos() ? FITTING_EDITS : 0;
  }

  /** Texts with any of the words of a piece. */
  TextQuery any(String piece) {
    PlacedWords placed = PlacedWords.of(piece, analyzer);
    Set<TextQuery> distinct = new LinkedHashSet<>();
    Set<String> typed = new HashSet<>();
    for (int i = 0; i < placed.words().size(); i++) {
      if (typed.add(placed.typed().get(i))) {
        distinct.addAll(alternatives(placed.words().get(i), placed.typed().get(i), edits));
      }
    }
    distinct.addAll(joinedIdentifiers(piece));
    Set<TextQuery.Phrase> phrases = new LinkedHashSet<>();
    for (int i = 0; i < placed.words().size(); i++) {
      for (TextQuery.Phrase phrase : synonyms.phrasesFrom(placed.words().get(i))) {
        if (placed.has(phrase, i) && phrases.add(phrase)) {
          // Its own words count already.
          alike(phrase).stream().filter(not -> !not.equals(phrase)).forEach(distinct::add);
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
    List<TextQuery> forms = new ArrayList<>();
    if (phrase instanceof TextQuery.Word(String word)) {
      forms.addAll(alternatives(word, placed.typed().getFirst(), mostEdits));
    } else if (phrase != null) {
      forms.addAll(alike(phrase));
    }
    if (ONE_IDENTIFIER.matcher(piece).matches()) {
      forms.addAll(joinedIdentifiers(piece));
    }
    return forms.isEmpty() ? null : TextQuery.any(forms);
  }

  /** The identifiers of a piece that the index splits, each as one word. */
  private List<TextQuery> joinedIdentifiers(String piece) {
    List<TextQuery> joined = new ArrayList<>();
    for (String name : analyzer.joinedIdentifiers(piece)) {
      analyzer.tokenize(name, (word, _, _, _) -> joined.add(new TextQuery.Word(word)));
    }
    return joined;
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

  /** A word or a phrase with its synonyms. */
  private List<TextQuery> alike(TextQuery given) {
    List<TextQuery> all = synonyms.alike(given);
    if (!all.equals(List.of(given))) {
      count(all.size());
    }
    return !analyzer.hasMarkedTerms()
        ? all
        : all.size() == 1
            ? List.of(withinPairs(all.getFirst()))
            : all.stream().map(this::withinPairs).toList();
  }

  /** Finds a word of one CJK character also where it has neighbours. */
  private TextQuery withinPairs(TextQuery query) {
    List<String> given =
        query instanceof TextQuery.Word(String word)
            ? List.of(word)
            : query instanceof TextQuery.Variants variants ? variants.words() : List.of();
    List<String> terms = new ArrayList<>(given);
    for (String word : given) {
      if (word.codePointCount(0, word.length()) == 1 && analyzer.isIndexedInPairs(word)) {
        terms.add(MarkedTerms.unstemmed(word));
      }
    }
    return terms.equals(given) ? query : new TextQuery.Variants(terms, 0);
  }

  /** A word with its synonyms and misspellings; the word itself counts among both. */
  private List<TextQuery> alternatives(String stem, String typed, int mostEdits) {
    if (mostEdits == 0) {
      return alike(new TextQuery.Word(stem));
    }
    List<TextQuery> misspellings =
        Stream.of(stem, typed)
            .distinct()
            .filter(form -> edits(form, mostEdits) > 0)
            .<TextQuery>map(form -> new TextQuery.Variants(List.of(form), edits(form, mostEdits)))
            .toList();
    if (!misspellings.isEmpty() && ++mistyped > MOST_MISTYPED) {
      throw new DatabaseException(
          SqlState.PROGRAM_LIMIT_EXCEEDED,
          "a text query can have at most "
              + MOST_MISTYPED
              + " words with typing errors; shorten it, or search without TYPOS");
    }
    return Stream.concat(alike(new TextQuery.Word(stem)).stream(), misspellings.stream()).toList();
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
    if (!analyzer.hasMarkedTerms()) {
      return stemPrefix(piece);
    }
    TextQuery.Completion completion = Completions.of(piece, analyzer);
    count(completion == null ? 1 : completion.offsets().size());
    return completion;
  }

  /** The same for an index that has only stems. */
  private @Nullable TextQuery stemPrefix(String piece) {
    List<String> found = PlacedWords.of(piece, analyzer).words();
    count(1);
    if (found.size() > 1) {
      return phrase(piece);
    }
    if (found.size() == 1) {
      List<TextQuery> forms = new ArrayList<>(List.of(new TextQuery.Prefix(found.getFirst())));
      if (analyzer.language() == TextLanguage.ENGLISH) {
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
