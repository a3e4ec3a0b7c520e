package io.phenixdb.executor.operator.changes;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.JsonText;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.engine.EventJournal.ChangedRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row of the change feed.
 *
 * @param columns by their ordinal in the current table, with null for one that was added later
 */
record ChangedRow(@Nullable ColumnVector[] columns, int index) {
  static List<ChangedRow> of(TableDefinition table, List<ChangedRows> batches) {
    List<ChangedRow> rows = new ArrayList<>();
    for (ChangedRows batch : batches) {
      @Nullable ColumnVector[] columns = columns(table, batch);
      for (int index = 0; index < batch.rows().size(); index++) {
        rows.add(new ChangedRow(columns, index));
      }
    }
    return rows;
  }

  private static @Nullable ColumnVector[] columns(TableDefinition table, ChangedRows batch) {
    @Nullable ColumnVector[] columns = new @Nullable ColumnVector[table.columns().size()];
    for (int i = 0; i < columns.length; i++) {
      ColumnDefinition wanted = table.columns().get(i);
      for (int j = 0; j < batch.columnIds().length; j++) {
        ColumnVector column = batch.rows().column(j);
        if (batch.columnIds()[j] == wanted.id()
            && column.type().layout() == wanted.type().layout()) {
          columns[i] = column;
        }
      }
    }
    return columns;
  }

  /** The values of a key, in a form that {@code equals} compares. */
  List<Object> key(KeyDefinition key) {
    List<Object> values = new ArrayList<>();
    for (int ordinal : key.columns()) {
      ColumnVector column = columns[ordinal];
      Object value = column == null ? null : BoxedValues.get(column, index);
      values.add(
          value == null ? "" : value instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : value);
    }
    return values;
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
      if (columns[i] instanceof ColumnVector values
          && BoxedValues.get(values, index) instanceof Object value) {
        // The labels of an enum may have changed since the commit.
        DataType type = column.type().kind() == TypeKind.ENUM ? column.type() : values.type();
        JsonText.quote(json, ValueText.of(type, value, output));
      } else {
        json.append("null");
      }
    }
    return json.append('}').toString();
  }
}
