package io.phenixdb.storage.table;

import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.index.key.KeyRunBuilder;
import io.phenixdb.storage.index.key.MappedRun;
import io.phenixdb.storage.log.effects.InsertedRows;
import io.phenixdb.storage.runtime.file.DiskFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The unique keys of the rows that a large commit adds to a table, sorted before the rows have
 * their ids. Immutable.
 */
public final class PresortedKeys {
  /** The keys are sorted when the commit is applied. */
  public static final PresortedKeys NONE = new PresortedKeys(new long[0], List.of());

  /** The provisional id of the first row of each batch. */
  private final long[] firstRowIds;

  private final List<Key> keys;

  private record Key(IndexColumns columns, MappedRun run) {}

  private PresortedKeys(long[] firstRowIds, List<Key> keys) {
    this.firstRowIds = firstRowIds;
    this.keys = keys;
  }

  /** Sorts rows with provisional ids into files. */
  static PresortedKeys of(List<InsertedRows> batches, List<IndexColumns> keys, KeySpill spill) {
    spill.budget().add(spill.sortBytes()); // So that caches give way.
    try {
      List<Key> sorted = new ArrayList<>();
      for (IndexColumns columns : keys) {
        sorted.add(new Key(columns, sort(batches, columns, spill)));
      }
      return new PresortedKeys(batches.stream().mapToLong(rows -> rows.rowId(0)).toArray(), sorted);
    } catch (IOException e) {
      throw DiskFailure.of("cannot write keys to a temporary file", e);
    } finally {
      spill.budget().add(-spill.sortBytes());
    }
  }

  private static MappedRun sort(List<InsertedRows> batches, IndexColumns columns, KeySpill spill)
      throws IOException {
    KeyRunBuilder builder = new KeyRunBuilder(spill.files(), spill.sortBytes());
    KeyEncoder encoder = new KeyEncoder();
    for (InsertedRows rows : batches) {
      ColumnVector[] key = new ColumnVector[columns.ids().length];
      Arrays.setAll(key, i -> rows.column(columns.ids()[i], columns.types().get(i)));
      for (int row = 0; row < rows.count(); row++) {
        for (int i = columns.keyCount(key, row) - 1; i >= 0; i--) {
          builder.add(columns.encode(key, row, i, encoder), rows.rowId(row));
        }
      }
    }
    return builder.finishAsOne();
  }

  /** The run of an index for the same batches with their final ids, or null if there is none. */
  @Nullable MappedRun find(IndexColumns columns, List<InsertedRows> batches) {
    for (Key key : keys) {
      long offset = batches.getFirst().rowId(0) - firstRowIds[0];
      if (key.columns.sameAs(columns)
          && IntStream.range(0, batches.size())
              .allMatch(i -> batches.get(i).rowId(0) == firstRowIds[i] + offset)) {
        return key.run.shifted(offset);
      }
    }
    return null;
  }
}
