package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Comparator;
import java.util.stream.Stream;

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
    catalog
        .tables
        .linked(Link.Kind.SERVER, serverId)
        .forEach(table -> requireSupported(catalog, table));
    catalog.forget(SecuredObject.of(SecuredObject.Kind.SERVER, serverId));
  }

  /** Raises 2BP01 if the role of a user mapping is missing. */
  static void requireMappedRoles(CatalogEditor catalog) {
    for (ForeignServer server : catalog.servers) {
      for (ForeignServer.UserMapping mapping : server.mappings()) {
        if (!mapping.role().equals(AccessControl.PUBLIC)
            && catalog.access.role(mapping.role()) == null) {
          throw CatalogEditor.needed("role " + mapping.role(), "its user mapping on " + server);
        }
      }
    }
  }

  /**
   * Raises 2BP01 if the server of a foreign table is missing, and 0A000 for what needs stored rows.
   */
  static void requireSupported(CatalogEditor catalog, TableDefinition table) {
    if (table.foreign() instanceof ForeignTable foreign) {
      requirePlain(table);
      if (catalog.servers.stream().noneMatch(server -> server.id() == foreign.serverId())) {
        throw CatalogEditor.needed("the server", "foreign table " + table.name());
      }
      requireUnused(catalog, table.id());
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

  private static void requireUnused(CatalogEditor catalog, long id) {
    refuse(
        Stream.of(catalog.indexes, catalog.vectorIndexes, catalog.textIndexes)
            .anyMatch(indexes -> !indexes.ofTable(id).isEmpty()),
        "have indexes");
    refuse(!catalog.triggers.ofTable(id).isEmpty(), "have triggers");
    refuse(catalog.tierPolicies.stream().anyMatch(each -> each.tableId() == id), "have tiers");
    refuse(!catalog.graphs.ofTable(id).isEmpty(), "be part of a property graph");
    refuse(!catalog.tables.linked(Link.Kind.PARENT, id).isEmpty(), "be inherited");
    refuse(
        !catalog.tables.linked(Link.Kind.SOURCE, id).isEmpty(),
        "be read by a continuous aggregate");
  }

  private static void refuse(boolean condition, String what) {
    if (condition) {
      throw new DatabaseException(SqlState.FEATURE_NOT_SUPPORTED, "a foreign table cannot " + what);
    }
  }
}
