package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.TextAnalyzer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The words of one row's texts. Confined to one thread. */
final class RowWords {
  private final long rowId;
  private final boolean isText;
  private final int length;
  private String[] words = new String[16];
  private int[] positions = new int[16];
  private int count;

  /**
   * Takes texts apart.
   *
   * @param texts of the indexed columns; a row whose texts are all NULL has none
   */
  RowWords(long rowId, TextAnalyzer analyzer, @Nullable String[] texts) {
    this.rowId = rowId;
    this.isText = !Arrays.stream(texts).allMatch(text -> text == null);
    this.length = analyzer.analyze(texts, (word, position, start, end) -> add(word, position));
  }

  private void add(String word, int position) {
    if (count == words.length) {
      words = Arrays.copyOf(words, 2 * count);
      positions = Arrays.copyOf(positions, 2 * count);
    }
    words[count] = word;
    positions[count++] = position;
  }

  long rowId() {
    return rowId;
  }

  boolean isText() {
    return isText;
  }

  /** The number of its words, without the further terms that are derived from them. */
  int length() {
    return length;
  }

  int count() {
    return count;
  }

  String word(int index) {
    return words[index];
  }

  int position(int index) {
    return positions[index];
  }
}
