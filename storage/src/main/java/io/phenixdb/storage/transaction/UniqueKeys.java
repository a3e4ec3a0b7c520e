package io.phenixdb.storage.transaction;

import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.PartialIndexKeys;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.engine.KeyText;
import io.phenixdb.storage.engine.Violations;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.ErrorSubject;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.transaction.TransactionReader.KeyProbe;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Checks of unique keys at a statement, against own rows and those of other transactions.
 * Stateless.
 */
final class UniqueKeys {
  private UniqueKeys() {}

  /**
   * Checks rows that were just appended to the write set.
   *
   * @param columns every column of the rows, in order of row ids
   * @param changed for new versions of rows, the ordinals of the columns that may differ from the
   *     old ones: where a key has none of them, the old version already was the only one with it
   * @throws DatabaseException 23505
   */
  static void check(
      KeyLocks locks,
      TransactionReader reader,
      TableWriteSet own,
      ColumnVector[] columns,
      long[] rowIds,
      @Nullable BitSet changed) {
    TableDefinition table = reader.table();
    for (int i = 0; i < table.keyCount(); i++) {
      KeyDefinition definition = table.key(i);
      if (!mayBeNew(definition, changed)) {
        continue;
      }
      own.bringsKeys();
      KeyProbe probe = reader.probe(i);
      ColumnVector[] key = keyColumns(columns, definition.columns());
      int twin = own.firstTwin(probe.columns, key, rowIds);
      locks.insert(table, i, key, rowIds);
      if (twin >= 0) {
        throw violation(table, definition, key, twin);
      }
    }
  }

  /** Whether an update of some columns may change any unique key of a table. */
  static boolean mayChange(TableDefinition table, BitSet changed) {
    for (int i = 0; i < table.keyCount(); i++) {
      if (mayBeNew(table.key(i), changed)) {
        return true;
      }
    }
    return false;
  }

  /** Whether foreign keys can refer to a key: it is neither partial nor over expressions. */
  static boolean isReferenceable(TableDefinition table, KeyDefinition key) {
    for (int ordinal : key.columns()) {
      if (table.columns().get(ordinal).isHidden()) {
        return key.companion();
      }
    }
    return true;
  }

  /** Whether rows may have a key that those which they replace had not. */
  static boolean mayBeNew(KeyDefinition key, @Nullable BitSet changed) {
    if (changed == null) {
      return true;
    }
    List<Integer> ordinals = key.columns();
    for (int i = 0; i < ordinals.size(); i++) {
      if (changed.get(ordinals.get(i))) {
        return true;
      }
    }
    return false;
  }

  static ColumnVector[] keyColumns(ColumnVector[] columns, List<Integer> ordinals) {
    ColumnVector[] key = new ColumnVector[ordinals.size()];
    for (int i = 0; i < key.length; i++) {
      key[i] = columns[ordinals.get(i)];
    }
    return key;
  }

  static DatabaseException violation(
      TableDefinition table, KeyDefinition key, ColumnVector[] columns, int row) {
    StringJoiner names = new StringJoiner(", ");
    List<ColumnVector> values = new ArrayList<>();
    for (int i = 0; i < key.columns().size(); i++) {
      ColumnDefinition column = table.columns().get(key.columns().get(i));
      if (!column.isIndexCondition()) {
        names.add(PartialIndexKeys.title(table, key.columns().get(i)));
        values.add(columns[i]);
      }
    }
    DatabaseException duplicate =
        new DatabaseException(
                SqlState.UNIQUE_VIOLATION,
                "a row with ("
                    + names
                    + ") = "
                    + KeyText.of(values.toArray(ColumnVector[]::new), row)
                    + " exists already in table "
                    + table.name()
                    + " (unique key "
                    + key.name()
                    + ")")
            .about(new ErrorSubject(table.name().schema(), table.name().name(), "", key.name()))
            .worded(
                Violations.duplicate(
                    key.name(), Violations.Key.of(table, key.columns(), columns, row)));
    // The key of a period ends with its start, and two rows that start together overlap.
    return table.validTime() instanceof ValidTime period
            && period.keys().stream().anyMatch(each -> each.name().equals(key.name()))
        ? PeriodKeys.violation(
            table,
            key.name(),
            KeyText.of(Arrays.copyOf(columns, columns.length - 1), row),
            duplicate)
        : duplicate;
  }

  /** The ordinals of a key's columns. */
  static int[] ordinals(KeyDefinition key) {
    int[] ordinals = new int[key.columns().size()];
    Arrays.setAll(ordinals, key.columns()::get);
    return ordinals;
  }
}
