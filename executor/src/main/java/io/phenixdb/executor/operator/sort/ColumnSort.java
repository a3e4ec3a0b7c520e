package io.phenixdb.executor.operator.sort;

import io.phenixdb.executor.function.text.CollationKeys;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.planner.plan.physical.SortKey;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.BytesColumn;
import io.phenixdb.storage.column.batch.ColumnBuilder;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeCollation;
import io.phenixdb.storage.engine.SortKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Sorts finished rows by one column, as ORDER BY would: with its type's order and collation. */
public final class ColumnSort {
  private ColumnSort() {}

  /** Reads all rows, and gives them to a consumer in order. Equal rows keep their order. */
  public static void sort(
      BatchCursor rows,
      List<DataType> types,
      SortKey key,
      ExecutionContext context,
      Consumer<Batch> sorted) {
    TypeCollation collation = types.get(key.column()).collation();
    String locale = collation == null ? "" : collation.locale();
    List<DataType> all = new ArrayList<>(types);
    List<SortKey> keys = new ArrayList<>(List.of(key));
    if (!locale.isEmpty()) {
      all.add(DataType.VARBINARY);
      keys.addFirst(new SortKey(types.size(), key.descending(), key.nullsFirst()));
    }
    int[] columns = IntStream.range(0, types.size()).toArray();
    try (ExternalSorter sorter =
        new ExternalSorter(key, new RowComparator(keys, all), all, context)) {
      for (Batch batch = rows.next(); batch != null; batch = rows.next()) {
        context.checkCancelled();
        sorter.add(
            locale.isEmpty() ? batch : batch.beside(sortKeys(batch.column(key.column()), locale)));
      }
      try (BatchCursor ordered = sorter.finish()) {
        for (Batch batch = ordered.next(); batch != null; batch = ordered.next()) {
          context.checkCancelled();
          sorted.accept(batch.project(columns));
        }
      }
    }
  }

  private static Batch sortKeys(ColumnVector texts, String locale) {
    SortKeys collator = new CollationKeys.Service();
    ColumnBuilder keys = new ColumnBuilder(DataType.VARBINARY, texts.size());
    for (int row = 0; row < texts.size(); row++) {
      BoxedValues.append(
          keys, texts.isNull(row) ? null : collator.of(locale, ((BytesColumn) texts).string(row)));
    }
    return Batch.of(texts.size(), keys.build());
  }
}
