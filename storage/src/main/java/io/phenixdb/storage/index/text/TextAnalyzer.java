package io.phenixdb.storage.index.text;

import com.github.benmanes.caffeine.cache.Cache;
import io.phenixdb.storage.index.text.analysis.Markup;
import io.phenixdb.storage.index.text.analysis.TextNormalizer;
import io.phenixdb.storage.index.text.analysis.TextOptions;
import io.phenixdb.storage.runtime.memory.Caches;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.jspecify.annotations.Nullable;

/** Splits texts of one language into words. Thread-safe. */
public final class TextAnalyzer {
  /** A new analyzer costs more than a search, and queries of other nodes' indexes need one. */
  private static final Cache<Definition, TextAnalyzer> OF_INDEXES =
      Caches.builder().maximumSize(64).build();

  private record Definition(TextLanguage language, @Nullable TextOptions options) {}

  private record Part(String stem, int end) {}

  /** The distance between the words of two texts of a row. No phrase spans it. */
  static final int GAP = 100;

  /** Ends the name of a configuration in which a word with an apostrophe has no parts. */
  public static final String WHOLE_WORDS = "_whole_words";

  private static final Pattern APOSTROPHE = Pattern.compile("['\u2019]");

  private final TextLanguage language;
  private final boolean skipsMarkup;
  private final boolean splitsWords;

  /** Null unless it is that of an index with options. */
  private final @Nullable TextNormalizer normalizer;

  /** Null where the texts are lists of words already. */
  private final @Nullable Analyzer analyzer;

  /** Null until {@link #withoutStemming} is called. Threads that race make equal ones. */
  private volatile @Nullable TextAnalyzer unstemming;

  /** The analyzer of {@code to_tsvector}, which skips markup and does not normalize. */
  TextAnalyzer(TextLanguage language) {
    this(language, true, true, null);
  }

  private TextAnalyzer(
      TextLanguage language,
      boolean skipsMarkup,
      boolean splitsWords,
      @Nullable TextNormalizer normalizer) {
    this.language = language;
    this.splitsWords = splitsWords;
    this.skipsMarkup = skipsMarkup && language != TextLanguage.TSVECTOR;
    this.normalizer = normalizer;
    this.analyzer = language.tokenizer(normalizer);
  }

  /**
   * The analyzer of a configuration: a language, which {@link #WHOLE_WORDS} may follow.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42704 for an unknown language
   */
  public static TextAnalyzer named(String configuration) {
    return new TextAnalyzer(
        TextLanguage.of(languageOf(configuration)),
        true,
        !configuration.endsWith(WHOLE_WORDS),
        null);
  }

  /** The name of a configuration without {@link #WHOLE_WORDS}. */
  public static String languageOf(String configuration) {
    return configuration.endsWith(WHOLE_WORDS)
        ? configuration.substring(0, configuration.length() - WHOLE_WORDS.length())
        : configuration;
  }

  /**
   * The analyzer of a full-text index.
   *
   * @param options null for an index that does not normalize, and in which markup is words
   */
  public static TextAnalyzer ofIndex(TextLanguage language, @Nullable TextOptions options) {
    return OF_INDEXES.get(
        new Definition(language, options),
        _ ->
            new TextAnalyzer(
                language,
                options != null && !options.keepsMarkup(),
                true,
                options == null ? null : new TextNormalizer(options)));
  }

  /** Whether it equals {@link #ofIndex} for its language and some options. */
  public boolean hasOptions(@Nullable TextOptions options) {
    return normalizer == null
        ? options == null && !skipsMarkup
        : normalizer.options().equals(options);
  }

  /** An analyzer that splits words as this one does, and that has no stems and no stop words. */
  public TextAnalyzer withoutStemming() {
    TextAnalyzer known = unstemming;
    if (known == null) {
      known = new TextAnalyzer(TextLanguage.SIMPLE, skipsMarkup, splitsWords, null);
      unstemming = known;
    }
    return known;
  }

  /** The language of the texts. */
  public TextLanguage language() {
    return language;
  }

  /** Whether the terms of a row include its unstemmed words and other {@link MarkedTerms}. */
  boolean hasMarkedTerms() {
    return normalizer != null;
  }

  /**
   * Gives all terms of a row to a consumer. The positions of each term ascend.
   *
   * @return the length of the row: the number of its words without the stop words
   */
  public int analyze(@Nullable String[] texts, WordConsumer terms) {
    RowTerms row = new RowTerms(this, terms);
    List<String> present = Arrays.stream(texts).filter(Objects::nonNull).toList();
    present.forEach(row::addText);
    if (normalizer != null) {
      present.forEach(text -> joinedIdentifiers(text).forEach(row::addIdentifier));
      if (normalizer.options().hasUsualWords()) {
        row.addLexemes(present);
      }
    }
    return row.length();
  }

  /**
   * Gives the words of a document to a consumer. If the text is normalized, their offsets are those
   * in the {@link #prepared} text.
   *
   * @return the number of positions, those of stop words included
   */
  public int analyze(String text, WordConsumer words) {
    String prepared = prepared(text);
    return tokenize(prepared, withParts(prepared, words));
  }

  /**
   * Follows each word that has an apostrophe with its parts, at the same position, so that "brien"
   * finds "O'Brien". A query keeps such a word whole.
   */
  WordConsumer withParts(String text, WordConsumer words) {
    if (analyzer == null || !splitsWords || !hasApostrophe(text, 0, text.length())) {
      return words;
    }
    // The analyzer of a thread reads one text at a time, so the parts are found first.
    NavigableMap<Integer, Part> parts = new TreeMap<>();
    Matcher apostrophe = APOSTROPHE.matcher(text);
    for (int to = 0; apostrophe.find(to); ) {
      int from = text.lastIndexOf(' ', apostrophe.start()) + 1;
      int blank = text.indexOf(' ', apostrophe.start());
      to = blank < 0 ? text.length() : blank;
      tokenize(
          text.substring(from, to).replace('\'', ' ').replace('\u2019', ' '),
          (stem, _, start, end) -> parts.put(from + start, new Part(stem, from + end)));
    }
    return (word, position, start, end) -> {
      words.accept(word, position, start, end);
      if (hasApostrophe(text, start, end)) {
        Set<String> given = new HashSet<>(Set.of(word));
        parts
            .subMap(start, end)
            .forEach((from, part) -> {
              if (given.add(part.stem())) {
                words.accept(part.stem(), position, from, part.end());
              }
            });
      }
    };
  }

  private static boolean hasApostrophe(String text, int start, int end) {
    return text.indexOf('\'', start, end) >= 0 || text.indexOf('\u2019', start, end) >= 0;
  }

  /** A text as it is tokenized. */
  String prepared(String text) {
    return normalizer == null ? visible(text) : normalizer.normalized(visible(text));
  }

  private String visible(String text) {
    return skipsMarkup ? Markup.blanked(text) : text;
  }

  /** The identifiers that are split in a text, each as one prepared word. */
  List<String> joinedIdentifiers(String text) {
    return normalizer == null || !normalizer.options().splitIdentifiers()
        ? List.of()
        : normalizer.joinedIdentifiers(visible(text));
  }

  /** Analyzes a prepared text. As in PostgreSQL, an underscore and a colon separate words. */
  int tokenize(String text, WordConsumer words) {
    if (analyzer == null) {
      return WordList.readLeniently(text).forEach(words);
    }
    try (TokenStream tokens = analyzer.tokenStream("", text.replace('_', ' ').replace(':', ' '))) {
      CharTermAttribute term = tokens.addAttribute(CharTermAttribute.class);
      PositionIncrementAttribute step = tokens.addAttribute(PositionIncrementAttribute.class);
      OffsetAttribute place = tokens.addAttribute(OffsetAttribute.class);
      tokens.reset();
      int position = -1;
      while (tokens.incrementToken()) {
        position += step.getPositionIncrement();
        words.accept(term.toString(), position, place.startOffset(), place.endOffset());
      }
      tokens.end();
      return position + 1 + step.getPositionIncrement();
    } catch (IOException e) { // a text in memory has none
      throw new UncheckedIOException(e);
    }
  }

  /** A token of a prepared text as it is written, in lower case and without an elided article. */
  String unstemmed(String stem, String text, int start, int end) {
    if (end - start == stem.length() && text.startsWith(stem, start)) {
      return stem;
    }
    String word = text.substring(start, end).toLowerCase(language.locale()).replace('\u2019', '\'');
    return language.elides() && stem.indexOf('\'') < 0 && stem.indexOf('\u2019') < 0
        ? word.substring(word.indexOf('\'') + 1)
        : word;
  }

  /** Whether a word consists of characters that are indexed in pairs. */
  boolean isIndexedInPairs(String word) {
    return language == TextLanguage.CJK
        && word.codePoints()
            .mapToObj(Character.UnicodeScript::of)
            .anyMatch(script ->
                script == Character.UnicodeScript.HAN
                    || script == Character.UnicodeScript.HIRAGANA
                    || script == Character.UnicodeScript.KATAKANA
                    || script == Character.UnicodeScript.HANGUL);
  }
}
