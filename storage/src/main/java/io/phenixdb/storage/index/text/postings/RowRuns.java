package io.phenixdb.storage.index.text.postings;

import io.phenixdb.storage.index.vector.RowFilter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The row ids of documents 0, 1, 2, ...: runs in which both ascend by one. Immutable.
 *
 * @param rowIds of the first document of each run
 * @param documents the first one of each run, ascending
 * @param count of runs
 * @param size number of documents
 */
record RowRuns(long[] rowIds, int[] documents, int count, int size) {

  /** Collects row ids. Confined to one writer; what {@link #runs} returns stays as it is. */
  static final class Builder {
    private long[] rowIds = new long[4];
    private int[] documents = new int[4];
    private int count;
    private int size;

    void add(long rowId) {
      if (count == 0 || rowId != rowIds[count - 1] + size - documents[count - 1]) {
        if (count == rowIds.length) {
          rowIds = Arrays.copyOf(rowIds, 2 * count);
          documents = Arrays.copyOf(documents, 2 * count);
        }
        rowIds[count] = rowId;
        documents[count++] = size;
      }
      size++;
    }

    RowRuns runs() {
      return new RowRuns(rowIds, documents, count, size);
    }
  }

  /** The row id of a document. O(log runs). */
  long rowId(int document) {
    int run = run(document);
    return rowIds[run] + document - documents[run];
  }

  /** How many entries of some posting lists are of rows that pass a filter. */
  long count(List<WordPostings> lists, RowFilter filter) {
    long passing = 0;
    for (WordPostings list : lists) {
      PostingCursor cursor = new PostingCursor(list);
      long offset = 0;
      for (int at = cursor.next(), end = 0; at != PostingCursor.END; at = cursor.next()) {
        if (at >= end) {
          int run = run(at);
          offset = rowIds[run] - documents[run];
          end = end(run);
        }
        passing += filter.accepts(offset + at) ? 1 : 0;
      }
    }
    return passing;
  }

  /** The first document behind the run of a document. O(log runs). */
  int endOfRun(int document) {
    return end(run(document));
  }

  private int run(int document) {
    int run = Arrays.binarySearch(documents, 0, count, document);
    return run < 0 ? -run - 2 : run;
  }

  /** Consecutive runs whose row ids ascend. */
  record Ascending(RowRuns runs, int firstRun, int endRun) {
    int endDocument() {
      return runs.end(endRun - 1);
    }

    /** The first document with at least a row id, or {@link #endDocument}. O(log runs). */
    int ceiling(long rowId) {
      int found = Arrays.binarySearch(runs.rowIds, firstRun, endRun, rowId);
      int run = found < 0 ? -found - 2 : found;
      return run < firstRun
          ? runs.documents[firstRun]
          : (int) Math.min(runs.end(run), runs.documents[run] + rowId - runs.rowIds[run]);
    }
  }

  /** All runs, divided where the row ids descend, as they may after a merge. */
  List<Ascending> ascending() {
    List<Ascending> ranges = new ArrayList<>();
    for (int first = 0, run = 1; run <= count; run++) {
      if (run == count || rowIds[run] < rowIds[run - 1]) {
        ranges.add(new Ascending(this, first, run));
        first = run;
      }
    }
    return ranges;
  }

  private int end(int run) {
    return run + 1 < count ? documents[run + 1] : size;
  }

  /** The document of a row id, or -1. O(runs); {@link Lookup} is faster for many. */
  int document(long rowId) {
    for (int run = count - 1; run >= 0; run--) {
      long document = documents[run] + rowId - rowIds[run];
      if (document >= documents[run] && document < end(run)) {
        return (int) document;
      }
    }
    return -1;
  }

  /** The runs in the order of their row ids. */
  private int[] ordered() {
    return IntStream.range(0, count)
        .boxed()
        .sorted(Comparator.comparingLong(run -> rowIds[run]))
        .mapToInt(Integer::intValue)
        .toArray();
  }

  /** Finds documents by row ids. Immutable. */
  static final class Lookup {
    private final RowRuns runs;
    private final int[] order;

    Lookup(RowRuns runs) {
      this.runs = runs;
      this.order = runs.ordered();
    }

    /** The least row id; 0 if there is none. */
    long least() {
      return order.length == 0 ? 0 : runs.rowIds[order[0]];
    }

    /** The greatest row id; -1 if there is none. */
    long greatest() {
      return order.length == 0 ? -1 : runs.rowId(runs.end(order[order.length - 1]) - 1);
    }

    /** The document of a row id, or -1. O(log runs). */
    int document(long rowId) {
      int from = 0;
      int to = order.length;
      while (from < to) {
        int middle = (from + to) >>> 1;
        if (runs.rowIds[order[middle]] <= rowId) {
          from = middle + 1;
        } else {
          to = middle;
        }
      }
      if (from == 0) {
        return -1;
      }
      int run = order[from - 1];
      long document = runs.documents[run] + rowId - runs.rowIds[run];
      return document < runs.end(run) ? (int) document : -1;
    }
  }

  long memoryBytes() {
    return 12L * rowIds.length;
  }
}
