package io.phenixdb.sqltests.reference;

import io.phenixdb.executor.value.codec.TextOutput;
import io.phenixdb.executor.value.codec.ValueText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Writes values as PostgreSQL does, so that the rows of all oracles can be compared. Stateless. */
final class Texts {
  private static final TextOutput OUTPUT = TextOutput.postgres(ZoneOffset.UTC);

  private Texts() {}

  static List<String> of(Row row, List<DataType> types) {
    return IntStream.range(0, types.size())
        .mapToObj(i ->
            row.get(i) instanceof Object value
                ? ValueText.of(types.get(i), value, OUTPUT)
                : Outcome.NULL)
        .toList();
  }

  /** The visible columns of a table's rows. */
  static List<List<String>> of(TableDefinition table, Collection<Row> rows) {
    List<Integer> visible =
        table.visibleColumns().stream().map(column -> table.ordinalOf(column.id())).toList();
    List<DataType> types = visible.stream().map(Tables.typesOf(table)::get).toList();
    return rows.stream().map(row -> of(row.select(visible), types)).toList();
  }
}
