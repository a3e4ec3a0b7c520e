package io.phenixdb.storage.index.text.postings;

import java.util.Arrays;

/** Reads {@link WordPostings} once. Confined to one thread. */
final class PostingCursor {
  /** The document behind the last one. */
  static final int END = Integer.MAX_VALUE;

  private final byte[] documents;
  private final int documentsEnd;
  private final byte[] positions;
  private int documentsAt;
  private int positionsAt;

  private int document = -1;
  private int frequency;

  /** Positions before those of the current document that were not read. */
  private long skipped;

  private int[] read = new int[4];

  /** Before the first document. */
  PostingCursor(WordPostings postings) {
    documents = postings.documents().array();
    documentsAt = postings.documents().from();
    documentsEnd = postings.documents().to();
    positions = postings.positions().array();
    positionsAt = postings.positions().from();
  }

  /** Goes to the next document and returns it. */
  int next() {
    skipped += frequency;
    if (documentsAt == documentsEnd) {
      frequency = 0;
      document = END;
      return END;
    }
    int value = number();
    document += value >>> 1;
    frequency = (value & 1) != 0 ? 1 : number();
    return document;
  }

  private int number() {
    int value = 0;
    int shift = 0;
    int next;
    do {
      next = documents[documentsAt++];
      value |= (next & 0x7F) << shift;
      shift += 7;
    } while (next < 0);
    return value;
  }

  /**
   * Reads the documents in some bytes of a list at once; returns how many there are.
   *
   * @param before the document before the first one
   */
  static int read(byte[] bytes, int length, int before, int[] documents, int[] frequencies) {
    int count = 0;
    int document = before;
    boolean isFrequency = false;
    for (int at = 0; at < length; ) {
      // One and two bytes are about equally frequent, so they are told apart without a branch.
      int first = bytes[at++];
      int second = at < length ? bytes[at] & first >> 31 : 0;
      at -= first >> 31;
      int value = first & 0x7F | second << 7;
      for (int shift = 14, more = second; more < 0; shift += 7) {
        more = bytes[at++];
        value = (value & ((1 << shift) - 1)) | (more & 0x7F) << shift;
      }
      if (isFrequency) {
        frequencies[count - 1] = value;
        isFrequency = false;
      } else {
        document += value >>> 1;
        documents[count] = document;
        frequencies[count++] = 1;
        isFrequency = (value & 1) == 0;
      }
    }
    return count;
  }

  /** Where in the array of documents the next one begins. */
  int bytesAt() {
    return documentsAt;
  }

  /** The current document; -1 before the first one. */
  int document() {
    return document;
  }

  /** How often it has the word. */
  int frequency() {
    return frequency;
  }

  /** The positions of the word in the current document, as many as {@link #frequency}; once. */
  int[] positions() {
    while (skipped > 0) {
      if (positions[positionsAt++] >= 0) {
        skipped--;
      }
    }
    if (read.length < frequency) {
      read = Arrays.copyOf(read, Math.max(frequency, 2 * read.length));
    }
    int position = 0;
    for (int i = 0; i < frequency; i++) {
      int shift = 0;
      int next;
      do {
        next = positions[positionsAt++];
        position += (next & 0x7F) << shift;
        shift += 7;
      } while (next < 0);
      read[i] = position;
    }
    skipped = -frequency; // the next step adds it
    return read;
  }
}
