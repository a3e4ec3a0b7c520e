package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.index.key.KeyEncoder;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the visible rows of a table whose unique key another visible row has too. It probes the
 * keys' indexes, so its memory does not grow with the table. Confined to one thread.
 */
final class DuplicateKeys {
  private final TableStore store;
  private final TableDefinition table;
  private final long snapshot;
  private final long[] surplusRows;
  private final String[] examples;

  DuplicateKeys(TableStore store, TableDefinition table, long snapshot) {
    this.store = store;
    this.table = table;
    this.snapshot = snapshot;
    this.surplusRows = new long[table.keyCount()];
    this.examples = new String[table.keyCount()];
  }

  /** Examines visible rows, given with all columns of the table and then the row id. */
  void add(Batch rows) {
    LongColumn rowIds = (LongColumn) rows.column(rows.width() - 1);
    KeyEncoder encoder = new KeyEncoder();
    for (int number = 0; number < table.keyCount(); number++) {
      StoredIndex stored = store.keys().find(store.keys().columnsOfKey(table, number));
      ColumnVector[] key =
          table.key(number).columns().stream().map(rows::column).toArray(ColumnVector[]::new);
      for (int row = 0; stored != null && row < rows.size(); row++) {
        long rowId = rowIds.get(row);
        long earlier =
            stored.index().find(key, row, encoder, id -> id < rowId && store.visible(id, snapshot));
        if (earlier != 0 && surplusRows[number]++ == 0) {
          examples[number] = KeyText.of(key, row);
        }
      }
    }
  }

  /** A sentence for each key that has duplicates. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    for (int number = 0; number < surplusRows.length; number++) {
      if (surplusRows[number] > 0) {
        problems.add(
            "the unique key "
                + table.key(number).name()
                + " of table "
                + table.name()
                + " has duplicates, such as "
                + examples[number]
                + "; surplus rows: "
                + surplusRows[number]);
      }
    }
    return problems;
  }
}
