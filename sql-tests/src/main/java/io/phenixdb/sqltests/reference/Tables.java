package io.phenixdb.sqltests.reference;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.Tier;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.engine.read.ScanRequest;
import io.phenixdb.storage.engine.read.ScanStatistics;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rows of tables before a statement, read by full scans. Confined to one statement. */
final class Tables {
  private final Transaction transaction;
  private final int maxRows;
  private final Map<Long, List<Row>> scanned = new HashMap<>();

  /** Tables of up to some rows. */
  Tables(Transaction transaction, int maxRows) {
    this.maxRows = maxRows;
    this.transaction = transaction;
  }

  static List<DataType> typesOf(TableDefinition table) {
    return table.columns().stream().map(ColumnDefinition::type).toList();
  }

  static List<Row> rowsOf(BatchCursor cursor, int maxRows) {
    List<Row> rows = new ArrayList<>();
    for (Batch next = cursor.next(); next != null; next = cursor.next()) {
      Batch batch = next;
      if (rows.size() + batch.size() > maxRows) {
        throw new NotEvaluated(Expectation.TOO_LARGE);
      }
      IntStream.range(0, batch.size())
          .mapToObj(row -> Row.of(batch.width(), i -> BoxedValues.get(batch.column(i), row)))
          .forEach(rows::add);
    }
    return rows;
  }

  Catalog catalog() {
    return transaction.catalog();
  }

  /** The columns of a table, followed by the row id, the tier and the times of use. */
  List<Row> rows(TableDefinition table) {
    if (table.isForeign()) {
      throw new NotEvaluated("a foreign table");
    }
    return scanned.computeIfAbsent(table.id(), _ -> scan(table));
  }

  private List<Row> scan(TableDefinition table) {
    int[] columns =
        IntStream.concat(
                IntStream.range(0, table.columns().size()),
                IntStream.of(
                    ScanRequest.ROW_ID,
                    ScanRequest.TIER,
                    ScanRequest.WRITTEN,
                    ScanRequest.LAST_READ))
            .toArray();
    try (BatchCursor cursor =
        transaction.read(table).scan(ScanRequest.of(columns), new ScanStatistics())) {
      return rowsOf(cursor, maxRows);
    }
  }

  /** The rows of a table in some tiers. */
  List<Row> rows(TableDefinition table, List<String> tiers) {
    int tier = table.columns().size() + 1;
    return rows(table).stream()
        .filter(row -> {
          String own = new String((byte[]) requireNonNull(row.get(tier)), StandardCharsets.UTF_8);
          if (Stream.of(Tier.values()).noneMatch(known -> known.name().equals(own))) {
            throw new NotEvaluated("a named tier");
          }
          return tiers.stream().anyMatch(own::equalsIgnoreCase);
        })
        .toList();
  }
}
