package io.phenixdb.storage.index.text;

import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Collectors;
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
  SIMPLE(() -> new StandardAnalyzer(CharArraySet.EMPTY_SET)),
  ARABIC(ArabicAnalyzer::new),
  CATALAN(CatalanAnalyzer::new),
  /** Chinese, Japanese and Korean: two neighbouring characters are a word. */
  CJK(CJKAnalyzer::new),
  CZECH(CzechAnalyzer::new),
  DANISH(DanishAnalyzer::new),
  DUTCH(DutchAnalyzer::new),
  ENGLISH(EnglishWords::new),
  FINNISH(FinnishAnalyzer::new),
  FRENCH(FrenchAnalyzer::new),
  GERMAN(GermanAnalyzer::new),
  GREEK(GreekAnalyzer::new),
  HINDI(HindiAnalyzer::new),
  HUNGARIAN(HungarianAnalyzer::new),
  INDONESIAN(IndonesianAnalyzer::new),
  ITALIAN(ItalianAnalyzer::new),
  NORWEGIAN(NorwegianAnalyzer::new),
  PORTUGUESE(PortugueseAnalyzer::new),
  ROMANIAN(RomanianAnalyzer::new),
  RUSSIAN(RussianAnalyzer::new),
  SPANISH(SpanishAnalyzer::new),
  SWEDISH(SwedishAnalyzer::new),
  /** No language: the texts are {@link WordList}s, as in columns of the type tsvector. */
  TSVECTOR(() -> null),
  TURKISH(TurkishAnalyzer::new);

  private final Supplier<@Nullable Analyzer> analyzers;

  TextLanguage(Supplier<@Nullable Analyzer> analyzers) {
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
    String wanted = name.toLowerCase(Locale.ROOT).replaceFirst("^pg_catalog\\.", "");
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

  /** A new analyzer, for any number of texts. */
  public TextAnalyzer analyzer() {
    return new TextAnalyzer(this, analyzers.get());
  }
}
