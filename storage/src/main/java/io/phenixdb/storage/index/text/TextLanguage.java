package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.analysis.TextNormalizer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.ar.ArabicAnalyzer;
import org.apache.lucene.analysis.ca.CatalanAnalyzer;
import org.apache.lucene.analysis.cjk.CJKAnalyzer;
import org.apache.lucene.analysis.cz.CzechAnalyzer;
import org.apache.lucene.analysis.da.DanishAnalyzer;
import org.apache.lucene.analysis.de.GermanAnalyzer;
import org.apache.lucene.analysis.el.GreekAnalyzer;
import org.apache.lucene.analysis.es.SpanishAnalyzer;
import org.apache.lucene.analysis.fi.FinnishAnalyzer;
import org.apache.lucene.analysis.fr.FrenchAnalyzer;
import org.apache.lucene.analysis.hi.HindiAnalyzer;
import org.apache.lucene.analysis.hu.HungarianAnalyzer;
import org.apache.lucene.analysis.id.IndonesianAnalyzer;
import org.apache.lucene.analysis.it.ItalianAnalyzer;
import org.apache.lucene.analysis.nl.DutchAnalyzer;
import org.apache.lucene.analysis.no.NorwegianAnalyzer;
import org.apache.lucene.analysis.pt.PortugueseAnalyzer;
import org.apache.lucene.analysis.ro.RomanianAnalyzer;
import org.apache.lucene.analysis.ru.RussianAnalyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.analysis.sv.SwedishAnalyzer;
import org.apache.lucene.analysis.tr.TurkishAnalyzer;
import org.jspecify.annotations.Nullable;

/**
 * The languages whose texts can be searched: each has its stop words and its way to take endings
 * off. {@link #SIMPLE} has neither, for names and codes.
 */
public enum TextLanguage {
  SIMPLE(() -> CharArraySet.EMPTY_SET, StandardAnalyzer::new),
  ARABIC(ArabicAnalyzer::getDefaultStopSet, ArabicAnalyzer::new),
  CATALAN(CatalanAnalyzer::getDefaultStopSet, CatalanAnalyzer::new),
  /** Chinese, Japanese and Korean: two neighbouring characters are a word. */
  CJK(CJKAnalyzer::getDefaultStopSet, CJKAnalyzer::new),
  CZECH(CzechAnalyzer::getDefaultStopSet, CzechAnalyzer::new),
  DANISH(DanishAnalyzer::getDefaultStopSet, DanishAnalyzer::new),
  DUTCH(DutchAnalyzer::getDefaultStopSet, DutchAnalyzer::new),
  ENGLISH(() -> new CharArraySet(EnglishStopWords.ALL, false), EnglishWords::new),
  FINNISH(FinnishAnalyzer::getDefaultStopSet, FinnishAnalyzer::new),
  FRENCH(FrenchAnalyzer::getDefaultStopSet, FrenchAnalyzer::new),
  GERMAN(GermanAnalyzer::getDefaultStopSet, GermanAnalyzer::new),
  GREEK(GreekAnalyzer::getDefaultStopSet, GreekAnalyzer::new),
  HINDI(HindiAnalyzer::getDefaultStopSet, HindiAnalyzer::new),
  HUNGARIAN(HungarianAnalyzer::getDefaultStopSet, HungarianAnalyzer::new),
  INDONESIAN(IndonesianAnalyzer::getDefaultStopSet, IndonesianAnalyzer::new),
  ITALIAN(ItalianAnalyzer::getDefaultStopSet, ItalianAnalyzer::new),
  NORWEGIAN(NorwegianAnalyzer::getDefaultStopSet, NorwegianAnalyzer::new),
  PORTUGUESE(PortugueseAnalyzer::getDefaultStopSet, PortugueseAnalyzer::new),
  ROMANIAN(RomanianAnalyzer::getDefaultStopSet, RomanianAnalyzer::new),
  RUSSIAN(RussianAnalyzer::getDefaultStopSet, RussianAnalyzer::new),
  SPANISH(SpanishAnalyzer::getDefaultStopSet, SpanishAnalyzer::new),
  SWEDISH(SwedishAnalyzer::getDefaultStopSet, SwedishAnalyzer::new),
  /** No language: the texts are {@link WordList}s, as in columns of the type tsvector. */
  TSVECTOR(() -> CharArraySet.EMPTY_SET, _ -> null),
  TURKISH(TurkishAnalyzer::getDefaultStopSet, TurkishAnalyzer::new);

  private static final Pattern SEPARATORS = Pattern.compile("[,\\s]+");

  private final Supplier<CharArraySet> usualStopWords;
  private final Function<CharArraySet, @Nullable Analyzer> analyzers;

  TextLanguage(
      Supplier<CharArraySet> usualStopWords, Function<CharArraySet, @Nullable Analyzer> analyzers) {
    this.usualStopWords = usualStopWords;
    this.analyzers = analyzers;
  }

  /** The name in SQL. */
  public String title() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * The language of a name, in any case; {@code pg_catalog.} before it is skipped.
   *
   * @throws DatabaseException 42704 when there is none
   */
  public static TextLanguage of(String name) {
    TextLanguage language = find(name);
    if (language != null) {
      return language;
    }
    throw new DatabaseException(
        SqlState.UNDEFINED_OBJECT,
        "texts cannot be searched in the language \"" + name + "\"; there are " + titles());
  }

  /** The words that {@link #ENGLISH} leaves out. */
  public static List<String> stopWords() {
    return EnglishStopWords.ALL;
  }

  /** Whether there is a language of a name. */
  public static boolean isOne(String name) {
    return find(name) != null;
  }

  private static @Nullable TextLanguage find(String name) {
    String lower = name.toLowerCase(Locale.ROOT);
    String schema = "pg_catalog.";
    String wanted = lower.startsWith(schema) ? lower.substring(schema.length()) : lower;
    for (TextLanguage language : values()) {
      if (language.title().equals(wanted)) {
        return language;
      }
    }
    return null;
  }

  private static String titles() {
    List<TextLanguage> all = Arrays.asList(values());
    return all.stream().map(TextLanguage::title).collect(Collectors.joining(", "));
  }

  /** The locale by which its words are put in lower case. */
  Locale locale() {
    return this == TURKISH ? Locale.forLanguageTag("tr") : Locale.ROOT;
  }

  /** Whether an article is joined to a word by an apostrophe. */
  boolean elides() {
    return this == FRENCH || this == ITALIAN || this == CATALAN;
  }

  /** Whether its stemmer removes accents from long words only. */
  boolean foldsLongWords() {
    return this == FRENCH || this == ITALIAN || this == PORTUGUESE || this == SPANISH;
  }

  /** A new Lucene analyzer, whose stop words are normalized as the texts are. */
  @Nullable Analyzer tokenizer(@Nullable TextNormalizer normalizer) {
    if (normalizer == null || normalizer.options().hasUsualWords()) {
      return analyzers.apply(usualStopWords.get());
    }
    Stream<String> words =
        normalizer.options().stopWords() instanceof String listed
            ? SEPARATORS.splitAsStream(TextNormalizer.composed(listed).toLowerCase(locale()))
            : usualStopWords.get().stream().map(word -> new String((char[]) word));
    return analyzers.apply(new CharArraySet(words.map(normalizer::folded).toList(), false));
  }

  /** A new analyzer as {@code to_tsvector} uses it, for any number of texts. */
  public TextAnalyzer analyzer() {
    return new TextAnalyzer(this);
  }
}
