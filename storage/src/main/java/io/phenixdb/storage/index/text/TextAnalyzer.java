package io.phenixdb.storage.index.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.jspecify.annotations.Nullable;

/** Takes texts of one language apart into words. Thread-safe. */
public final class TextAnalyzer {
  /**
   * So far apart are the words of two texts of a row: no phrase reaches from one into the other.
   */
  private static final int GAP = 100;

  private final TextLanguage language;

  /** Null where the texts are lists of words already. */
  private final @Nullable Analyzer analyzer;

  TextAnalyzer(TextLanguage language, @Nullable Analyzer analyzer) {
    this.language = language;
    this.analyzer = analyzer;
  }

  /** The language of the texts. */
  public TextLanguage language() {
    return language;
  }

  /**
   * Gives the words of a row's texts to a consumer; their places are those in each text.
   *
   * @return how many there are
   */
  public int analyze(@Nullable String[] texts, WordConsumer words) {
    int[] state = new int[2]; // words so far, the position behind the last one
    for (String text : texts) {
      if (text != null) {
        int from = state[1];
        analyze(
            text,
            (word, position, start, end) -> {
              state[0]++;
              state[1] = from + position + GAP;
              words.accept(word, from + position, start, end);
            });
      }
    }
    return state[0];
  }

  /**
   * Gives the words of a text to a consumer. As in PostgreSQL, an underscore and a colon separate
   * words.
   *
   * @return the number of positions, those of stop words included
   */
  public int analyze(String text, WordConsumer words) {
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
}
