package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.HalfLives;
import io.phenixdb.storage.index.pgm.LearningRule;
import java.util.List;

/**
 * The encoding of edge uses as rows of a {@link LearnedTable}. One row, whose keys are empty, tells
 * how well the half-lives did: its counts are their bits. Stateless.
 */
public final class LearnedRows {
  private LearnedRows() {}

  /** The columns that {@link #use} reads, in order. */
  public static int[] columns() {
    return new int[] {
      LearnedTable.DAY,
      LearnedTable.MONTH,
      LearnedTable.YEAR,
      LearnedTable.USES,
      LearnedTable.LAST_USED
    };
  }

  /**
   * What a row remembers.
   *
   * @param rows begins with {@link #columns}
   */
  public static EdgeUse use(Batch rows, int row) {
    long times = ((LongColumn) rows.column(3)).get(row);
    long last = ((LongColumn) rows.column(4)).get(row);
    double[] counts = new double[3];
    for (int i = 0; i < counts.length; i++) {
      // Rows of earlier releases counted without half-lives.
      counts[i] = rows.column(0).isNull(row) ? times : ((DoubleColumn) rows.column(i)).get(row);
    }
    return new EdgeUse(counts, times, last);
  }

  /** What the row with empty keys remembers. */
  static HalfLives halfLives(Batch rows, int row) {
    return new HalfLives(use(rows, row).counts());
  }

  /** How well the half-lives did, as a row remembers it. */
  public static EdgeUse use(HalfLives halfLives, long atMillis) {
    return new EdgeUse(halfLives.bits(), 0, atMillis);
  }

  /** The keys of the row that remembers how well the half-lives did. */
  public static Batch keyOfHalfLives() {
    ColumnBuilder builder = new ColumnBuilder(DataType.VARBINARY, 1);
    builder.appendBytes(new byte[0], 0, 0);
    ColumnVector empty = builder.build();
    return Batch.of(1, empty, empty);
  }

  /** Whole rows: their keys and what they remember. */
  public static Batch rows(Batch keys, List<EdgeUse> uses) {
    int count = uses.size();
    ColumnBuilder day = new ColumnBuilder(DataType.DOUBLE, count);
    ColumnBuilder month = new ColumnBuilder(DataType.DOUBLE, count);
    ColumnBuilder year = new ColumnBuilder(DataType.DOUBLE, count);
    ColumnBuilder times = new ColumnBuilder(DataType.BIGINT, count);
    ColumnBuilder last = new ColumnBuilder(DataType.BIGINT, count);
    for (EdgeUse use : uses) {
      day.appendDouble(use.counts()[0]);
      month.appendDouble(use.counts()[1]);
      year.appendDouble(use.counts()[LearningRule.YEAR]);
      times.appendLong(use.times());
      last.appendLong(use.lastMillis());
    }
    return Batch.of(
        count,
        keys.column(0),
        keys.column(1),
        year.build(),
        times.build(),
        last.build(),
        day.build(),
        month.build());
  }
}
