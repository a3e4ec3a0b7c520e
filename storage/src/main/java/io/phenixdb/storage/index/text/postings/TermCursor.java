package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.postings.WordPostings.Bytes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/** Reads the dictionary of a {@link IndexSegment} in its order. Confined to one thread. */
final class TermCursor {
  private final IndexSegment part;
  private final byte[] dictionary;
  private int at;

  private byte[] word = new byte[32];
  private int wordLength;
  private int sharedLength;
  private int count;
  private long documentsAt;
  private int documentsLength;
  private long positionsAt;
  private int positionsLength;

  /** Before the first word of a block. */
  TermCursor(IndexSegment part, int block) {
    this.part = part;
    IndexSegment.Words words = part.words();
    this.dictionary = words.bytes();
    if (words.blocks().length > 0) {
      this.at = words.blocks()[block];
      this.documentsAt = words.documents()[block];
      this.positionsAt = words.positions()[block];
    }
  }

  /** Goes to the next word; false when there is none. */
  boolean next() {
    if (at == dictionary.length) {
      return false;
    }
    documentsAt += documentsLength;
    positionsAt += positionsLength;
    int shared = number();
    int more = number();
    // The first word of a block is written whole.
    int differs = shared > 0 ? 0 : Arrays.mismatch(word, 0, wordLength, dictionary, at, at + more);
    sharedLength = shared + Math.max(0, differs);
    wordLength = shared + more;
    if (word.length < wordLength) {
      word = Arrays.copyOf(word, Math.max(wordLength, 2 * word.length));
    }
    System.arraycopy(dictionary, at, word, shared, more);
    at += more;
    count = number();
    documentsLength = number();
    positionsLength = number();
    return true;
  }

  private int number() {
    int value = 0;
    int shift = 0;
    int next;
    do {
      next = dictionary[at++];
      value |= (next & 0x7F) << shift;
      shift += 7;
    } while (next < 0);
    return value;
  }

  int compareTo(byte[] other) {
    return Arrays.compareUnsigned(word, 0, wordLength, other, 0, other.length);
  }

  int compareTo(TermCursor other) {
    return Arrays.compareUnsigned(word, 0, wordLength, other.word, 0, other.wordLength);
  }

  boolean startsWith(byte[] start) {
    return wordLength >= start.length
        && Arrays.equals(word, 0, start.length, start, 0, start.length);
  }

  /** The word in UTF-8, valid up to {@link #wordLength} until the next step. */
  byte[] word() {
    return word;
  }

  int wordLength() {
    return wordLength;
  }

  /** How many first bytes it shares with the word that this cursor was at before. */
  int sharedLength() {
    return sharedLength;
  }

  /** Where its list begins among those of all words. */
  long documentsAt() {
    return documentsAt;
  }

  /** How many documents have the word. */
  int count() {
    return count;
  }

  /** Decodes the word's list into arrays of {@link #count} elements. */
  void read(int[] documents, int[] frequencies) {
    byte[] list = new byte[documentsLength];
    MemorySegment.copy(
        part.documentBytes(), ValueLayout.JAVA_BYTE, documentsAt, list, 0, list.length);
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
