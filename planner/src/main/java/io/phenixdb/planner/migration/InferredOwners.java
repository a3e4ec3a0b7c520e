package io.phenixdb.planner.migration;

import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Collation;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * Migration 1: chooses owners for the types and collations of a manifest that records none. Every
 * role with CREATE on their schema could change them, so the choice gives no role a new right.
 */
final class InferredOwners {
  private InferredOwners() {}

  static void assign(Upgrade upgrade) {
    Catalog catalog = upgrade.catalog();
    for (TypeDefinition type : catalog.types().values()) {
      assign(upgrade, type.secured(), type.name(), catalog.tablesHolding(type.id()));
    }
    for (Collation collation : catalog.collations().values()) {
      List<TableDefinition> users =
          catalog.tables().values().stream()
              .filter(table ->
                  table.columns().stream().anyMatch(column -> collation.isUsedBy(column.type())))
              .toList();
      assign(upgrade, collation.secured(), collation.name(), users);
    }
  }

  /**
   * The owner of all tables that use an object, or, for an unused one, the only role that was
   * granted CREATE. Otherwise the owner of its schema.
   */
  private static void assign(
      Upgrade upgrade, SecuredObject object, QualifiedName name, List<TableDefinition> users) {
    AccessControl access = upgrade.catalog().access();
    SecuredObject schema = SecuredObject.schema(name.schema());
    Stream<String> roles =
        users.isEmpty()
            ? access.on(schema).grants().stream()
                .filter(grant -> grant.privilege() == Privilege.CREATE)
                .map(PrivilegeGrant::grantee)
            : users.stream()
                .map(table -> access.owner(SecuredObject.of(SecuredObject.Kind.TABLE, table.id())));
    List<String> candidates = roles.distinct().toList();
    String owner =
        candidates.size() == 1 && access.has(candidates.getFirst(), Privilege.CREATE, schema)
            ? candidates.getFirst()
            : access.owner(schema);
    if (access.role(owner) != null && access.owner(object).equals(AccessControl.NO_USER)) {
      upgrade.notes.add(name + " gets the owner " + owner);
      upgrade.apply(List.of(new CatalogChange.SetOwner(new ObjectOwner(object, owner))));
    }
  }
}
