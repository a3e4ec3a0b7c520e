package io.phenixdb.storage.catalog;

import io.phenixdb.storage.runtime.collection.ListEdit;
import io.phenixdb.storage.runtime.collection.PersistentMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where the rows of a catalog are stored. It is derived from the definitions that change.
 * Immutable.
 *
 * @param byId the listed tables, and each {@link LearnedTable}, {@link HistoryTable}, {@link
 *     StaleTable} and {@link PreparedTable}
 * @param ofPartitions the id of each partition's table, by the id of its view
 */
record StoredTables(
    PersistentMap<Long, TableDefinition> byId, PersistentMap<Long, Long> ofPartitions) {
  static final StoredTables NONE = new StoredTables(PersistentMap.empty(), PersistentMap.empty());

  /** After a table was created, altered or dropped. */
  StoredTables withTable(
      long id, @Nullable TableDefinition before, @Nullable TableDefinition after) {
    PersistentMap<Long, Long> owners = ofPartitions;
    ListEdit<Partitioning.Partition> edit =
        Partitioning.edit(
            before == null ? null : before.partitioning(),
            after == null ? null : after.partitioning());
    for (long viewId : Partitioning.viewIds(edit.removed())) {
      // ATTACH may have given the partition to another table already.
      if (Objects.equals(owners.get(viewId), id)) {
        owners = owners.without(viewId);
      }
    }
    for (long viewId : Partitioning.viewIds(edit.added())) {
      owners = owners.with(viewId, id);
    }
    return new StoredTables(replace(parts(before), parts(after)), owners);
  }

  /** After a graph was created, replaced or dropped. */
  StoredTables withGraph(
      @Nullable PropertyGraphDefinition before, @Nullable PropertyGraphDefinition after) {
    return new StoredTables(replace(learned(before), learned(after)), ofPartitions);
  }

  /** After a table that follows from no other was created or dropped. */
  StoredTables withUnlisted(@Nullable TableDefinition before, @Nullable TableDefinition after) {
    return new StoredTables(replace(parts(before), parts(after)), ofPartitions);
  }

  private PersistentMap<Long, TableDefinition> replace(
      List<TableDefinition> old, List<TableDefinition> current) {
    PersistentMap<Long, TableDefinition> all = byId;
    for (TableDefinition table : old) {
      all = all.without(table.id());
    }
    for (TableDefinition table : current) {
      all = all.with(table.id(), table);
    }
    return all;
  }

  private static List<TableDefinition> parts(@Nullable TableDefinition table) {
    return table == null
        ? List.of()
        : Stream.of(table, HistoryTable.of(table), StaleTable.of(table))
            .filter(Objects::nonNull)
            .toList();
  }

  private static List<TableDefinition> learned(@Nullable PropertyGraphDefinition graph) {
    return graph == null
        ? List.of()
        : graph.edgeTables().stream()
            .filter(PropertyGraphDefinition.EdgeTable::isLearned)
            .map(edges -> LearnedTable.of(graph, edges))
            .toList();
  }
}
