package io.phenixdb.planner.optimizer.adapter.segment;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ForeignKeyDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.LookupIndex;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Lists the ordered indexes of a table. Stateless. */
public final class TableIndexes {
  private TableIndexes() {}

  /** The indexes of the keys, the secondary indexes and those of the foreign keys, each once. */
  public static List<IndexPrefix> of(TableDefinition table, Catalog catalog) {
    Map<List<Integer>, IndexPrefix> indexes = new LinkedHashMap<>();
    BiConsumer<List<Integer>, String> add =
        (columns, name) -> indexes.putIfAbsent(columns, new IndexPrefix(columns, name));
    for (KeyDefinition key : table.keys()) {
      add.accept(key.columns(), key.name());
    }
    for (IndexDefinition index : catalog.indexesOf(table.id())) {
      if (!index.traits().unbuilt()) {
        add.accept(index.columns(), index.description());
      }
    }
    for (ForeignKeyDefinition key : table.foreignKeys()) {
      int width = key.columns().size();
      if (indexes.keySet().stream()
          .noneMatch(other ->
              other.size() > width
                  && other.subList(0, width).equals(key.columns())
                  && !table.columns().get(other.getLast()).isIndexCondition())) {
        add.accept(key.columns(), "foreign key " + key.name());
      }
    }
    return List.copyOf(indexes.values());
  }

  /** The indexes over sparse vectors. */
  static List<IndexDefinition> sparse(TableDefinition table, Catalog catalog) {
    return catalog.indexesOf(table.id()).stream().filter(IndexDefinition::isSparse).toList();
  }

  /** Whether a table has any index. */
  public static boolean areOn(TableDefinition table, Catalog catalog) {
    return !table.keys().isEmpty()
        || !table.foreignKeys().isEmpty()
        || !catalog.indexesOf(table.id()).isEmpty();
  }

  /** The interval indexes. The protocol between shards cannot name them. */
  static Stream<IndexPrefix> intervals(TableDefinition table, Catalog catalog) {
    return IndexPrefix.intervals(table, catalog.indexesOf(table.id()))
        .filter(_ -> !catalog.sharding().hasShards());
  }

  /** Whether an index has only the rows that satisfy a condition, which its last column keeps. */
  public static boolean isPartial(TableDefinition table, LookupIndex index) {
    return table.columns().get(index.columns().getLast()).isIndexCondition();
  }

  /** Whether the keys of an index are the terms in its first column. */
  public static boolean isInverted(TableDefinition table, LookupIndex index) {
    return table.columns().get(index.columns().getFirst()).isIndexTerms();
  }
}
