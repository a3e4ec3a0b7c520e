package io.phenixdb.executor.operator.search;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import org.jspecify.annotations.Nullable;

/** The filter of a search for one input row, asked about candidates: their columns are fetched. */
public final class CandidateRows implements BatchFilter {
  /** How all rows that pass would be found. */
  enum Alternative {
    SCAN_OF_NUMBERS,
    INDEX,
    SCAN
  }

  private final TableReader table;
  private final int[] columns;
  private final RowCondition condition;
  private final @Nullable Batch input;
  private final int inputRow;
  private final double share;
  private final Alternative alternative;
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
      Alternative alternative,
      ScanStatistics statistics) {
    this.table = table;
    this.columns = columns;
    this.condition = condition;
    this.input = input;
    this.inputRow = inputRow;
    this.share = share;
    this.alternative = alternative;
    this.statistics = statistics;
  }

  @Override
  public int accepted(long[] rowIds, int count, int[] positions) {
    int passing = 0;
    int first = 0;
    for (long[] some : table.batches(rowIds, count, columns, statistics)) {
      int[] found = first == 0 ? positions : new int[some.length];
      int foundCount =
          condition.passing(
              input, inputRow, table.peek(some, some.length, columns, statistics), found);
      for (int i = 0; i < foundCount; i++) {
        positions[passing++] = first + found[i];
      }
      first += some.length;
    }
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

  @Override
  public long budget(long tableRows) {
    return switch (alternative) {
      case SCAN_OF_NUMBERS -> 100 + tableRows / 10_000;
      case INDEX -> 100 + (long) Math.sqrt(tableRows);
      case SCAN -> BatchFilter.super.budget(tableRows);
    };
  }
}
