package io.phenixdb.executor.search;

import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.read.ScanStatistics;
import io.phenixdb.storage.read.TableReader;
import io.phenixdb.storage.vector.BatchFilter;
import org.jspecify.annotations.Nullable;

/** The filter of a search for one input row, asked about candidates: their columns are fetched. */
public final class CandidateRows implements BatchFilter {
  private final TableReader table;
  private final int[] columns;
  private final RowCondition condition;
  private final @Nullable Batch input;
  private final int inputRow;
  private final double share;
  private final ScanStatistics statistics;
  private long asked;
  private long passed;

  /**
   * A filter.
   *
   * @param columns that the condition reads
   * @param share of the rows that passed when this was last known
   */
  CandidateRows(
      TableReader table,
      int[] columns,
      RowCondition condition,
      @Nullable Batch input,
      int inputRow,
      double share,
      ScanStatistics statistics) {
    this.table = table;
    this.columns = columns;
    this.condition = condition;
    this.input = input;
    this.inputRow = inputRow;
    this.share = share;
    this.statistics = statistics;
  }

  @Override
  public int accepted(long[] rowIds, int count, int[] positions) {
    Batch rows = table.peek(rowIds, count, columns, statistics);
    int passing = condition.passing(input, inputRow, rows, positions);
    asked += count;
    passed += passing;
    return passing;
  }

  @Override
  public double share() {
    return share;
  }

  /** Rows it was asked about. */
  public long asked() {
    return asked;
  }

  /** Rows of these that passed. */
  public long passed() {
    return passed;
  }
}
