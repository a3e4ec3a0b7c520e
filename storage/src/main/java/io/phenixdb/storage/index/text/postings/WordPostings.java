package io.phenixdb.storage.index.text.postings;

import java.util.List;
import java.util.stream.LongStream;

/**
 * The documents of one part that have a word. Immutable.
 *
 * @param count of the documents
 * @param documents for each its distance from the one before, doubled, plus 1 if it has the word
 *     once; else the frequency follows
 * @param positions for each document the positions of the word, each as the distance from the one
 *     before
 */
record WordPostings(int count, Bytes documents, Bytes positions) {

  /** The occurrences of several words, which were read with positions, as those of one word. */
  static WordPostings union(List<WordPostings> words) {
    LongStream.Builder occurrences = LongStream.builder();
    for (WordPostings word : words) {
      PostingCursor cursor = new PostingCursor(word);
      for (int at = cursor.next(); at != PostingCursor.END; at = cursor.next()) {
        int[] found = cursor.positions();
        for (int i = 0; i < cursor.frequency(); i++) {
          occurrences.add((long) at << Integer.SIZE | found[i]);
        }
      }
    }
    long[] sorted = occurrences.build().sorted().toArray();
    IndexBuffer.Postings union = new IndexBuffer.Postings();
    for (int i = 0; i < sorted.length; i++) {
      int document = (int) (sorted[i] >>> Integer.SIZE);
      union.add((int) sorted[i]);
      if (i + 1 == sorted.length || sorted[i + 1] >>> Integer.SIZE != document) {
        union.end(document);
      }
    }
    return union.view();
  }

  /** Numbers in some bytes of an array. */
  record Bytes(byte[] array, int from, int to) {
    static final Bytes NONE = new Bytes(new byte[0], 0, 0);
  }
}
