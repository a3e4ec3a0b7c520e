package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.engine.report.ColumnCompression;
import io.phenixdb.storage.table.segment.Segment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sums up how the columns of a table are encoded. Stateless. */
final class CompressionReport {
  private CompressionReport() {}

  static List<ColumnCompression> of(TableDefinition table, List<Segment> segments) {
    List<ColumnCompression> columns = new ArrayList<>();
    for (ColumnDefinition column : table.columns()) {
      columns.add(of(column.id(), segments));
    }
    return columns;
  }

  private static ColumnCompression of(int columnId, List<Segment> segments) {
    Map<String, Long> valuesByCodec = new HashMap<>();
    long values = 0;
    long bytes = 0;
    for (Segment segment : segments) {
      for (int block = 0; segment.has(columnId) && block < segment.blockCount(); block++) {
        long rows = segment.blockRows(block);
        valuesByCodec.merge(segment.codec(block, columnId), rows, Long::sum);
        values += rows;
        bytes += segment.encodedBytes(block, columnId);
      }
    }
    List<String> codecs =
        valuesByCodec.entrySet().stream()
            .sorted(
                Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                    .thenComparing(Map.Entry.comparingByKey()))
            .map(Map.Entry::getKey)
            .toList();
    return new ColumnCompression(columnId, codecs, values, bytes);
  }
}
