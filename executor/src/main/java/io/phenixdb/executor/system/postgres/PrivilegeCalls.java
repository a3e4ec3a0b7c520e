package io.phenixdb.executor.system.postgres;

import io.phenixdb.executor.expression.SessionControl;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.logical.operator.BuiltInNames;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Computes {@code has_table_privilege} and its kin for one user. Immutable. */
record PrivilegeCalls(
    CatalogObjects objects, ObjectNames names, String user, SessionControl session) {
  private static final String WITH_GRANT_OPTION = " WITH GRANT OPTION";

  /** The arguments of a call with the role in front, which a call may leave out. */
  @Nullable Object[] withRole(@Nullable Object[] arguments, int count) {
    if (arguments.length == count) {
      return arguments;
    }
    @Nullable Object[] complete = new Object[count];
    System.arraycopy(arguments, 0, complete, 1, arguments.length);
    complete[0] = user;
    return complete;
  }

  private String role(@Nullable Object argument) {
    if (argument instanceof Long oid) {
      RoleDefinition role = objects.principals().roles().get(oid);
      return role == null ? Long.toString(oid) : role(role.name());
    }
    String name = (String) argument;
    if (name == null
        || (objects.principals().oid(name) != null
            && !name.equals(AccessControl.PUBLIC)
            && objects.catalog().access().role(name) == null)) {
      return AccessControl.NO_USER;
    }
    if (!name.equals(user) && objects.principals().oid(name) == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "role \"" + name + "\" does not exist");
    }
    return session.rightsOf(name);
  }

  /** Whether a role has one of some privileges on a relation; null where there is none. */
  @Nullable Boolean onRelation(@Nullable Object role, Object relation, String privileges) {
    Relation found = names.relation(relation);
    if (found == null) {
      return null;
    }
    SecuredObject object = found.secured();
    // What the engine computes can be read by everybody.
    return object == null
        ? privileges.toUpperCase(Locale.ROOT).contains("SELECT")
        : any(role(role), object, privileges);
  }

  /** The same for a column, by its name or number: the privileges of its relation cover it. */
  @Nullable Boolean onColumn(
      @Nullable Object role, Object relation, Object column, String privileges) {
    return column instanceof Long number
            && names.relation(relation) instanceof Relation found
            && (number == 0 || number > found.columns().size())
        ? null
        : onRelation(role, relation, privileges);
  }

  /** Whether a role has one of some privileges on a schema; null where there is none. */
  @Nullable Boolean onSchema(@Nullable Object role, Object schema, String privileges) {
    Long oid = schema instanceof Long number ? number : names.schema((String) schema);
    if (oid == null) {
      throw new DatabaseException(
          SqlState.INVALID_SCHEMA_NAME, "schema \"" + schema + "\" does not exist");
    }
    String name = objects.schema(oid);
    if (name == null) {
      return null;
    }
    boolean usage = privileges.toUpperCase(Locale.ROOT).contains("USAGE");
    return (usage && !objects.catalog().hasSchema(name))
        || any(role(role), SecuredObject.schema(name), privileges);
  }

  /** Whether a role has a privilege on a function. Everybody may call the built-in ones. */
  boolean onFunction(@Nullable Object role, Object function, String privileges) {
    Long oid = function instanceof Long number ? number : names.signature((String) function);
    if (oid == null
        && !BuiltInNames.contains(
            ObjectNames.parts(((String) function).split("\\(", 2)[0]).getLast())) {
      throw ObjectNames.undefined(PostgresType.REGPROCEDURE, (String) function);
    }
    FunctionDefinition found = oid == null ? null : objects.function(oid);
    return found == null
        || any(role(role), SecuredObject.of(SecuredObject.Kind.FUNCTION, found.id()), privileges);
  }

  /**
   * Whether a role has a privilege on a type or its arrays. Everybody may use the built-in ones.
   */
  boolean onType(@Nullable Object role, Object type, String privileges) {
    Long oid = type instanceof Long number ? number : names.type((String) type);
    if (oid == null) {
      throw new DatabaseException(
          SqlState.UNDEFINED_OBJECT, "type \"" + type + "\" does not exist");
    }
    TypeDefinition found =
        objects.type(ObjectIds.elementOf(oid) == 0 ? oid : ObjectIds.elementOf(oid));
    return found == null || any(role(role), found.secured(), privileges);
  }

  /** Whether a role has one of some privileges on a database. */
  boolean onDatabase(
      @Nullable Object role, String database, String ownDatabase, String privileges) {
    String user = role(role);
    AccessControl access =
        database.equals(ownDatabase)
            ? objects.catalog().access()
            : session.engineOf(database).catalog().access();
    return Arrays.stream(privileges.toUpperCase(Locale.ROOT).split(","))
        .map(String::strip)
        .anyMatch(privilege ->
            switch (privilege) {
              case "CONNECT" -> access.mayUseDatabase(user, Privilege.CONNECT);
              case "TEMP", "TEMPORARY" -> access.mayUseDatabase(user, Privilege.TEMPORARY);
              case "CREATE" -> access.mayCreateSchemas(user, database);
              default -> throw unknown(privilege);
            });
  }

  private boolean any(String role, SecuredObject object, String privileges) {
    AccessControl access = objects.catalog().access();
    return Arrays.stream(privileges.toUpperCase(Locale.ROOT).split(","))
        .map(String::strip)
        .anyMatch(privilege -> has(access, role, object, privilege));
  }

  private static boolean has(
      AccessControl access, String role, SecuredObject object, String privilege) {
    boolean grantable = privilege.endsWith(WITH_GRANT_OPTION);
    String name =
        grantable
            ? privilege.substring(0, privilege.length() - WITH_GRANT_OPTION.length())
            : privilege;
    return switch (name) {
      // Whoever owns a table may add triggers to it.
      case "TRIGGER", "RULE" -> access.owns(role, object);
      default -> {
        Privilege wanted = privilege(name);
        yield grantable ? access.mayGrant(role, wanted, object) : access.has(role, wanted, object);
      }
    };
  }

  private static Privilege privilege(String name) {
    for (Privilege privilege : Privilege.values()) {
      if (privilege.name().equals(name)) {
        return privilege;
      }
    }
    throw unknown(name);
  }

  private static DatabaseException unknown(String privilege) {
    return new DatabaseException(
        SqlState.INVALID_ARGUMENT, "unrecognized privilege type: \"" + privilege + "\"");
  }

  /** Whether a role has one of some ways to act for another one. */
  boolean onRole(@Nullable Object member, Object group, String privileges) {
    String role = role(member);
    String other = role(group);
    AccessControl access = objects.catalog().access();
    return Arrays.stream(privileges.toUpperCase(Locale.ROOT).split(","))
            .map(String::strip)
            .anyMatch(privilege ->
                switch (privilege) {
                  case "MEMBER" -> access.withMemberships(role).contains(other);
                  case "USAGE" -> access.withInherited(role).contains(other);
                  case "SET" -> access.withSettable(role).contains(other);
                  case String option
                      when option.matches("(MEMBER|USAGE|SET) WITH (ADMIN|GRANT) OPTION") ->
                      access.administers(role, other);
                  default -> throw unknown(privilege);
                })
        || access.isSuperuser(role);
  }

  boolean isSuperuser(@Nullable Object role) {
    return objects.catalog().access().isSuperuser(role(role));
  }

  /** Whether a role has a privilege on a foreign server; null where there is none. */
  @Nullable Boolean onServer(@Nullable Object role, Object server, String privileges) {
    return objects.catalog().servers().stream()
        .filter(each -> server.equals(each.name()) || server.equals(ObjectIds.of(each.id())))
        .findAny()
        .map(found ->
            any(role(role), SecuredObject.of(SecuredObject.Kind.SERVER, found.id()), privileges))
        .orElse(null);
  }

  /**
   * The id of a sequence by its name or OID; 42501 unless the user has one of some privileges,
   * which commas separate. A token's scope is checked by the planner, so it needs a literal name.
   */
  long usableSequence(Object name, String anyOf) {
    if (!(names.relation(name) instanceof Relation sequence)
        || sequence.kind() != Relation.SEQUENCE) {
      throw new DatabaseException(SqlState.UNDEFINED_TABLE, "there is no sequence " + name);
    }
    String schema = sequence.name().schema();
    if (session.isNarrowed()
        || !Boolean.TRUE.equals(onRelation(user, sequence.oid(), anyOf))
        || !(schema.startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)
            || Boolean.TRUE.equals(onSchema(user, objects.schemaOid(schema), "USAGE")))) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE, "permission denied for sequence " + sequence.name());
    }
    return sequence.oid() - ObjectIds.FIRST_OWN;
  }
}
