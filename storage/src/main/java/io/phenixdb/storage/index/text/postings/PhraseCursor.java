package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.Phrases;
import java.util.List;

/** The documents with a phrase. Confined to one thread. */
final class PhraseCursor {
  private final List<PostingCursor> words;
  private final List<Integer> offsets;
  private final int[][] positions;
  private final int[] counts;
  private int document = -1;

  /**
   * Before the first document.
   *
   * @param words the documents of each word, with positions
   * @param offsets of the words from the first one
   */
  PhraseCursor(List<PostingCursor> words, List<Integer> offsets) {
    this.words = words;
    this.offsets = offsets;
    this.positions = new int[words.size()][];
    this.counts = new int[words.size()];
  }

  int document() {
    return document;
  }

  /** Goes to the next document with the phrase and returns it. */
  int next() {
    do {
      document = nextWithAll();
    } while (document != PostingCursor.END && !hasPhrase());
    return document;
  }

  private int nextWithAll() {
    int wanted = words.getFirst().next();
    for (int word = 1; word < words.size() && wanted != PostingCursor.END; ) {
      PostingCursor cursor = words.get(word);
      while (cursor.document() < wanted) {
        cursor.next();
      }
      if (cursor.document() == wanted) {
        word++;
        continue;
      }
      int later = cursor.document();
      while (words.getFirst().document() < later) {
        words.getFirst().next();
      }
      wanted = words.getFirst().document();
      word = 1;
    }
    return wanted;
  }

  private boolean hasPhrase() {
    for (int word = 0; word < counts.length; word++) {
      counts[word] = words.get(word).frequency();
      positions[word] = words.get(word).positions();
    }
    return Phrases.match(positions, counts, offsets);
  }
}
