package io.phenixdb.storage.catalog;

import static java.util.Objects.requireNonNull;

import io.phenixdb.storage.catalog.PropertyGraphDefinition.EdgeTable;
import io.phenixdb.storage.column.type.DataType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The table in which an engine keeps what it has learned of the edges of an edge table: a row for
 * each two vertices whose edge was used. It is stored like any table, but follows from the graph's
 * definition: it comes and goes with it, is found by its id alone, and never listed. Stateless.
 *
 * <p>Vertices are identified by their encoded keys, so that a row outlives the versions of its
 * edges.
 */
public final class LearnedTable {
  /** Ordinal of the encoded key of the vertex that the edge leaves. */
  public static final int SOURCE = 0;

  /** Ordinal of the encoded key of the vertex that the edge leads to. */
  public static final int DESTINATION = 1;

  /** Ordinal of the count of uses that halves in a year; from 0 to 1 where {@link #DAY} is NULL. */
  public static final int YEAR = 2;

  /** Ordinal of how often it was used. */
  public static final int USES = 3;

  /** Ordinal of when it was last used, in milliseconds since 1970. */
  public static final int LAST_USED = 4;

  /** Ordinal of the count that halves in a day; NULL in rows that earlier releases wrote. */
  public static final int DAY = 5;

  /** Ordinal of the count that halves in a month; NULL in rows that earlier releases wrote. */
  public static final int MONTH = 6;

  /**
   * Ordinal of since when a shortcut has been unlikely, in milliseconds since 1970. It is 0 for a
   * likely shortcut, and NULL for an edge that a user has inserted.
   */
  public static final int UNLIKELY_SINCE = 7;

  private LearnedTable() {}

  /** Why the learner cannot insert shortcuts into an edge table; null if it can. */
  public static @Nullable String obstacleToShortcuts(EdgeTable edges, Catalog catalog) {
    TableDefinition table = requireNonNull(catalog.table(edges.tableId()));
    Set<Integer> filled = new HashSet<>(edges.sourceColumns());
    filled.addAll(edges.destinationColumns());
    if (catalog.tenantColumn(table.id()) instanceof ColumnDefinition tenant) {
      filled.add(table.ordinalOf(tenant.id()));
    }
    for (int i = 0; i < table.columns().size(); i++) {
      ColumnDefinition column = table.columns().get(i);
      if (column.isGenerated() || column.hasDomain()) {
        return "column " + column.name() + " is generated or has a domain";
      } else if (!filled.contains(i) && (!column.nullable() || column.defaultSql() != null)) {
        return "column " + column.name() + " needs a value";
      }
    }
    if (table.keys().stream().noneMatch(key -> filled.containsAll(key.columns()))) {
      return "its ends are no unique key";
    }
    return table.checks().isEmpty()
            && table.partitioning() == null
            && catalog.triggersOf(table.id()).isEmpty()
            && catalog.childrenOf(table.id()).isEmpty()
        ? null
        : "it has a check, partitions or a trigger, or a foreign key refers to it";
  }

  /** The definition for an edge table whose probabilities are learned. */
  public static TableDefinition of(
      PropertyGraphDefinition graph, PropertyGraphDefinition.EdgeTable edges) {
    return new TableDefinition(
        edges.learnedTableId(),
        new QualifiedName(graph.name().schema(), "$learned_" + edges.learnedTableId()),
        List.of(
            column(SOURCE, "source", DataType.VARBINARY, false),
            column(DESTINATION, "destination", DataType.VARBINARY, false),
            column(YEAR, "year", DataType.DOUBLE, false),
            column(USES, "uses", DataType.BIGINT, false),
            column(LAST_USED, "last_used", DataType.BIGINT, false),
            column(DAY, "day", DataType.DOUBLE, true),
            column(MONTH, "month", DataType.DOUBLE, true),
            column(UNLIKELY_SINCE, "unlikely_since", DataType.BIGINT, true)),
        new KeyDefinition("pair", List.of(SOURCE, DESTINATION)),
        List.of(),
        List.of(),
        List.of(),
        null,
        null);
  }

  private static ColumnDefinition column(
      int ordinal, String name, DataType type, boolean nullable) {
    return new ColumnDefinition(
        ordinal + 1, name, type, nullable, null, IdentityKind.NONE, 0, null);
  }
}
