package io.phenixdb.executor.system.replication;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.changes.ChangedRow;
import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.codec.InitialValue;
import io.phenixdb.storage.runtime.json.JsonText;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The texts of some columns of changed rows. */
record RowTexts(TableDefinition table, List<Integer> ordinals, TextOutput output) {
  List<@Nullable String> of(ChangedRow row) {
    List<@Nullable String> texts = new ArrayList<>(ordinals.size());
    for (int ordinal : ordinals) {
      texts.add(
          row.columns()[ordinal] == null ? initial(ordinal) : row.text(table, ordinal, output));
    }
    return texts;
  }

  /** The value of a column in a row that was written before the column was added. */
  private @Nullable String initial(int ordinal) {
    ColumnDefinition column = table.columns().get(ordinal);
    @Nullable ColumnVector[] columns = new @Nullable ColumnVector[ordinal + 1];
    columns[ordinal] = InitialValue.value(column.initial(), column.type());
    return new ChangedRow(columns, 0).text(table, ordinal, output);
  }

  /** A row as one string, which can go through a sort. */
  static String pack(List<@Nullable String> texts) {
    return JsonText.write(texts);
  }

  /** The row that {@link #pack} was given. */
  static List<@Nullable String> unpack(String packed) {
    List<@Nullable String> texts = new ArrayList<>();
    ((List<?>) requireNonNull(JsonText.read(packed, "a removed row")))
        .forEach(text -> texts.add((String) text));
    return texts;
  }
}
