package io.phenixdb.planner.security.access;

import io.phenixdb.planner.catalog.context.DefinitionScope;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.SessionFacts;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ForeignServer;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.PropertyGraphDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.PredefinedRole;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks the privileges of the user of a planning context; a failed check raises 42501. Stateless
 * but for the context.
 */
public final class AccessCheck {
  private final Catalog catalog;
  private final AccessControl access;
  private final String user;
  private final String temporarySchema;
  private final boolean externalAccess;
  private final @Nullable DefinitionScope definition;
  private final TokenRules token;
  private final SessionFacts session;
  private final boolean internal;

  /** Checks for the user of a context. */
  public AccessCheck(PlanningContext context) {
    this.catalog = context.catalog();
    this.access = catalog.access();
    this.user = context.user();
    this.temporarySchema = context.temporarySchema();
    this.externalAccess = context.externalAccess();
    this.definition = context.definition();
    this.token = new TokenRules(context);
    this.session = context.session();
    this.internal = context.internal();
  }

  /** Refuses who is no superuser. */
  public void requireSuperuser(String what) {
    token.requireUnlimited(what);
    if (!access.isSuperuser(user)) {
      throw refused("only a superuser may " + what);
    }
  }

  /** Refuses who is no superuser, and sessions that keep to the database. */
  public void requireExternalAccess(String what) {
    requireSuperuser(what);
    requireNotConfined(what);
  }

  /** The same for what a predefined role allows too. */
  public void requireExternalAccess(PredefinedRole role, String what) {
    requireRole(role, what);
    requireNotConfined(what);
  }

  /** Refuses who lacks the privileges of a predefined role. */
  public void requireRole(PredefinedRole role, String what) {
    token.requireUnlimited(what);
    if (!access.actsAs(user, role)) {
      throw refused("only a superuser or a member of " + role.roleName() + " may " + what);
    }
  }

  /** Refuses who is no superuser and lacks CREATEDB, and sessions that keep to the database. */
  void requireCreateDb(String what) {
    token.requireUnlimited(what);
    if (!access.isSuperuser(user) && !access.optionsOf(user).createDb()) {
      throw refused("only a superuser or a role with CREATEDB may " + what);
    }
    requireNotConfined(what);
  }

  /** Refuses who does not own the default schema of a database. An unknown database passes. */
  public void requireDatabaseOwner(String database, String verb) {
    if (!access.isSuperuser(user)
        && session.ownerOf(database) instanceof String owner
        && !access.withInherited(user).contains(owner)) {
      throw refused("only its owner may " + verb + " database " + database);
    }
  }

  /** Whether the user may create schemas, and with them extensions. */
  public boolean mayCreateSchemas() {
    return access.mayCreateSchemas(user, session.database());
  }

  /** Refuses who may not create schemas. */
  public void requireCreateSchema() {
    token.requireUnlimited("create schemas");
    if (!mayCreateSchemas()) {
      throw refused(
          "user "
              + user
              + " may not create schemas; a superuser can GRANT CREATE ON DATABASE "
              + session.database());
    }
  }

  private void requireNotConfined(String what) {
    if (!externalAccess) {
      throw refused("with enable_external_access = off this session may not " + what);
    }
  }

  /** Refuses who neither owns an object nor is a superuser. */
  public void requireOwner(SecuredObject object, Object name) {
    if (!access.owns(user, object)) {
      throw refused("only the owner may change " + object.kind().words() + " " + name);
    }
  }

  /** The same for an object of the catalog. One that the statement creates passes. */
  public void requireOwner(SecuredObject object) {
    SecuredObjects objects = new SecuredObjects(catalog);
    if (objects.find(object) != null) {
      requireOwner(object, objects.label(object));
    }
  }

  /** Refuses who may not use a type, if it is one that users have defined, in a definition. */
  public void requireType(@Nullable TypeDefinition type) {
    if (type != null) {
      requireGranted(Privilege.USAGE, type.secured(), type.name());
    }
  }

  /** Refuses who lacks a privilege on an object, or USAGE of its schema. */
  public void require(Privilege privilege, SecuredObject object, String schema, Object name) {
    if (name instanceof QualifiedName qualified) {
      token.require(privilege, object.kind(), qualified);
    }
    requireUsage(schema);
    requireGranted(privilege, object, name);
  }

  private void requireGranted(Privilege privilege, SecuredObject object, Object name) {
    // The statements by which a command rewrites a table need only its ownership.
    boolean rewrites = internal && privilege != Privilege.SELECT && object.kind() == Kind.TABLE;
    if (!access.has(user, privilege, object) && !(rewrites && access.owns(user, object))) {
      String words = object.kind().words() + " " + name;
      throw refused(
          "user "
              + user
              + " lacks the privilege "
              + privilege
              + " on "
              + words
              + "; its owner can GRANT it");
    }
  }

  /** Refuses who lacks a privilege on a table. */
  public void require(Privilege privilege, TableDefinition table) {
    require(
        privilege, SecuredObject.of(Kind.TABLE, table.id()), table.name().schema(), table.name());
  }

  /** Refuses who may not read a view; what the view reads is its owner's affair. */
  public void requireView(ViewDefinition view) {
    require(Privilege.SELECT, view);
  }

  /** Refuses who lacks a privilege on a view or a partition. */
  public void require(Privilege privilege, ViewDefinition view) {
    require(privilege, SecuredObject.of(Kind.VIEW, view.id()), view.name().schema(), view.name());
  }

  /** Refuses who may not call a function or procedure. */
  public void requireFunction(FunctionDefinition function) {
    if (function.traits().restricted()) {
      require(
          Privilege.EXECUTE,
          SecuredObject.of(Kind.FUNCTION, function.id()),
          function.name().schema(),
          function.name());
    } else if (function.traits().definer() || !wasReachedByAuthor(function)) {
      requireUsage(function.name().schema());
    }
  }

  /**
   * The author of a view, policy or constraint needed USAGE for its calls, so its readers do not.
   * The body of a function is not checked when it is written, and vouches only for its own schema.
   */
  private boolean wasReachedByAuthor(FunctionDefinition function) {
    return definition != null
        && (!(catalog.function(definition.objectId()) instanceof FunctionDefinition caller)
            || caller.name().schema().equals(function.name().schema()));
  }

  /** Refuses who may not define foreign tables on a server. */
  public void requireServer(ForeignServer server) {
    requireGranted(Privilege.USAGE, SecuredObject.of(Kind.SERVER, server.id()), server.name());
  }

  /** Refuses a user who has none of some privileges on a sequence. */
  public void requireSequence(SequenceDefinition sequence, List<Privilege> anyOf) {
    SecuredObject object = SecuredObject.of(Kind.SEQUENCE, sequence.id());
    require(
        anyOf.stream()
            .filter(privilege -> access.has(user, privilege, object))
            .findFirst()
            .orElse(anyOf.getFirst()),
        object,
        sequence.name().schema(),
        sequence.name());
  }

  /**
   * Refuses who may not read a graph. A path can touch every element of its graph, so all element
   * tables must be readable too.
   */
  public void requireGraph(PropertyGraphDefinition graph) {
    require(
        Privilege.SELECT,
        SecuredObject.of(Kind.GRAPH, graph.id()),
        graph.name().schema(),
        graph.name());
    graph.vertexTables().forEach(vertex -> requireElement(vertex.tableId()));
    graph.edgeTables().forEach(edge -> requireElement(edge.tableId()));
  }

  private void requireElement(long tableId) {
    TableDefinition table = catalog.table(tableId);
    if (table != null) {
      require(Privilege.SELECT, table);
    }
  }

  /** Refuses who may not read a system table. */
  public void requireSystemTable(SystemTable table) {
    if (!table.open()) {
      requireSuperuser("read " + table.schema() + "." + table.name());
    }
  }

  /** Refuses who may not create objects in a schema. */
  public void requireCreate(String schema) {
    SecuredObject object = SecuredObject.schema(schema);
    if (schema.equals(temporarySchema)) {
      if (!access.mayUseDatabase(user, Privilege.TEMPORARY)) {
        throw refused("user " + user + " lacks the privilege TEMPORARY on this database");
      }
    } else if (!access.has(user, Privilege.CREATE, object)) {
      throw refused(
          "user "
              + user
              + " may not create objects in schema "
              + schema
              + "; its owner can GRANT CREATE ON SCHEMA "
              + schema);
    }
  }

  /** Refuses who may not look names up in a schema. */
  public void requireUsage(String schema) {
    if (!schema.equals(temporarySchema)
        && !access.has(user, Privilege.USAGE, SecuredObject.schema(schema))) {
      throw refused(
          "user "
              + user
              + " lacks the privilege USAGE on schema "
              + schema
              + "; its owner can GRANT it");
    }
  }

  static DatabaseException refused(String message) {
    return new DatabaseException(SqlState.INSUFFICIENT_PRIVILEGE, "permission denied: " + message);
  }
}
