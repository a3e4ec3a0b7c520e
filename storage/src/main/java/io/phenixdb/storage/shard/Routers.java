package io.phenixdb.storage.shard;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogVersion;
import io.phenixdb.storage.catalog.TableDefinition;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The latest router of each table, for all transactions of a node. Thread-safe. */
final class Routers {
  private final CellIndexes cells = new CellIndexes();
  private final Map<Long, Cached> latest = new ConcurrentHashMap<>();

  private record Cached(long catalogVersion, Router router) {}

  /** Each replica has its own copy of a table's definition. A router keeps that of its caller. */
  @SuppressWarnings("ReferenceEquality")
  Router of(TableDefinition table, CatalogVersion catalog) {
    if (catalog.version() < 0 || catalog.table(table.id()) != table) {
      return new Router(table, catalog, cells); // It is uncommitted, or being converted.
    }
    Cached known = latest.get(table.id());
    if (known == null || known.catalogVersion != catalog.version()) {
      known = new Cached(catalog.version(), new Router(table, catalog, cells));
      latest.put(table.id(), known);
    }
    return known.router.table() == table ? known.router : new Router(table, known.router);
  }

  /** Releases what is cached for the tables that a catalog no longer has. */
  void retain(Catalog catalog) {
    cells.retain(catalog);
    latest.keySet().removeIf(tableId -> catalog.table(tableId) == null);
  }
}
