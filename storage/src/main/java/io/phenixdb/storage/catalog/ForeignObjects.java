package io.phenixdb.storage.catalog;

import io.phenixdb.storage.access.AccessControl;
import io.phenixdb.storage.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps the foreign servers and tables of a catalog consistent. The local storage of a foreign
 * table is always empty, so nothing that reads stored rows may depend on one.
 */
final class ForeignObjects {
  private ForeignObjects() {}

  static void put(CatalogEditor catalog, ForeignServer server) {
    catalog.servers.removeIf(old -> old.id() == server.id());
    if (catalog.servers.stream().anyMatch(other -> other.name().equals(server.name()))) {
      throw new DatabaseException(
          SqlState.DUPLICATE_OBJECT, "server \"" + server.name() + "\" already exists");
    }
    catalog.servers.add(server);
    catalog.servers.sort(Comparator.comparing(ForeignServer::name));
  }

  static void drop(CatalogEditor catalog, long serverId) {
    if (!catalog.servers.removeIf(server -> server.id() == serverId)) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "the server with id " + serverId + " does not exist");
    }
    catalog.access = catalog.access.without(SecuredObject.of(SecuredObject.Kind.SERVER, serverId));
  }

  /** Raises 2BP01 for a server or role that is missing, and 0A000 for what needs stored rows. */
  static void requireConsistent(CatalogEditor catalog) {
    for (ForeignServer server : catalog.servers) {
      for (ForeignServer.UserMapping mapping : server.mappings()) {
        if (!mapping.role().equals(AccessControl.PUBLIC)
            && catalog.access.role(mapping.role()) == null) {
          throw needed("role " + mapping.role(), "its user mapping on " + server);
        }
      }
    }
    Set<Long> ids = new HashSet<>();
    for (TableDefinition table : catalog.tables.values()) {
      if (table.foreign() instanceof ForeignTable foreign) {
        ids.add(table.id());
        requirePlain(table);
        if (catalog.servers.stream().noneMatch(server -> server.id() == foreign.serverId())) {
          throw needed("the server", "foreign table " + table.name());
        }
      }
    }
    if (!ids.isEmpty()) {
      requireUnused(catalog, ids);
    }
  }

  private static void requirePlain(TableDefinition table) {
    refuse(table.keyCount() > 0 || !table.foreignKeys().isEmpty(), "have keys");
    refuse(table.partitioning() != null, "have partitions");
    refuse(table.lineage() != null, "inherit a table or be of a type");
    refuse(table.versioning() != null || table.validTime() != null, "have history or a period");
    refuse(table.tiering() != null, "have tiers");
    refuse(table.query() != null, "be a materialized view");
    refuse(table.hasLinguisticColumns(), "have a column with a collation");
    refuse(
        table.columns().stream().anyMatch(ColumnDefinition::isGenerated),
        "have generated columns or indexes");
  }

  private static void requireUnused(CatalogEditor catalog, Set<Long> ids) {
    refuse(
        catalog.indexes.values().stream().anyMatch(index -> ids.contains(index.tableId()))
            || catalog.vectorIndexes.values().stream()
                .anyMatch(index -> ids.contains(index.tableId()))
            || catalog.textIndexes.values().stream()
                .anyMatch(index -> ids.contains(index.tableId())),
        "have indexes");
    refuse(
        catalog.triggers.values().stream().anyMatch(each -> ids.contains(each.tableId())),
        "have triggers");
    refuse(
        catalog.tierPolicies.stream().anyMatch(each -> ids.contains(each.tableId())), "have tiers");
    for (PropertyGraphDefinition graph : catalog.graphs.values()) {
      refuse(
          graph.vertexTables().stream().anyMatch(each -> ids.contains(each.tableId()))
              || graph.edgeTables().stream().anyMatch(each -> ids.contains(each.tableId())),
          "be part of a property graph");
    }
    for (TableDefinition table : catalog.tables.values()) {
      refuse(Lineage.of(table).parentIds().stream().anyMatch(ids::contains), "be inherited");
      refuse(
          table.continuous() != null
              && table.continuous().sources().stream()
                  .anyMatch(each -> ids.contains(each.tableId())),
          "be read by a continuous aggregate");
    }
  }

  private static void refuse(boolean condition, String what) {
    if (condition) {
      throw new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, "a foreign table cannot " + what);
    }
  }

  private static DatabaseException needed(String what, String by) {
    return new DatabaseException(
        SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
        what + " cannot be dropped: " + by + " needs it; drop that first");
  }
}
