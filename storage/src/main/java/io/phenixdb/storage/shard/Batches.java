package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import io.phenixdb.storage.engine.read.ShardRowIds;
import io.phenixdb.storage.engine.read.TableReader;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Converts batches between one shard and the table as a whole. Stateless. */
final class Batches {
  private Batches() {}

  static int[] ordinals(List<Integer> ordinals) {
    return ordinals.stream().mapToInt(Integer::intValue).toArray();
  }

  static int[] allColumns(TableDefinition table) {
    return IntStream.range(0, table.columns().size()).toArray();
  }

  /** A scan of some columns, followed by the row id. */
  static ScanRequest withRowId(int[] columns) {
    int[] all = Arrays.copyOf(columns, columns.length + 1);
    all[columns.length] = ScanRequest.ROW_ID;
    return ScanRequest.of(all);
  }

  /** Some columns of rows, without a record that they were read. */
  static Batch peek(TableReader reader, long[] rowIds, int[] columns) {
    return reader.peek(rowIds, rowIds.length, columns, new ScanStatistics());
  }

  /** Gives all rows of a scan to a consumer. */
  static void forEach(TableReader reader, ScanRequest request, Consumer<Batch> consumer) {
    try (BatchCursor cursor = reader.scan(request, new ScanStatistics())) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        consumer.accept(batch);
      }
    }
  }

  /** The rows of a shard, with global ids in those of the requested columns that are row ids. */
  static Batch withGlobalIds(int shard, Batch rows, int[] requested) {
    ColumnVector[] columns = null;
    for (int i = 0; shard > 0 && i < requested.length; i++) {
      if (requested[i] == ScanRequest.ROW_ID) {
        columns = columns == null ? rows.columns() : columns;
        long[] rowIds = ShardRowIds.global(shard, ((LongColumn) columns[i]).values(), rows.size());
        columns[i] = new LongColumn(columns[i].type(), rowIds, null, rows.size());
      }
    }
    return columns == null ? rows : Batch.of(rows.size(), columns);
  }

  /** Puts the rows of several groups back into their order. */
  static Batch interleave(List<RowGroup> groups, List<Batch> parts, int count) {
    int[] order = new int[count];
    int next = 0;
    for (RowGroup group : groups) {
      for (int position : group.positions()) {
        order[position] = next++;
      }
    }
    ColumnVector[] columns = concatenate(parts).columns();
    Arrays.setAll(columns, i -> columns[i].gather(order, count));
    return Batch.of(count, columns);
  }

  /** The rows of at least one batch, one after the other. */
  static Batch concatenate(List<Batch> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    int count = parts.stream().mapToInt(Batch::size).sum();
    ColumnVector[] columns = new ColumnVector[parts.getFirst().width()];
    for (int i = 0; i < columns.length; i++) {
      ColumnBuilder all = new ColumnBuilder(parts.getFirst().column(i).type(), count);
      for (Batch part : parts) {
        all.appendAll(part.column(i));
      }
      columns[i] = all.build();
    }
    return Batch.of(count, columns);
  }
}
