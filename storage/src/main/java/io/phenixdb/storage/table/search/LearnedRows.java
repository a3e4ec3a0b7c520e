package io.phenixdb.storage.table.search;

import io.phenixdb.storage.catalog.LearnedTable;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.DoubleColumn;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.TableReader;
import io.phenixdb.storage.index.pgm.EdgeUse;
import io.phenixdb.storage.index.pgm.LearningRule;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The encoding of edge uses as rows of a {@link LearnedTable}. A row with an empty source tells how
 * well the half-lives did for a tenant: its counts are their bits. Stateless.
 */
public final class LearnedRows {
  /** The columns of what a row remembers. The counts come first, by their half-lives. */
  private static final int[] VALUES = {
    LearnedTable.DAY,
    LearnedTable.MONTH,
    LearnedTable.YEAR,
    LearnedTable.USES,
    LearnedTable.LAST_USED,
    LearnedTable.UNLIKELY_SINCE
  };

  private LearnedRows() {}

  /** Gives every row to a consumer. */
  public static void forEach(TableReader table, BiConsumer<CountKey, EdgeUse> consumer) {
    int[] columns =
        IntStream.concat(
                IntStream.of(VALUES), IntStream.of(LearnedTable.SOURCE, LearnedTable.DESTINATION))
            .toArray();
    try (BatchCursor cursor = table.scan(ScanRequest.of(columns), new ScanStatistics())) {
      for (Batch rows = cursor.next(); rows != null; rows = cursor.next()) {
        BytesColumn sources = (BytesColumn) rows.column(VALUES.length);
        BytesColumn destinations = (BytesColumn) rows.column(VALUES.length + 1);
        for (int row = 0; row < rows.size(); row++) {
          consumer.accept(new CountKey(sources.get(row), destinations.get(row)), use(rows, row));
        }
      }
    }
  }

  /** The id of the row of each key, or {@link TableReader#NO_ROW}. */
  public static long[] find(TableReader table, List<? extends @Nullable CountKey> keys) {
    return find(table, keys(keys));
  }

  /** The id of the row of each of some {@link #keys}, or {@link TableReader#NO_ROW}. */
  public static long[] find(TableReader table, Batch keys) {
    long[] rowIds = new long[keys.size()];
    table.lookup(0, keys, rowIds);
    return rowIds;
  }

  /** What the rows of some keys remember; {@link EdgeUse#NONE} where there is no row. */
  public static EdgeUse[] read(TableReader table, List<? extends @Nullable CountKey> keys) {
    return read(table, find(table, keys));
  }

  private static EdgeUse[] read(TableReader table, long[] rowIds) {
    long[] found = new long[rowIds.length];
    int count = 0;
    for (long id : rowIds) {
      found[count] = id;
      count += id == TableReader.NO_ROW ? 0 : 1;
    }
    Batch rows = table.peek(found, count, VALUES, new ScanStatistics());
    EdgeUse[] uses = new EdgeUse[rowIds.length];
    for (int i = 0, row = 0; i < uses.length; i++) {
      uses[i] = rowIds[i] == TableReader.NO_ROW ? EdgeUse.NONE : use(rows, row++);
    }
    return uses;
  }

  /**
   * What is remembered of some edges. A count without a tenant serves until the edge has its own.
   */
  public static EdgeUse[] read(TableReader table, EdgeKeys keys, Batch ends) {
    return read(table, keys, ends, find(table, keys.of(ends)));
  }

  /** What is remembered of some edges whose rows were already {@link #find found}. */
  public static EdgeUse[] read(TableReader table, EdgeKeys keys, Batch ends, long[] rowIds) {
    EdgeUse[] uses = read(table, rowIds);
    if (keys.includeTenant()) {
      EdgeUse[] shared = read(table, keys.withoutTenant(ends));
      Arrays.setAll(uses, i -> uses[i].equals(EdgeUse.NONE) ? shared[i] : uses[i]);
    }
    return uses;
  }

  /** Decodes a row that begins with the {@link #VALUES}. */
  private static EdgeUse use(Batch rows, int row) {
    long times = ((LongColumn) rows.column(3)).get(row);
    double[] counts = new double[LearningRule.HALF_LIVES];
    for (int i = 0; i < counts.length; i++) {
      // Rows of earlier releases counted without half-lives.
      counts[i] = rows.column(0).isNull(row) ? times : ((DoubleColumn) rows.column(i)).get(row);
    }
    ColumnVector unlikely = rows.column(5);
    return new EdgeUse(
        counts,
        times,
        ((LongColumn) rows.column(4)).get(row),
        unlikely.isNull(row) ? EdgeUse.NO_SHORTCUT : ((LongColumn) unlikely).get(row));
  }

  /** The two key columns. A null key matches no row. */
  public static Batch keys(List<? extends @Nullable CountKey> keys) {
    ColumnBuilder sources = new ColumnBuilder(DataType.VARBINARY, keys.size());
    ColumnBuilder destinations = new ColumnBuilder(DataType.VARBINARY, keys.size());
    for (CountKey key : keys) {
      if (key == null) {
        sources.appendNull();
        destinations.appendNull();
      } else {
        sources.appendBytes(key.source(), 0, key.source().length);
        destinations.appendBytes(key.destination(), 0, key.destination().length);
      }
    }
    return Batch.of(keys.size(), sources.build(), destinations.build());
  }

  /** Whole rows: their keys and what they remember. */
  public static Batch rows(Map<CountKey, EdgeUse> uses) {
    int count = uses.size();
    ColumnBuilder day = new ColumnBuilder(DataType.DOUBLE, count);
    ColumnBuilder month = new ColumnBuilder(DataType.DOUBLE, count);
    ColumnBuilder year = new ColumnBuilder(DataType.DOUBLE, count);
    ColumnBuilder times = new ColumnBuilder(DataType.BIGINT, count);
    ColumnBuilder last = new ColumnBuilder(DataType.BIGINT, count);
    ColumnBuilder unlikely = new ColumnBuilder(DataType.BIGINT, count);
    for (EdgeUse use : uses.values()) {
      day.appendDouble(use.counts()[0]);
      month.appendDouble(use.counts()[1]);
      year.appendDouble(use.counts()[LearningRule.YEAR]);
      times.appendLong(use.times());
      last.appendLong(use.lastMillis());
      if (use.isShortcut()) {
        unlikely.appendLong(use.unlikelySinceMillis());
      } else {
        unlikely.appendNull();
      }
    }
    Batch keys = keys(List.copyOf(uses.keySet()));
    return Batch.of(
        count,
        keys.column(0),
        keys.column(1),
        year.build(),
        times.build(),
        last.build(),
        day.build(),
        month.build(),
        unlikely.build());
  }
}
