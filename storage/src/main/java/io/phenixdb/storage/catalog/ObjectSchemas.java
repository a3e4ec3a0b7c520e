package io.phenixdb.storage.catalog;

import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The schemas of what has files: tables, vector and full-text indexes, and graphs, by their ids;
 * null for others. Thread-safe.
 *
 * @param catalog the newest one
 */
public record ObjectSchemas(Supplier<CatalogVersion> catalog)
    implements LongFunction<@Nullable String> {

  @Override
  public @Nullable String apply(long id) {
    CatalogVersion now = catalog.get();
    TableDefinition table = now.table(id);
    return table == null ? ofIndex(now, id) : table.name().schema();
  }

  private static @Nullable String ofIndex(CatalogVersion catalog, long id) {
    for (VectorIndexDefinition index : catalog.vectorIndexes().values()) {
      if (index.id() == id) {
        return index.name().schema();
      }
    }
    for (TextIndexDefinition index : catalog.textIndexes().values()) {
      if (index.id() == id) {
        return index.name().schema();
      }
    }
    for (PropertyGraphDefinition graph : catalog.graphs().values()) {
      if (graph.id() == id) {
        return graph.name().schema();
      }
    }
    return null;
  }
}
