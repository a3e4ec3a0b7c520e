package io.phenixdb.executor.operator.search;

import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.engine.read.PathRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.vector.BatchFilter;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The filter of a search for one input row, asked about candidates: their columns are fetched. */
public final class CandidateRows implements BatchFilter {

  private final TableReader table;
  private final int[] columns;
  private final List<PathRequest> paths;
  private final RowCondition condition;
  private final @Nullable Batch input;
  private final int inputRow;
  private final double share;
  private final LongUnaryOperator budget;
  private final ScanStatistics statistics;
  private long asked;
  private long passed;

  /**
   * A filter.
   *
   * @param columns that the condition reads
   * @param paths that it reads in those of them that are JSONB
   * @param share of the rows that passed when this was last known
   * @param budget see {@link #budget}
   */
  CandidateRows(
      TableReader table,
      int[] columns,
      List<PathRequest> paths,
      RowCondition condition,
      @Nullable Batch input,
      int inputRow,
      double share,
      LongUnaryOperator budget,
      ScanStatistics statistics) {
    this.table = table;
    this.columns = columns;
    this.paths = paths;
    this.condition = condition;
    this.input = input;
    this.inputRow = inputRow;
    this.share = share;
    this.budget = budget;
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
              input, inputRow, table.peekPaths(some, columns, paths, statistics), found);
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
    return budget.applyAsLong(tableRows);
  }
}
