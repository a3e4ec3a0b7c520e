package io.phenixdb.storage.index.text.postings;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A small set of rows, such as those of one tenant. It is intersected with a posting list by
 * skipping in both, so the cost follows the shorter of the two. Thread-safe.
 */
final class FewRows {
  private final long[] rowIds;
  private final Map<IndexSegment, int[]> documentsOfPart = new ConcurrentHashMap<>();

  /** Takes the position of a document among those of the set, with a cursor that stands at it. */
  @FunctionalInterface
  private interface Visitor {
    void visit(int position, BlockCursor cursor);
  }

  /** A set of distinct row ids. It keeps the array, and sorts it. */
  FewRows(long[] rowIds) {
    Arrays.sort(rowIds);
    this.rowIds = rowIds;
  }

  /** How many of the rows are in a part and have a word. */
  long count(IndexSegment part, String word) {
    int[] documents = documents(part);
    long[] count = {0};
    if (documents.length > 0 && part.at(word) instanceof Term term) {
      intersect(documents, part.blocks(term, WordScore.ZERO), (_, _) -> count[0]++);
    }
    return count[0];
  }

  /** Adds the rows of a part that have any of some words. */
  void search(
      IndexSegment part, List<String> words, List<WordScore> wordScores, PartSearch.Hits hits) {
    int[] documents = documents(part);
    double[] scores = new double[documents.length];
    boolean[] matches = new boolean[documents.length];
    for (int i = 0; documents.length > 0 && i < words.size(); i++) {
      if (part.at(words.get(i)) instanceof Term term) {
        intersect(
            documents,
            part.blocks(term, wordScores.get(i)),
            (position, cursor) -> {
              scores[position] += cursor.score();
              matches[position] = true;
            });
      }
    }
    for (int i = 0; i < documents.length; i++) {
      if (matches[i]) {
        hits.add(documents[i], scores[i]);
      }
    }
  }

  private static void intersect(int[] documents, BlockCursor cursor, Visitor visitor) {
    for (int at = 0; at < documents.length; ) {
      int found = cursor.advance(documents[at]);
      if (found == documents[at]) {
        visitor.visit(at++, cursor);
      } else {
        at = ceiling(Arrays.binarySearch(documents, at, documents.length, found));
      }
    }
  }

  /** The documents of the rows in a part, ascending. */
  private int[] documents(IndexSegment part) {
    return documentsOfPart.computeIfAbsent(part, this::lookUp);
  }

  private int[] lookUp(IndexSegment part) {
    int from = ceiling(Arrays.binarySearch(rowIds, part.leastRowId()));
    int to = ceiling(Arrays.binarySearch(rowIds, part.greatestRowId() + 1));
    int[] documents = new int[Math.max(0, to - from)];
    int count = 0;
    for (int i = from; i < to; i++) {
      documents[count] = part.document(rowIds[i]);
      count += documents[count] < 0 ? 0 : 1;
    }
    Arrays.sort(documents, 0, count);
    return Arrays.copyOf(documents, count);
  }

  /** The position of the first element that is not smaller, from the result of a binary search. */
  private static int ceiling(int found) {
    return found < 0 ? -found - 1 : found;
  }
}
