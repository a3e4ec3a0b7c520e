package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.pgm.GraphMemory;
import io.phenixdb.storage.index.text.postings.WordPostings.Bytes;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;

/**
 * Writes a {@link IndexSegment} word by word, in the order of their bytes. Confined to one thread.
 *
 * <p>The dictionary holds for each word how many first bytes it shares with the word before, how
 * many follow, these, the number of its documents, and how many bytes their list and that of the
 * positions take. Every {@link #BLOCK}th word is written whole: a search begins there.
 */
final class PartWriter {
  /** Words from one that is found by binary search to the next. */
  static final int BLOCK = 16;

  private final GraphMemory memory;
  private final MemorySegment documents;
  private final MemorySegment positions;
  private final ByteList dictionary = new ByteList(1 << 10);
  private byte[] last = new byte[0];
  private int lastLength;
  private int words;
  private long documentsAt;
  private long positionsAt;
  private int[] blocks = new int[16];
  private long[] blockDocuments = new long[16];
  private long[] blockPositions = new long[16];

  /**
   * A writer.
   *
   * @param documentBytes at least what all lists of documents take
   * @param positionBytes at least what all lists of positions take
   */
  PartWriter(GraphMemory memory, long documentBytes, long positionBytes) {
    this.memory = memory;
    documents = memory.allocate(documentBytes);
    positions = memory.allocate(positionBytes);
  }

  void add(byte[] word, int wordLength, WordPostings postings) {
    int shared = 0;
    if (words % BLOCK == 0) {
      startBlock(words / BLOCK);
    } else {
      int mismatch = Arrays.mismatch(last, 0, lastLength, word, 0, wordLength);
      shared = mismatch < 0 ? lastLength : mismatch;
    }
    dictionary.addNumber(shared);
    dictionary.addNumber(wordLength - shared);
    dictionary.addBytes(word, shared, wordLength - shared);
    dictionary.addNumber(postings.count());
    documentsAt = copy(postings.documents(), documents, documentsAt);
    positionsAt = copy(postings.positions(), positions, positionsAt);
    if (last.length < wordLength) {
      last = new byte[Math.max(wordLength, 2 * last.length)];
    }
    System.arraycopy(word, 0, last, 0, wordLength);
    lastLength = wordLength;
    words++;
  }

  private void startBlock(int block) {
    if (block == blocks.length) {
      blocks = Arrays.copyOf(blocks, 2 * block);
      blockDocuments = Arrays.copyOf(blockDocuments, 2 * block);
      blockPositions = Arrays.copyOf(blockPositions, 2 * block);
    }
    blocks[block] = dictionary.size();
    blockDocuments[block] = documentsAt;
    blockPositions[block] = positionsAt;
  }

  private long copy(Bytes source, MemorySegment to, long at) {
    int length = source.to() - source.from();
    dictionary.addNumber(length);
    MemorySegment.copy(source.array(), source.from(), to, ValueLayout.JAVA_BYTE, at, length);
    return at + length;
  }

  IndexSegment finish(RowRuns rows, byte[] lengths, long texts, long length) {
    int count = Math.ceilDiv(words, BLOCK);
    return new IndexSegment(
        new IndexSegment.Words(
            Arrays.copyOf(dictionary.array(), dictionary.size()),
            words,
            Arrays.copyOf(blocks, count),
            Arrays.copyOf(blockDocuments, count),
            Arrays.copyOf(blockPositions, count)),
        memory.prefix(documents, documentsAt),
        memory.prefix(positions, positionsAt),
        rows,
        lengths,
        texts,
        length);
  }
}
