package io.phenixdb.storage.catalog;

import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The table in which an engine keeps what it has learned of the edges of an edge table: a row for
 * each two vertices that were read together and have an edge. It is stored like any table, but
 * follows from the graph's definition: it comes and goes with it, is found by its id alone, and
 * never listed. Stateless.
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

  private LearnedTable() {}

  /** The table with an id, or null if it is gone or its graph does not learn in a catalog. */
  public static @Nullable TableDefinition inUse(long tableId, Catalog catalog) {
    return catalog.graphs().values().stream()
            .filter(graph ->
                graph.edgeTables().stream().anyMatch(edges -> edges.learnedTableId() == tableId))
            .allMatch(graph -> graph.learnsIn(catalog))
        ? catalog.table(tableId)
        : null;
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
            column(MONTH, "month", DataType.DOUBLE, true)),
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
