package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.time.PartitionBound;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.planner.statement.ddl.table.PartitionKeys;
import io.phenixdb.planner.statement.ddl.table.PartitionedRelation;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.Partitioning;
import io.phenixdb.storage.catalog.Partitioning.Partition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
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
  private final PartitionedRelation parent;
  private final Partitioning partitioning;
  private final long viewId;
  private final List<DataType> types = new ArrayList<>();

  /** As the statement has them: first those of FROM or IN, then those of TO. */
  private final List<String> written = new ArrayList<>();

  /** A bound for a table; 42P16 for one that is not of its kind. */
  PartitionBounds(PartitionBound bound, PartitionedRelation parent, DdlScope scope) {
    this.bound = bound;
    this.parent = parent;
    this.partitioning = Objects.requireNonNull(parent.partitioning());
    this.viewId = scope.newId();
    DdlScope.requireNoParameters(bound, "the bound of a partition");
    requireFit();
    SqlNodeList values = bound.values();
    SqlNodeList to = bound.to();
    List<DataType> key = PartitionKeys.types(partitioning, parent.table(), scope);
    for (int i = 0; i < size(values) + size(to); i++) {
      SqlNode value =
          i < size(values)
              ? Objects.requireNonNull(values).get(i)
              : Objects.requireNonNull(to).get(i - size(values));
      types.add(key.get(i % key.size()));
      String text = CanonicalText.of(value);
      String word = text.toUpperCase(Locale.ROOT);
      written.add(isWord(word) ? word : cast(text, types.getLast()));
    }
  }

  private void requireFit() {
    int columns = partitioning.columnIds().size();
    PartitionBound.Remainder remainder = bound.remainder();
    boolean fits =
        remainder != null
            ? partitioning.byHash() && remainder.value() < remainder.modulus()
            : bound.values() == null
                ? !partitioning.byHash()
                : bound.to() == null
                    ? partitioning.byList()
                    : partitioning.byRange()
                        && size(bound.to()) == columns
                        && size(bound.values()) == columns;
    if (!fits) {
      throw StatementErrors.at(
          bound,
          SqlState.INVALID_TABLE_DEFINITION,
          "this is no bound for a partition of " + parent.name(),
          partitioning.byList()
              ? "write FOR VALUES IN (...)"
              : partitioning.byHash()
                  ? "write FOR VALUES WITH (MODULUS m, REMAINDER r) with r below m"
                  : "write FOR VALUES FROM (...) TO (...) with a value for each column of its key");
    }
    if (remainder != null
        && partitioning.partitions().stream()
            .mapToInt(other -> Integer.parseInt(other.values().getFirst()))
            .anyMatch(
                other -> other % remainder.modulus() != 0 && remainder.modulus() % other != 0)) {
      throw StatementErrors.at(
          bound,
          SqlState.INVALID_OBJECT_DEFINITION,
          "each modulus must be a factor of the larger ones");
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

  /** The same, to be compared with other bounds under the collations of the key. */
  private Partition collated() {
    List<String> values = new ArrayList<>(written);
    for (int i = 0; i < values.size(); i++) {
      if (!isWord(values.get(i)) && Collation.of(types.get(i)) instanceof Collation collation) {
        values.set(i, values.get(i) + " COLLATE " + ObjectText.name(collation.name()));
      }
    }
    return partition(values);
  }

  private Partition partition(List<String> all) {
    if (bound.remainder() instanceof PartitionBound.Remainder remainder) {
      return new Partition(
          viewId,
          List.of(Integer.toString(remainder.modulus()), Integer.toString(remainder.value())),
          List.of());
    }
    int first = size(bound.values());
    return new Partition(viewId, all.subList(0, first), all.subList(first, all.size()));
  }

  /**
   * A query for what is wrong, then the values.
   *
   * @param stray a query for rows that are in the way, or null
   */
  String valuesSql(@Nullable String stray) {
    PartitionConditions conditions = new PartitionConditions(parent.table(), partitioning);
    StringJoiner items = new StringJoiner(", ", "SELECT ", "");
    items.add(
        "CASE WHEN %s THEN 'empty' WHEN %s THEN 'overlaps' WHEN %s THEN 'stray' END"
            .formatted(
                conditions.isEmpty(collated()),
                conditions.overlaps(collated()),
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
            case "overlaps" -> "the bound overlaps that of another partition of " + parent.name();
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
