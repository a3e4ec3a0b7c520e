package io.phenixdb.planner.ddl.schema;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.time.PartitionBound;
import io.phenixdb.planner.ddl.scope.DdlScope;
import io.phenixdb.planner.ddl.scope.ObjectText;
import io.phenixdb.planner.error.StatementErrors;
import io.phenixdb.planner.time.PartitionConditions;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * The bound of a new partition. Its values are computed once, when the statement runs, and kept as
 * constants: a moment is the same in every session afterwards. Immutable.
 */
final class PartitionBounds {
  private final PartitionBound bound;
  private final TableDefinition table;
  private final long viewId;
  private final List<DataType> types = new ArrayList<>();

  /** As the statement has them: first those of FROM or IN, then those of TO. */
  private final List<String> written = new ArrayList<>();

  /** A bound for a table; 42P16 for one that is not of its kind. */
  PartitionBounds(PartitionBound bound, TableDefinition table, long viewId) {
    this.bound = bound;
    this.table = table;
    this.viewId = viewId;
    DdlScope.requireNoParameters(bound, "the bound of a partition");
    Partitioning partitioning = Partitions.partitioning(table);
    SqlNodeList values = bound.values();
    SqlNodeList to = bound.to();
    int columns = partitioning.columnIds().size();
    boolean fits =
        to == null
            ? partitioning.byList()
            : !partitioning.byList() && to.size() == columns && size(values) == columns;
    if (values != null && !fits) {
      throw StatementErrors.at(
          bound,
          SqlState.INVALID_TABLE_DEFINITION,
          "this is no bound for a partition of " + table.name(),
          partitioning.byList()
              ? "write FOR VALUES IN (...)"
              : "write FOR VALUES FROM (...) TO (...) with a value for each column of its key");
    }
    for (int i = 0; i < size(values) + size(to); i++) {
      SqlNode value =
          i < size(values)
              ? Objects.requireNonNull(values).get(i)
              : Objects.requireNonNull(to).get(i - size(values));
      int column = table.ordinalOf(partitioning.columnIds().get(i % columns));
      types.add(table.columns().get(column).type());
      String text = CanonicalText.of(value);
      String word = text.toUpperCase(Locale.ROOT);
      written.add(isWord(word) ? word : cast(text, types.getLast()));
    }
  }

  private static int size(@Nullable SqlNodeList list) {
    return list == null ? 0 : list.size();
  }

  private boolean isWord(String text) {
    return bound.to() == null
        ? text.equals(PartitionConditions.NULL)
        : text.equals(PartitionConditions.MIN) || text.equals(PartitionConditions.MAX);
  }

  private static String cast(String value, DataType type) {
    return "CAST(" + value + " AS " + type + ")";
  }

  /** The partition with its values as they are written. */
  Partition written() {
    return partition(written);
  }

  private Partition partition(List<String> all) {
    int first = size(bound.values());
    return new Partition(viewId, all.subList(0, first), all.subList(first, all.size()));
  }

  /**
   * A query for what is wrong, then the values.
   *
   * @param stray a query for rows that are in the way, or null
   */
  String valuesSql(@Nullable String stray) {
    PartitionConditions conditions = new PartitionConditions(table);
    StringJoiner items = new StringJoiner(", ", "SELECT ", "");
    items.add(
        "CASE WHEN %s THEN 'empty' WHEN %s THEN 'overlaps' WHEN %s THEN 'stray' END"
            .formatted(
                conditions.isEmpty(written()),
                conditions.overlaps(written()),
                stray == null ? "FALSE" : "EXISTS (" + stray + ")"));
    written.forEach(value -> items.add(cast(isWord(value) ? "NULL" : value, DataType.VARCHAR)));
    return items.toString();
  }

  /**
   * The partition for the row of {@link #valuesSql}.
   *
   * @param stray what to say of rows that are in the way
   */
  Partition computed(List<@Nullable String> row, String stray) {
    String wrong = row.getFirst();
    if (wrong != null) {
      throw StatementErrors.at(
          bound,
          wrong.equals("stray") ? SqlState.CHECK_VIOLATION : SqlState.INVALID_OBJECT_DEFINITION,
          switch (wrong) {
            case "empty" -> "the range is empty: FROM must come before TO";
            case "overlaps" -> "the bound overlaps that of another partition of " + table.name();
            default -> stray;
          });
    }
    List<String> constants = new ArrayList<>();
    for (int i = 0; i < written.size(); i++) {
      String value = row.get(i + 1);
      if (value == null && !isWord(written.get(i))) {
        throw StatementErrors.at(
            bound, SqlState.INVALID_OBJECT_DEFINITION, "a value of the bound is NULL");
      }
      constants.add(value == null ? written.get(i) : cast(ObjectText.literal(value), types.get(i)));
    }
    return partition(constants);
  }
}
