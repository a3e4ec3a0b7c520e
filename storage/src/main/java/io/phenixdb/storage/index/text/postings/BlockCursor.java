package io.phenixdb.storage.index.text.postings;

import static io.phenixdb.storage.index.text.postings.PostingCursor.END;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * A forward cursor over a posting list of an {@link IndexSegment}, which decodes only the blocks
 * that it needs. Confined to one thread.
 */
final class BlockCursor {
  /** Of a document: its distance and its frequency. */
  private static final int MOST_BYTES = 10;

  /** Documents that are passed at once within a block. */
  private static final int STRIDE = 8;

  private final MemorySegment list;
  private final PostingBlocks blocks;
  private final byte[] lengths;
  private final WordScore score;

  private final byte[] bytes = new byte[MOST_BYTES * PostingBlocks.SIZE];
  private final int[] documents = new int[PostingBlocks.SIZE];
  private final int[] frequencies = new int[PostingBlocks.SIZE];
  private int size;

  /** The block in the arrays. */
  private int block = -1;

  /** The current document in the arrays. */
  private int at;

  /** No block before it has documents that are still asked about. */
  private int ahead;

  /** The block whose best score is known, and this. */
  private int bounded = -1;

  private double bound;

  /**
   * Before the first document.
   *
   * @param lengths codes of the part's documents
   */
  BlockCursor(MemorySegment list, PostingBlocks blocks, byte[] lengths, WordScore score) {
    this.list = list;
    this.blocks = blocks;
    this.lengths = lengths;
    this.score = score;
  }

  private void passBlocksBefore(int document) {
    while (ahead < blocks.count() && blocks.lastDocument(ahead) < document) {
      ahead++;
    }
  }

  /** What no document from one to before another scores more than; 0 where there is none. */
  double bestScore(int from, int to) {
    passBlocksBefore(from);
    if (ahead == block && advance(from) >= to) {
      return 0;
    }
    double best = 0;
    for (int next = ahead;
        next < blocks.count() && blocks.lastDocument(next - 1) < to - 1;
        next++) {
      if (next != bounded) {
        bounded = next;
        bound = blocks.bestScore(next, score);
      }
      best = Math.max(best, bound);
    }
    return best;
  }

  /** Goes to the first document from one on and returns it, or {@link PostingCursor#END}. */
  int advance(int document) {
    passBlocksBefore(document);
    if (ahead == blocks.count()) {
      return END;
    }
    if (ahead != block) {
      read(ahead);
    }
    int next = at;
    while (next + STRIDE < size && documents[next + STRIDE] < document) {
      next += STRIDE;
    }
    while (documents[next] < document) {
      next++;
    }
    at = next;
    return documents[next];
  }

  /** The first document from one on that may have the word. It reads no block. */
  int possibleFrom(int document) {
    passBlocksBefore(document);
    if (ahead == blocks.count()) {
      return END;
    }
    return ahead == block ? advance(document) : document;
  }

  /** Whether a document is known to lack the word, without a block being read. */
  boolean lacks(int document) {
    return blocks.lacks(document);
  }

  /** The score of the current document. */
  double score() {
    return score.of(frequencies[at], lengths[documents[at]] & 0xFF);
  }

  /**
   * Adds the scores of the documents from one to before another.
   *
   * @param scores by the distance of a document from {@code origin}
   * @param matches gets a bit for each document, in the same order
   */
  void addScores(int from, int to, int origin, double[] scores, long[] matches) {
    for (int first = advance(from); first < to; first = advance(documents[size - 1] + 1)) {
      for (int next = at; next < size; next++) {
        int document = documents[next];
        if (document >= to) {
          at = next;
          return;
        }
        int place = document - origin;
        matches[place >>> 6] |= 1L << place;
        scores[place] += score.of(frequencies[next], lengths[document] & 0xFF);
      }
    }
  }

  private void read(int wanted) {
    int start = blocks.endBytes(wanted - 1);
    int length = blocks.endBytes(wanted) - start;
    MemorySegment.copy(list, ValueLayout.JAVA_BYTE, start, bytes, 0, length);
    size =
        PostingCursor.read(bytes, length, blocks.lastDocument(wanted - 1), documents, frequencies);
    block = wanted;
    at = 0;
  }
}
