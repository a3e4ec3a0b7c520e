package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.Layout;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the rows of a table are distributed over the shards.
 *
 * @param columnIds the distribution key: its columns for {@code HASH}, one vector column for {@code
 *     SIMILARITY}, and none for {@code REPLICATED}
 * @param cells for {@code SIMILARITY}, the trained cells; null while vectors are placed by their
 *     hash
 * @param moving the reason why rows may still be on other shards than their key selects; null once
 *     all are in place
 */
public record Distribution(
    long tableId,
    Kind kind,
    List<Integer> columnIds,
    @Nullable VectorCells cells,
    @Nullable String moving) {
  /** How a row's shard is selected. */
  public enum Kind {
    /** By the hash of the distribution key. */
    HASH,
    /** By the cell that is nearest to a vector. */
    SIMILARITY,
    /** Every shard has a copy of every row. */
    REPLICATED;

    /** Whether a column can be in a distribution key of this kind. */
    public boolean accepts(ColumnDefinition column) {
      return switch (this) {
        case HASH ->
            column
                .type()
                .parts()
                .noneMatch(type -> type.layout() == Layout.VECTOR || type.kind() == TypeKind.JSON);
        case SIMILARITY -> column.type().kind() == TypeKind.VECTOR;
        case REPLICATED -> false;
      };
    }
  }

  public Distribution {
    columnIds = List.copyOf(columnIds);
  }

  /** The distribution of an empty table. */
  public static Distribution of(long tableId, Kind kind, List<Integer> columnIds) {
    return new Distribution(tableId, kind, columnIds, null, null);
  }

  /** Hashes the primary key or, without one, the first column that can be a distribution key. */
  public static Distribution byDefault(TableDefinition table) {
    Stream<ColumnDefinition> key =
        table.primaryKey() == null
            ? table.visibleColumns().stream().filter(Kind.HASH::accepts).limit(1)
            : table.primaryKey().columns().stream()
                .map(table.columns()::get)
                .filter(column -> !column.isHidden() && Kind.HASH.accepts(column));
    return of(table.id(), Kind.HASH, key.map(ColumnDefinition::id).toList());
  }

  /**
   * Whether equality with a value of a type confines a scan to one shard. Key lookups route all
   * types.
   */
  public static boolean routesScans(DataType type) {
    return type.layout() == Layout.LONG
        || (type.kind() == TypeKind.VARCHAR && type.extension() == null);
  }

  /** Whether each row is on one shard only. */
  public boolean isPartitioned() {
    return kind != Kind.REPLICATED;
  }

  /** The same distribution with rows that have to move for a reason. */
  public Distribution movingFor(String reason) {
    return isPartitioned() ? new Distribution(tableId, kind, columnIds, cells, reason) : this;
  }

  /** The same distribution with all rows in place. */
  public Distribution settled() {
    return new Distribution(tableId, kind, columnIds, cells, null);
  }

  /** The same distribution with other cells. */
  public Distribution with(VectorCells trained) {
    return new Distribution(tableId, kind, columnIds, trained, moving);
  }

  /** The ordinals of the distribution key in a definition of the table. */
  public int[] ordinals(TableDefinition table) {
    return columnIds.stream().mapToInt(table::ordinalOf).toArray();
  }
}
