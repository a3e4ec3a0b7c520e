package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.postings.WordPostings.Bytes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * An entry of the dictionary of an {@link IndexSegment}: where the lists of a word are.
 *
 * @param count how many documents have the word
 */
record Term(
    IndexSegment part,
    int count,
    long documentsAt,
    int documentsLength,
    long positionsAt,
    int positionsLength) {

  /** Decodes the word's list into arrays of at least {@link #count} elements. */
  void read(int[] documents, int[] frequencies) {
    byte[] list = copy(part.documentBytes(), documentsAt, documentsLength).array();
    var _ = PostingCursor.read(list, list.length, -1, documents, frequencies);
  }

  WordPostings postings(boolean withPositions) {
    return new WordPostings(
        count,
        copy(part.documentBytes(), documentsAt, documentsLength),
        withPositions ? copy(part.positionBytes(), positionsAt, positionsLength) : Bytes.NONE);
  }

  private static Bytes copy(MemorySegment from, long at, int length) {
    byte[] bytes = new byte[length];
    MemorySegment.copy(from, ValueLayout.JAVA_BYTE, at, bytes, 0, length);
    return new Bytes(bytes, 0, length);
  }
}
