package io.phenixdb.executor.system.postgres;

import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Rows about schemas and who uses the database. */
final class RoleRows {
  private final CatalogObjects objects;
  private final SchemaNames schemas;

  RoleRows(CatalogObjects objects, SchemaNames schemas) {
    this.objects = objects;
    this.schemas = schemas;
  }

  /** All schemas but sys, as for its tables. */
  void namespaces(CatalogRows rows) {
    for (String schema : rows.wanted().schemas()) {
      SecuredObject object = SecuredObject.schema(schema);
      if (!schema.equals(SystemTableDefinitions.SYS)) {
        rows.add(
            "oid", objects.schemaOid(schema),
            "nspname", schemas.shown(schema),
            "nspowner", objects.principals().ownerOid(object),
            "nspacl", AccessLists.of(objects, object));
      }
    }
  }

  void roles(CatalogRows rows) {
    objects
        .principals()
        .roles()
        .forEach((oid, role) ->
            rows.add(
                "oid",
                oid,
                "rolname",
                role.name(),
                "rolsuper",
                role.superuser(),
                "rolinherit",
                true,
                "rolcreaterole",
                role.createRole(),
                "rolcreatedb",
                false,
                "rolcanlogin",
                role.login(),
                "rolconnlimit",
                -1,
                "rolpassword",
                "********",
                "rolbypassrls",
                role.superuser()));
  }

  void users(CatalogRows rows) {
    objects
        .principals()
        .roles()
        .forEach((oid, role) -> {
          if (role.login()) {
            rows.add(
                "usename", role.name(),
                "usesysid", oid,
                "usesuper", role.superuser(),
                "usebypassrls", role.superuser(),
                "passwd", "********");
          }
        });
  }

  void groups(CatalogRows rows) {
    objects
        .principals()
        .roles()
        .forEach((oid, role) -> {
          if (!role.login()) {
            rows.add("groname", role.name(), "grosysid", oid, "grolist", members(role.name()));
          }
        });
  }

  private List<Long> members(String group) {
    List<Long> members = new ArrayList<>();
    objects
        .principals()
        .roles()
        .forEach((oid, role) -> {
          if (role.memberOf().stream().anyMatch(membership -> membership.role().equals(group))) {
            members.add(oid);
          }
        });
    return members;
  }

  void memberships(CatalogRows rows) {
    objects
        .principals()
        .roles()
        .forEach((oid, role) -> {
          for (RoleDefinition.Membership membership : role.memberOf()) {
            rows.add(
                "roleid",
                Objects.requireNonNull(objects.principals().oid(membership.role())),
                "member",
                oid,
                "grantor",
                10,
                "admin_option",
                membership.admin());
          }
        });
  }
}
