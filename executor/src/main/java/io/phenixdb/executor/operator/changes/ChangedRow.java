package io.phenixdb.executor.operator.changes;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.batch.LongColumn;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A row of the change feed.
 *
 * @param columns by their ordinal in the current table, with null for one that was added later
 */
public record ChangedRow(@Nullable ColumnVector[] columns, int index) {
  /** The rows of some batches, of which it holds one at a time. */
  public static Iterable<ChangedRow> of(TableDefinition table, List<ChangedRows> batches) {
    return () ->
        new Iterator<>() {
          private final Iterator<ChangedRows> rest = batches.iterator();
          private @Nullable ColumnVector[] columns = {};
          private int size;
          private int index;

          @Override
          public boolean hasNext() {
            while (index == size && rest.hasNext()) {
              ChangedRows batch = rest.next();
              columns = columns(table, batch);
              size = batch.rows().size();
              index = 0;
            }
            return index < size;
          }

          @Override
          public ChangedRow next() {
            if (!hasNext()) {
              throw new NoSuchElementException();
            }
            return new ChangedRow(columns, index++);
          }
        };
  }

  private static @Nullable ColumnVector[] columns(TableDefinition table, ChangedRows batch) {
    @Nullable ColumnVector[] columns = new @Nullable ColumnVector[table.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      ColumnDefinition wanted = table.columns().get(i);
      for (int j = 0; j < batch.columnIds().length; j++) {
        if (batch.columnIds()[j] == wanted.id()
            && batch.rows().column(j).type().layout() == wanted.type().layout()) {
          columns[i] = batch.rows().column(j);
        }
      }
    }
    return columns;
  }

  /** Whether another row has the same numbers in some columns. False for NULL and other types. */
  boolean hasSameNumbers(ChangedRow other, List<Integer> ordinals) {
    for (int ordinal : ordinals) {
      if (!(columns[ordinal] instanceof LongColumn own
              && other.columns[ordinal] instanceof LongColumn theirs)
          || own.isNull(index)
          || theirs.isNull(other.index)
          || own.get(index) != theirs.get(other.index)) {
        return false;
      }
    }
    return true;
  }

  /** A text that is equal for rows with the same values in some columns. */
  String key(TableDefinition table, List<Integer> ordinals, TextOutput output) {
    StringBuilder key = new StringBuilder();
    for (int ordinal : ordinals) {
      appendValue(table, ordinal, output, key);
    }
    return key.toString();
  }

  /** An object with the text of each value, which unlike a JSON value is exact for all types. */
  String json(TableDefinition table, TextOutput output) {
    StringBuilder json = new StringBuilder("{");
    for (int i = 0; i < columns.length; i++) {
      ColumnDefinition column = table.columns().get(i);
      if (column.isHidden()) {
        continue;
      }
      JsonText.quote(json.append(json.length() > 1 ? ", " : ""), column.name());
      json.append(": ");
      appendValue(table, i, output, json);
    }
    return json.append('}').toString();
  }

  private void appendValue(
      TableDefinition table, int ordinal, TextOutput output, StringBuilder json) {
    if (text(table, ordinal, output) instanceof String text) {
      JsonText.quote(json, text);
    } else {
      json.append("null");
    }
  }

  /** The text of a column's value; null for NULL and for a column that the row lacks. */
  public @Nullable String text(TableDefinition table, int ordinal, TextOutput output) {
    if (columns[ordinal] instanceof ColumnVector values
        && BoxedValues.get(values, index) instanceof Object value) {
      // The labels of an enum may have changed since the commit.
      DataType current = table.columns().get(ordinal).type();
      DataType type = current.kind() == TypeKind.ENUM ? current : values.type();
      return ValueText.of(type, value, output);
    }
    return null;
  }
}
