package io.phenixdb.storage.index.text;

import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.StopFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.en.EnglishPossessiveFilter;
import org.apache.lucene.analysis.snowball.SnowballFilter;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.tartarus.snowball.ext.EnglishStemmer;

/**
 * English words as PostgreSQL has them, so that the words in its dumps are found: its stop words,
 * and Snowball's stems, where Lucene's own analyzer takes Porter's older ones ({@code boi} for
 * {@code boy}). Thread-safe.
 */
public final class EnglishWords extends Analyzer {
  private final CharArraySet stopWords;

  /** With PostgreSQL's stop words. */
  public EnglishWords() {
    this(new CharArraySet(EnglishStopWords.ALL, false));
  }

  EnglishWords(CharArraySet stopWords) {
    this.stopWords = stopWords;
  }

  @Override
  protected TokenStreamComponents createComponents(String field) {
    Tokenizer source = new StandardTokenizer();
    TokenStream words = new LowerCaseFilter(new EnglishPossessiveFilter(source));
    return new TokenStreamComponents(
        source, new SnowballFilter(new StopFilter(words, stopWords), new EnglishStemmer()));
  }
}
