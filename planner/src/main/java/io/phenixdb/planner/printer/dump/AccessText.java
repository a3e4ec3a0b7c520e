package io.phenixdb.planner.printer.dump;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.AccessList;
import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.RoleOptions;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.catalog.access.RowSecurity;
import io.phenixdb.storage.catalog.access.SecuredObject;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes roles, row policies, owners and privileges as statements. Immutable. */
final class AccessText {
  private static final String OWN_DATABASE = "\"current_catalog\"";

  private final Catalog catalog;
  private final AccessControl access;

  /** The permanent objects with their names in SQL. */
  private final Map<SecuredObject, String> names = new LinkedHashMap<>();

  AccessText(Catalog catalog) {
    this.catalog = catalog;
    this.access = catalog.access();
    SecuredObjects objects = new SecuredObjects(catalog);
    for (SecuredObject object : objects.all()) {
      QualifiedName name = objects.name(object);
      if (DumpScript.isPermanent(name.schema())) {
        names.put(
            object,
            switch (object.kind()) {
              case SCHEMA, SERVER, PUBLICATION -> Identifiers.text(objects.label(object));
              case FUNCTION -> RoutineText.signature(requireNonNull(catalog.function(object.id())));
              default -> ObjectText.name(name);
            });
      }
    }
  }

  /**
   * The kind and the name of an object, as ALTER and COMMENT ON take them; nothing for a temporary
   * one.
   */
  Stream<String> designation(SecuredObject object) {
    return Stream.ofNullable(names.get(object)).map(name -> keyword(object.kind()) + " " + name);
  }

  private static String keyword(SecuredObject.Kind kind) {
    return kind == SecuredObject.Kind.GRAPH ? "PROPERTY GRAPH" : kind.name();
  }

  /** Superusers come first: the first role ends the open access of a new database. */
  List<String> roles() {
    List<RoleDefinition> roles =
        access.roles().stream()
            .sorted(
                Comparator.comparing((RoleDefinition role) -> !role.superuser())
                    .thenComparing(RoleDefinition::name))
            .toList();
    List<String> statements = new ArrayList<>();
    for (RoleDefinition role : roles) {
      statements.add(
          "CREATE ROLE IF NOT EXISTS "
              + Identifiers.text(role.name())
              + (role.login() ? " LOGIN" : "")
              + (role.superuser() ? " SUPERUSER" : "")
              + (role.createRole() ? " CREATEROLE" : "")
              + options(role.traits())
              + (role.password() == null
                  ? ""
                  : " PASSWORD " + ObjectText.literal(role.password())));
      role.traits().settings().stream()
          .filter(setting -> setting.database().isEmpty())
          .forEach(setting ->
              statements.add(
                  "ALTER ROLE %s SET %s = %s"
                      .formatted(
                          Identifiers.text(role.name()),
                          Stream.of(setting.name().split("\\."))
                              .map(Identifiers::text)
                              .collect(Collectors.joining(".")),
                          setting.name().equals("search_path")
                                  && !setting.value().isEmpty()
                                  && !setting.value().contains(",")
                              ? setting.value()
                              : ObjectText.literal(setting.value()))));
    }
    for (RoleDefinition role : roles) {
      for (RoleDefinition.Membership member : role.memberOf()) {
        statements.add(
            "GRANT "
                + Identifiers.text(member.role())
                + " TO "
                + Identifiers.text(role.name())
                + options(member, role));
      }
    }
    return statements;
  }

  private static String options(RoleOptions options) {
    return (options.createDb() ? " CREATEDB" : "")
        + (options.noInherit() ? " NOINHERIT" : "")
        + (options.replication() ? " REPLICATION" : "")
        + (options.bypassRls() ? " BYPASSRLS" : "")
        + (options.connectionLimit() < 0 ? "" : " CONNECTION LIMIT " + options.connectionLimit())
        + (options.validUntil() instanceof RoleOptions.Moment end
            ? " VALID UNTIL '" + moment(end.micros()) + "'"
            : "");
  }

  private static String moment(long micros) {
    return micros == Long.MAX_VALUE || micros == Long.MIN_VALUE
        ? (micros < 0 ? "-infinity" : "infinity")
        : Instant.EPOCH.plus(micros, ChronoUnit.MICROS).toString();
  }

  private static String options(RoleDefinition.Membership membership, RoleDefinition member) {
    String options =
        (membership.admin() ? ", ADMIN OPTION" : "")
            + (membership.noInherit() == member.traits().noInherit()
                ? ""
                : ", INHERIT " + !membership.noInherit())
            + (membership.noSet() ? ", SET false" : "");
    return options.replaceFirst(",", " WITH");
  }

  /** They follow all objects, which have their own privileges. */
  List<String> defaults() {
    List<String> statements = new ArrayList<>();
    for (DefaultPrivileges each : access.defaults()) {
      String head =
          "ALTER DEFAULT PRIVILEGES"
              + (each.owner().equals(AccessControl.NO_USER)
                  ? ""
                  : " FOR ROLE " + Identifiers.text(each.owner()))
              + (each.schema().isEmpty() ? "" : " IN SCHEMA " + Identifiers.text(each.schema()));
      if (each.restricted()) {
        statements.add("%s REVOKE ALL ON %sS FROM PUBLIC".formatted(head, each.kind()));
      }
      each.grants()
          .forEach(grant ->
              statements.add(
                  "%s GRANT %s ON %sS TO %s%s"
                      .formatted(
                          head,
                          grant.privilege(),
                          each.kind(),
                          Identifiers.text(grant.grantee()),
                          grant.grantable() ? " WITH GRANT OPTION" : "")));
    }
    return statements.stream().sorted().toList();
  }

  List<String> rowSecurity(TableDefinition table) {
    List<String> statements = new ArrayList<>();
    String name = ObjectText.name(table.name());
    for (RowPolicy policy :
        catalog.rowPolicies().of(table.id()).stream()
            .sorted(Comparator.comparing(RowPolicy::name))
            .toList()) {
      statements.add(
          "CREATE POLICY %s ON %s%s FOR %s TO %s%s%s"
              .formatted(
                  Identifiers.text(policy.name()),
                  name,
                  policy.permissive() ? "" : " AS RESTRICTIVE",
                  policy.command(),
                  policy.roles().stream().map(Identifiers::text).collect(Collectors.joining(", ")),
                  policy.using() == null ? "" : " USING (" + policy.using() + ")",
                  policy.check() == null ? "" : " WITH CHECK (" + policy.check() + ")"));
    }
    RowSecurity security = catalog.rowPolicies().security(table.id());
    if (security.enabled()) {
      statements.add("ALTER TABLE " + name + " ENABLE ROW LEVEL SECURITY");
    }
    if (security.forced()) {
      statements.add("ALTER TABLE " + name + " FORCE ROW LEVEL SECURITY");
    }
    return statements;
  }

  List<String> owners() {
    List<String> statements = new ArrayList<>();
    names.forEach((object, name) -> {
      String owner = access.owner(object);
      if (!owner.equals(AccessControl.NO_USER)) {
        statements.add(
            "ALTER "
                + keyword(object.kind())
                + " "
                + name
                + " OWNER TO "
                + Identifiers.text(owner));
      }
    });
    return statements;
  }

  /** Each privilege is granted in the name of its grantor, once that role may grant it. */
  List<String> grants() {
    Map<SecuredObject, String> names = new HashMap<>(this.names);
    for (Privilege privilege : SecuredObject.Kind.DATABASE.privileges()) {
      names.put(SecuredObject.database(privilege), OWN_DATABASE);
    }
    List<PrivilegeGrant> open = new ArrayList<>(access.grants());
    open.removeIf(grant -> !names.containsKey(grant.object()));
    open.sort(Comparator.comparing(this::grant));
    List<PrivilegeGrant> given = new ArrayList<>();
    List<String> statements = new ArrayList<>();

    while (!open.isEmpty()) {
      AccessControl soFar =
          AccessControl.of(access.roles(), given, access.owners(), List.of(), List.of());
      Map<Boolean, List<PrivilegeGrant>> possible =
          open.stream()
              .collect(
                  Collectors.partitioningBy(
                      each -> soFar.mayGrant(each.grantor(), each.privilege(), each.object())));
      List<PrivilegeGrant> next = requireNonNull(possible.get(true));
      if (next.isEmpty()) {
        // Their grantors have lost the right to grant them.
        open.forEach(grant -> statements.add(grant(grant)));
        break;
      }
      for (PrivilegeGrant grant : next) {
        statements.addAll(
            access.role(grant.grantor()) == null
                    || grant.grantor().equals(access.owner(grant.object()))
                ? List.of(grant(grant))
                : List.of(
                    "SET ROLE " + Identifiers.text(grant.grantor()), grant(grant), "RESET ROLE"));
      }
      given.addAll(next);
      open = requireNonNull(possible.get(false));
    }
    for (SecuredObject object :
        access.restricted().stream()
            .filter(names::containsKey)
            .sorted(Comparator.comparing(names::get))
            .toList()) {
      statements.add(
          "REVOKE %s ON %s %s FROM PUBLIC"
              .formatted(object.publicPrivilege(), object.kind(), names.get(object)));
    }
    this.names.forEach((object, name) -> {
      AccessList list = access.on(object);
      String owner =
          list.owner().equals(AccessControl.NO_USER)
              ? "CURRENT_USER"
              : Identifiers.text(list.owner());
      list.revoked()
          .forEach(privilege ->
              statements.add(
                  "REVOKE %s ON %s %s FROM %s".formatted(privilege, target(object), name, owner)));
    });
    return statements;
  }

  private static String target(SecuredObject object) {
    return object.kind() == SecuredObject.Kind.VIEW
        ? "TABLE"
        : object.kind().words().toUpperCase(Locale.ROOT);
  }

  private String grant(PrivilegeGrant grant) {
    return "GRANT %s ON %s %s TO %s%s"
        .formatted(
            grant.privilege(),
            target(grant.object()),
            names.getOrDefault(grant.object(), OWN_DATABASE),
            Identifiers.text(grant.grantee()),
            grant.grantable() ? " WITH GRANT OPTION" : "");
  }
}
