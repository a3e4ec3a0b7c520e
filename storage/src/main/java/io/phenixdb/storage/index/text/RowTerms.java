package io.phenixdb.storage.index.text;

import io.phenixdb.storage.index.text.analysis.MarkedTerms;
import io.phenixdb.storage.index.text.analysis.Markup;
import java.util.ArrayList;
import java.util.List;

/** Derives the terms of one row from its texts. Used once. */
final class RowTerms {
  private final TextAnalyzer analyzer;
  private final WordConsumer terms;
  private final List<String> prepared = new ArrayList<>();
  private int length;

  /** The position of the first word of the next text. */
  private int next;

  /** The offset in the current text behind the last pair of CJK characters. */
  private int pairEnd;

  RowTerms(TextAnalyzer analyzer, WordConsumer terms) {
    this.analyzer = analyzer;
    this.terms = terms;
  }

  /** The number of words in the texts. */
  int length() {
    return length;
  }

  void addText(String text) {
    prepared.add(analyzer.prepared(text));
    length += add(prepared.getLast());
  }

  /** Adds a prepared word, which is part of no phrase and does not count for the length. */
  void addIdentifier(String word) {
    var _ = add(word);
  }

  /** Returns the number of words. */
  private int add(String text) {
    int first = next;
    int[] count = {0};
    pairEnd = 0;
    WordConsumer words =
        analyzer.withParts(
            text,
            (stem, position, start, end) -> {
              terms.accept(stem, position, start, end);
              if (analyzer.hasMarkedTerms()) {
                addUnstemmed(stem, text, position, start, end);
              }
            });
    analyzer.tokenize(
        text,
        (stem, position, start, end) -> {
          count[0]++;
          next = first + position + TextAnalyzer.GAP;
          words.accept(stem, first + position, start, end);
        });
    return count[0];
  }

  private void addUnstemmed(String stem, String text, int position, int start, int end) {
    if (!analyzer.isIndexedInPairs(stem)) {
      String word = analyzer.unstemmed(stem, text, start, end);
      if (!word.equals(stem)) {
        terms.accept(MarkedTerms.unstemmed(word), position, start, end);
      }
    } else if (stem.codePointCount(0, stem.length()) == 2) {
      int second = stem.offsetByCodePoints(0, 1);
      if (start >= pairEnd) {
        terms.accept(MarkedTerms.unstemmed(stem.substring(0, second)), position, start, end);
      }
      terms.accept(MarkedTerms.unstemmed(stem.substring(second)), position, start, end);
      pairEnd = end;
    }
  }

  /**
   * Adds what {@code to_tsvector} finds in the texts joined by blanks, if that may differ from the
   * stems: it does not normalize, and its tags may span two texts.
   */
  void addLexemes(List<String> texts) {
    String visible = Markup.blanked(joined(texts));
    if (!visible.equals(joined(prepared))) {
      terms.accept(MarkedTerms.OWN_LEXEMES, 0, 0, 0);
      analyzer.tokenize(
          visible,
          analyzer.withParts(
              visible,
              (word, position, start, end) ->
                  terms.accept(MarkedTerms.lexeme(word), position, start, end)));
    }
  }

  private static String joined(List<String> texts) {
    return texts.size() == 1 ? texts.getFirst() : String.join(" ", texts);
  }
}
