package io.phenixdb.executor.operator.text;

import io.phenixdb.executor.operator.search.FilteredRanking;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.RowIdSet;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.text.postings.TextMatches;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Rows that do not match, which fill the limit of a statement that does not require a match.
 *
 * @param candidates the rows that count
 */
record UnmatchedRows(
    TableReader table, FilteredRanking<TextMatches> candidates, ScanStatistics statistics) {

  /** All rows that match, with others of the score 0 until there are enough. */
  TextMatches added(TextMatches matches, int wanted) {
    RowIdSet matching = new RowIdSet();
    for (int i = 0; i < matches.count(); i++) {
      matching.add(matches.rowIds()[i]);
    }
    @Nullable RowIdSet accepted = candidates.rows();
    long[] rowIds = Arrays.copyOf(matches.rowIds(), Math.max(16, matches.count()));
    int count = matches.count();
    ScanRequest request = ScanRequest.of(new int[] {ScanRequest.ROW_ID});
    try (BatchCursor cursor = table.scan(request, statistics)) {
      for (Batch batch = cursor.next(); batch != null && count < wanted; batch = cursor.next()) {
        LongColumn ids = (LongColumn) batch.column(0);
        for (int i = 0; i < batch.size() && count < wanted; i++) {
          long rowId = ids.get(i);
          if (!matching.accepts(rowId) && (accepted == null || accepted.accepts(rowId))) {
            rowIds = count == rowIds.length ? Arrays.copyOf(rowIds, 2 * count) : rowIds;
            rowIds[count++] = rowId;
          }
        }
      }
    }
    return new TextMatches(rowIds, Arrays.copyOf(matches.scores(), count), count);
  }
}
