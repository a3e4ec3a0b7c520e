package io.phenixdb.storage.index.text.postings;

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

  /** Numbers in some bytes of an array. */
  record Bytes(byte[] array, int from, int to) {
    static final Bytes NONE = new Bytes(new byte[0], 0, 0);
  }
}
