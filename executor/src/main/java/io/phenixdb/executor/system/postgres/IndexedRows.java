package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ScanKeys;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * The rows of a table of pg_catalog. A column is indexed when a query first looks a value up in it.
 * Thread-safe.
 */
final class IndexedRows {
  private final Batch rows;
  private final Map<Integer, SortedMap<Object, List<Integer>>> indexes = new ConcurrentHashMap<>();

  IndexedRows(Batch rows) {
    this.rows = rows;
  }

  /**
   * The rows with the keys of the most selective column, in their order, as batches of at most the
   * usual size.
   */
  List<Batch> select(Map<Integer, ScanKeys> keys) {
    int[] positions =
        keys.entrySet().stream()
            .map(each -> lookUp(each.getKey(), each.getValue()))
            .min(Comparator.comparingInt(groups -> groups.stream().mapToInt(List::size).sum()))
            .map(groups ->
                groups.stream()
                    .flatMap(List::stream)
                    .mapToInt(Integer::intValue)
                    .sorted()
                    .distinct())
            .orElseGet(() -> IntStream.range(0, rows.size()))
            .toArray();
    List<Batch> batches = new ArrayList<>();
    for (int start = 0; start < positions.length; start += Batch.TARGET_ROWS) {
      int count = Math.min(Batch.TARGET_ROWS, positions.length - start);
      batches.add(
          count == rows.size()
              ? rows
              : rows.select(Arrays.copyOfRange(positions, start, start + count), count));
    }
    return batches;
  }

  private List<List<Integer>> lookUp(int column, ScanKeys keys) {
    SortedMap<Object, List<Integer>> index = indexes.computeIfAbsent(column, this::index);
    return switch (keys) {
      case ScanKeys.Numbers numbers ->
          numbers.values().stream().map(value -> index.getOrDefault(value, List.of())).toList();
      case ScanKeys.Names names ->
          names.select(index::tailMap, String.class::cast).map(Map.Entry::getValue).toList();
    };
  }

  private SortedMap<Object, List<Integer>> index(int position) {
    SortedMap<Object, List<Integer>> index = new TreeMap<>();
    ColumnVector column = rows.column(position);
    for (int row = 0; row < rows.size(); row++) {
      if (!column.isNull(row)) {
        Object value =
            column instanceof BytesColumn texts
                ? texts.string(row)
                : ((LongColumn) column).get(row);
        index.computeIfAbsent(value, _ -> new ArrayList<>(1)).add(row);
      }
    }
    return index;
  }
}
