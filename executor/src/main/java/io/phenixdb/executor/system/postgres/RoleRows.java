package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.PasswordVerifier;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RoleOptions;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Rows about schemas and who uses the database. */
final class RoleRows {
  private static final String HIDDEN = "********";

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
    roles(rows, false);
  }

  /** pg_authid, which only superusers read. */
  void rolesWithSecrets(CatalogRows rows) {
    roles(rows, true);
  }

  private void roles(CatalogRows rows, boolean withSecrets) {
    objects
        .principals()
        .roles()
        .forEach((oid, role) -> {
          RoleOptions options = role.traits();
          List<@Nullable Object> row =
              new ArrayList<>(
                  Arrays.asList(
                      "oid",
                      oid,
                      "rolname",
                      role.name(),
                      "rolsuper",
                      role.superuser(),
                      "rolinherit",
                      !options.noInherit(),
                      "rolcreaterole",
                      role.createRole(),
                      "rolcreatedb",
                      options.createDb(),
                      "rolcanlogin",
                      role.login(),
                      "rolreplication",
                      options.replication(),
                      "rolconnlimit",
                      options.connectionLimit(),
                      "rolpassword",
                      withSecrets ? secret(role) : HIDDEN,
                      "rolvaliduntil",
                      validUntil(role),
                      "rolbypassrls",
                      options.bypassRls()));
          if (!withSecrets) {
            Collections.addAll(row, "rolconfig", settings(role, ""));
          }
          rows.add(row.toArray());
        });
  }

  void users(CatalogRows rows) {
    users(rows, _ -> HIDDEN);
  }

  /** pg_shadow, which only superusers read. */
  void usersWithSecrets(CatalogRows rows) {
    users(rows, RoleRows::secret);
  }

  private void users(CatalogRows rows, Function<RoleDefinition, @Nullable String> password) {
    objects
        .principals()
        .roles()
        .forEach((oid, role) -> {
          if (role.login()) {
            rows.add(
                "usename",
                role.name(),
                "usesysid",
                oid,
                "usecreatedb",
                role.traits().createDb(),
                "usesuper",
                role.superuser(),
                "userepl",
                role.traits().replication(),
                "usebypassrls",
                role.traits().bypassRls(),
                "passwd",
                password.apply(role),
                "valuntil",
                validUntil(role),
                "useconfig",
                settings(role, ""));
          }
        });
  }

  private static @Nullable String secret(RoleDefinition role) {
    return role.password() instanceof String password ? PasswordVerifier.scramText(password) : null;
  }

  private static @Nullable Long validUntil(RoleDefinition role) {
    return role.traits().validUntil() instanceof RoleOptions.Moment end ? end.micros() : null;
  }

  /** Null if there are none. */
  private static @Nullable List<String> settings(RoleDefinition role, String database) {
    List<String> settings =
        role.traits().settings().stream()
            .filter(each -> each.database().equals(database))
            .map(each -> each.name() + "=" + each.value())
            .toList();
    return settings.isEmpty() ? null : settings;
  }

  void settings(CatalogRows rows, ExecutionContext context) {
    objects
        .principals()
        .roles()
        .forEach((oid, role) ->
            role.traits().settings().stream()
                .map(RoleOptions.Setting::database)
                .distinct()
                .forEach(database ->
                    rows.add(
                        "setdatabase",
                        database.isEmpty() ? 0L : ServerRows.databaseOid(database, context),
                        "setrole",
                        oid,
                        "setconfig",
                        settings(role, database))));
  }

  void defaultPrivileges(CatalogRows rows) {
    NamedIds ids = new NamedIds();
    for (DefaultPrivileges each : objects.catalog().access().defaults()) {
      String owner = each.owner().equals(AccessControl.NO_USER) ? objects.founder() : each.owner();
      String kind =
          switch (each.kind()) {
            case SEQUENCE -> "S";
            case FUNCTION -> "f";
            case TYPE -> "T";
            case SCHEMA -> "n";
            default -> "r";
          };
      rows.add(
          "oid",
          ids.of(0, String.join(".", "default privileges", owner, each.schema(), kind)),
          "defaclrole",
          objects.principals().oid(owner),
          "defaclnamespace",
          each.schema().isEmpty() ? Long.valueOf(0) : objects.schemaOid(each.schema()),
          "defaclobjtype",
          kind,
          "defaclacl",
          AccessLists.of(each, owner));
    }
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
