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
  private static final int[] COLUMNS =
      IntStream.rangeClosed(0, LearnedTable.UNLIKELY_SINCE).toArray();

  private LearnedRows() {}

  /** Gives every row to a consumer. */
  public static void forEach(TableReader table, BiConsumer<CountKey, EdgeUse> consumer) {
    try (BatchCursor cursor = table.scan(ScanRequest.of(COLUMNS), new ScanStatistics())) {
      for (Batch rows = cursor.next(); rows != null; rows = cursor.next()) {
        BytesColumn sources = (BytesColumn) rows.column(LearnedTable.SOURCE);
        BytesColumn destinations = (BytesColumn) rows.column(LearnedTable.DESTINATION);
        for (int row = 0; row < rows.size(); row++) {
          consumer.accept(new CountKey(sources.get(row), destinations.get(row)), use(rows, row));
        }
      }
    }
  }

  /** The id of the row of each key, or {@link TableReader#NO_ROW}. */
  public static long[] find(TableReader table, List<? extends @Nullable CountKey> keys) {
    long[] rowIds = new long[keys.size()];
    table.lookup(0, keys(keys), rowIds);
    return rowIds;
  }

  /** What the rows of some keys remember; {@link EdgeUse#NONE} where there is no row. */
  public static EdgeUse[] read(TableReader table, List<? extends @Nullable CountKey> keys) {
    long[] rowIds = find(table, keys);
    long[] found = Arrays.stream(rowIds).filter(id -> id != TableReader.NO_ROW).toArray();
    Batch rows = table.peek(found, found.length, COLUMNS, new ScanStatistics());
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
    EdgeUse[] uses = read(table, keys.of(ends));
    if (keys.includeTenant()) {
      EdgeUse[] shared = read(table, keys.withoutTenant(ends));
      Arrays.setAll(uses, i -> uses[i].equals(EdgeUse.NONE) ? shared[i] : uses[i]);
    }
    return uses;
  }

  private static EdgeUse use(Batch rows, int row) {
    long times = ((LongColumn) rows.column(LearnedTable.USES)).get(row);
    int[] ordinals = {LearnedTable.DAY, LearnedTable.MONTH, LearnedTable.YEAR};
    double[] counts = new double[ordinals.length];
    // Rows of earlier releases counted without half-lives.
    boolean decays = !rows.column(LearnedTable.DAY).isNull(row);
    Arrays.setAll(counts, i -> decays ? ((DoubleColumn) rows.column(ordinals[i])).get(row) : times);
    ColumnVector unlikely = rows.column(LearnedTable.UNLIKELY_SINCE);
    return new EdgeUse(
        counts,
        times,
        ((LongColumn) rows.column(LearnedTable.LAST_USED)).get(row),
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
