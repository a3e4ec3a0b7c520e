package io.phenixdb.storage.database;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.IndexPrefix;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.key.DerivedIndexInfo;
import io.phenixdb.storage.table.IndexColumns;
import io.phenixdb.storage.table.StoredIndex;
import io.phenixdb.storage.table.TableStore;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** Reports the size and upkeep of a secondary index. Stateless. */
final class OrderedIndexReport {
  private OrderedIndexReport() {}

  /**
   * The report of an index by its catalog id. An index that is not built is empty.
   *
   * @throws DatabaseException 42704 if the catalog has no such index
   */
  static DerivedIndexInfo of(
      long indexId, Catalog catalog, LongFunction<@Nullable TableStore> stores) {
    for (TableDefinition table : catalog.tables().values()) {
      for (IndexDefinition index : catalog.indexesOf(table.id())) {
        if (index.id() == indexId) {
          List<IndexPrefix> intervals = index.intervalIndexes(table);
          TableStore store =
              index.traits().unbuilt() && intervals.isEmpty() ? null : stores.apply(table.id());
          StoredIndex stored =
              store == null
                  ? null
                  : store
                      .keys()
                      .find(
                          new IndexColumns(
                              table, intervals.isEmpty() ? index : intervals.getFirst()));
          return stored == null
              ? new DerivedIndexInfo(0, 0, "unbuilt", null, null, 0)
              : stored.index().ordered().info();
        }
      }
    }
    throw new DatabaseException(
        SqlState.UNDEFINED_OBJECT, "there is no index or property graph with id " + indexId);
  }
}
