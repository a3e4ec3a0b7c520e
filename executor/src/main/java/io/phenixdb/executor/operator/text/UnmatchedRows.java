package io.phenixdb.executor.operator.text;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.text.postings.TextMatches;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Rows that do not match, which fill the limit of a statement that does not require a match. */
record UnmatchedRows(TableReader table, ScanStatistics statistics) {
  /**
   * The ids of the first rows that are not among some matches.
   *
   * @param accepted the rows that count, or null for all
   */
  long[] first(int wanted, TextMatches matches, @Nullable RowIdSet accepted) {
    RowIdSet matching = rowIds(matches);
    LongStream.Builder rowIds = LongStream.builder();
    int count = 0;
    ScanRequest request = ScanRequest.of(new int[] {ScanRequest.ROW_ID});
    try (BatchCursor cursor = table.scan(request, statistics)) {
      for (Batch batch = cursor.next(); batch != null && count < wanted; batch = cursor.next()) {
        LongColumn ids = (LongColumn) batch.column(0);
        for (int i = 0; i < batch.size() && count < wanted; i++) {
          long rowId = ids.get(i);
          if (!matching.accepts(rowId) && (accepted == null || accepted.accepts(rowId))) {
            rowIds.add(rowId);
            count++;
          }
        }
      }
    }
    return rowIds.build().toArray();
  }

  static RowIdSet rowIds(TextMatches matches) {
    RowIdSet rows = new RowIdSet();
    for (int i = 0; i < matches.count(); i++) {
      rows.add(matches.rowIds()[i]);
    }
    return rows;
  }

  /** The best of some ranked matches and of rows with one score. Matches win ties. */
  static TextMatches merged(TextMatches matches, long[] others, double score, int limit) {
    int count = (int) Math.min(limit, (long) matches.count() + others.length);
    long[] rowIds = new long[count];
    double[] scores = new double[count];
    for (int i = 0, match = 0, other = 0; i < count; i++) {
      boolean isMatch =
          other == others.length
              || (match < matches.count() && Double.compare(matches.scores()[match], score) >= 0);
      rowIds[i] = isMatch ? matches.rowIds()[match] : others[other++];
      scores[i] = isMatch ? matches.scores()[match++] : score;
    }
    return new TextMatches(rowIds, scores, count);
  }
}
