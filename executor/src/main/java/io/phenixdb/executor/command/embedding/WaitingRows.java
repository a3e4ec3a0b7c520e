package io.phenixdb.executor.command.embedding;

import io.phenixdb.executor.session.PreparedStatement;
import io.phenixdb.executor.session.Result;
import io.phenixdb.executor.session.Session;
import io.phenixdb.executor.session.ValueConversion;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The statements that find and fill the rows of a table that have a text and no vector. Immutable.
 */
final class WaitingRows {
  private final String table;
  private final String column;
  private final List<String> key;
  private final String waits;
  private final ValueConversion values;

  /**
   * Those of a column.
   *
   * @param text SQL over the table's columns
   */
  WaitingRows(
      TableDefinition table, Catalog catalog, String column, String text, ValueConversion values) {
    KeyDefinition primary = table.primaryKey();
    this.table =
        new Inheritance(catalog).only(table)
            + Identifiers.quoted(table.name().schema())
            + '.'
            + Identifiers.quoted(table.name().name());
    this.column = Identifiers.quoted(column);
    this.key =
        primary == null
            ? List.of(Identifiers.quoted("$row_id"))
            : primary.columns().stream()
                .map(i -> Identifiers.quoted(table.columns().get(i).name()))
                .toList();
    // As EMBED has it, a text of blanks alone has no vector.
    this.waits = this.column + " IS NULL AND CAST(" + text + " AS VARCHAR) ~ '[^\\x00-\\x20]'";
    this.values = values;
  }

  long count(Session session) {
    return (Long) rows(session, "COUNT(*)", "").getFirst().getFirst();
  }

  /** The keys of some, in the order in which they were written. */
  List<List<Object>> keys(Session session, long skipped, int most) {
    return rows(session, String.join(", ", key), " LIMIT " + most + " OFFSET " + skipped);
  }

  private List<List<Object>> rows(Session session, String items, String limit) {
    List<List<Object>> rows = new ArrayList<>();
    String sql = "SELECT " + items + " FROM " + table + " WHERE " + waits + limit;
    try (PreparedStatement query = session.prepare(sql);
        Result result = query.execute(List.of(), 0, 0)) {
      for (Batch batch = result.next(); batch != null; batch = result.next()) {
        for (int row = 0; row < batch.size(); row++) {
          List<Object> fields = new ArrayList<>();
          for (int i = 0; i < result.columns().size(); i++) {
            fields.add(Objects.requireNonNull(values.toJava(batch.column(i), row)));
          }
          rows.add(fields);
        }
      }
    }
    return rows;
  }

  /** Takes a key, and gives the row the vector of the text that it has then. */
  PreparedStatement filling(Session session) {
    return session.prepare(
        "UPDATE %s SET %s = DEFAULT WHERE %2$s IS NULL%s"
            .formatted(
                table,
                column,
                key.stream().map(" AND %s = ?"::formatted).collect(Collectors.joining())));
  }
}
