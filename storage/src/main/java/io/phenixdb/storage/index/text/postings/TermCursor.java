package io.phenixdb.storage.index.text.postings;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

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
    readEntry(more);
    return true;
  }

  /**
   * The entry of a word, or null if the block at whose start this cursor stands lacks it. The
   * front-coded words are compared in place, and the cursor cannot be used afterwards.
   */
  @Nullable Term find(byte[] wanted) {
    // The bytes that the previous word shares with the wanted one.
    int matched = 0;
    for (int i = 0; i < PartWriter.BLOCK && at < dictionary.length; i++) {
      int shared = number();
      int length = shared + number();
      int start = at - shared;
      readEntry(length - shared);
      if (shared < matched) {
        return null;
      } else if (shared == matched) {
        int most = Math.min(length, wanted.length);
        while (matched < most && dictionary[start + matched] == wanted[matched]) {
          matched++;
        }
        if (matched == wanted.length) {
          return matched == length ? term() : null;
        }
      }
    }
    return null;
  }

  private void readEntry(int suffixLength) {
    at += suffixLength;
    documentsAt += documentsLength;
    positionsAt += positionsLength;
    count = number();
    documentsLength = number();
    positionsLength = number();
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

  /** The entry of the current word. */
  Term term() {
    return new Term(part, count, documentsAt, documentsLength, positionsAt, positionsLength);
  }
}
