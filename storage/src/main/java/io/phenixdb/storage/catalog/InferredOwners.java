package io.phenixdb.storage.catalog;

import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses owners for the types and collations of a manifest that records none. Every role with
 * CREATE on their schema could change them, so the choice gives no role a new right.
 */
final class InferredOwners {
  private InferredOwners() {}

  static AccessControl of(CatalogVersion catalog) {
    AccessControl access = catalog.access();
    for (TypeDefinition type : catalog.types().values()) {
      access =
          assign(access, type.secured(), type.name().schema(), catalog.tablesHolding(type.id()));
    }
    for (Collation collation : catalog.collations().values()) {
      List<TableDefinition> users =
          catalog.tables.linked(Link.Kind.HAS_COLLATION, 0).stream()
              .filter(table ->
                  table.columns().stream().anyMatch(column -> collation.isUsedBy(column.type())))
              .toList();
      access = assign(access, collation.secured(), collation.name().schema(), users);
    }
    return access;
  }

  /**
   * The owner of all tables that use an object, or, for an unused one, the only role that was
   * granted CREATE. Otherwise the owner of its schema.
   */
  private static AccessControl assign(
      AccessControl access, SecuredObject object, String schemaName, List<TableDefinition> users) {
    SecuredObject schema = SecuredObject.schema(schemaName);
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
    return access.role(owner) == null ? access : access.withOwner(new ObjectOwner(object, owner));
  }
}
