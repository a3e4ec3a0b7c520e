package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.text.Bm25;
import org.jspecify.annotations.Nullable;

/**
 * The skip data of a posting list: the offset of each block of {@link #SIZE} documents, and its
 * shortest documents with a term frequency of one, two and more, which bound its scores. Of a
 * frequent word it also knows which documents lack it. Immutable; 16 bytes a block, and for a
 * frequent word up to 4 for each of its documents.
 */
final class PostingBlocks {
  /** Documents of a block, the last one has fewer. */
  static final int SIZE = 64;

  /** Frequencies up to this have a shortest document of their own; the higher ones share it. */
  private static final int CLASSES = 3;

  private static final int NONE = 0xFF;
  private static final int FIELDS = 4;
  private static final int LAST_DOCUMENT = 0;
  private static final int END_BYTES = 1;
  private static final int MOST_FREQUENCY = 2;

  /** A length code in each of the lowest {@link #CLASSES} bytes. */
  private static final int SHORTEST = 3;

  /** A word is frequent that one of this many documents has. */
  private static final int FREQUENT = 32;

  private final int[] blocks;

  /** A bit for each document of the part; null unless the word is frequent. */
  private final long @Nullable [] members;

  /**
   * Reads a list once.
   *
   * @param lengths codes of the part's documents
   */
  PostingBlocks(WordPostings postings, byte[] lengths) {
    blocks = new int[FIELDS * Math.ceilDiv(postings.count(), SIZE)];
    boolean frequent = (long) FREQUENT * postings.count() >= lengths.length;
    members = frequent ? new long[Math.ceilDiv(lengths.length, Long.SIZE)] : null;
    PostingCursor cursor = new PostingCursor(postings);
    for (int at = 0, left = postings.count(); left > 0; at += FIELDS, left -= SIZE) {
      int shortest = -1;
      for (int i = Math.min(SIZE, left); i > 0; i--) {
        int length = lengths[cursor.next()] & 0xFF;
        if (members != null) {
          members[cursor.document() >>> 6] |= 1L << cursor.document();
        }
        int shift = Byte.SIZE * (Math.min(CLASSES, cursor.frequency()) - 1);
        if (length < (shortest >>> shift & 0xFF)) {
          shortest = (shortest & ~(0xFF << shift)) | length << shift;
        }
        blocks[at + MOST_FREQUENCY] = Math.max(blocks[at + MOST_FREQUENCY], cursor.frequency());
      }
      blocks[at + LAST_DOCUMENT] = cursor.document();
      blocks[at + END_BYTES] = cursor.bytesAt() - postings.documents().from();
      blocks[at + SHORTEST] = shortest;
    }
  }

  int count() {
    return blocks.length / FIELDS;
  }

  /** Whether a document is known to lack the word. */
  boolean lacks(int document) {
    return members != null && (members[document >>> 6] & 1L << document) == 0;
  }

  /** The last document of a block; -1 before the first one. */
  int lastDocument(int block) {
    return block < 0 ? -1 : blocks[FIELDS * block + LAST_DOCUMENT];
  }

  /** Where in the list a block ends; 0 before the first one. */
  int endBytes(int block) {
    return block < 0 ? 0 : blocks[FIELDS * block + END_BYTES];
  }

  /** What no document of a block scores more than. */
  double bestScore(int block, WordScore score) {
    int shortest = blocks[FIELDS * block + SHORTEST];
    double best = 0;
    for (int frequency = 1; frequency <= CLASSES; frequency++, shortest >>>= Byte.SIZE) {
      int length = shortest & 0xFF;
      if (length != NONE) {
        assert length <= Bm25.MOST_CODE : length;
        int most = frequency < CLASSES ? frequency : blocks[FIELDS * block + MOST_FREQUENCY];
        best = Math.max(best, score.of(most, length));
      }
    }
    return best;
  }

  long memoryBytes() {
    return (long) Integer.BYTES * blocks.length
        + (members == null ? 0 : (long) Long.BYTES * members.length);
  }
}
