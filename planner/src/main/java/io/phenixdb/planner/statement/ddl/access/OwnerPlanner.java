package io.phenixdb.planner.statement.ddl.access;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.access.AlterOwner;
import io.phenixdb.parser.access.OwnedStatement;
import io.phenixdb.parser.ddl.CreateSchema;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.alter.DropSet;
import io.phenixdb.planner.statement.ddl.schema.Partitions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.ReplicationChange;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans ALTER ... OWNER TO, REASSIGN OWNED and DROP OWNED. The owner may give an object to a role
 * that the owner is a member of; a superuser to any.
 */
public final class OwnerPlanner {
  private final DdlScope scope;
  private final Catalog catalog;
  private final AccessControl access;
  private final List<CatalogChange> changes = new ArrayList<>();

  /** Plans with the catalog and the names of a statement. */
  public OwnerPlanner(DdlScope scope) {
    this.scope = scope;
    this.catalog = scope.catalog();
    this.access = catalog.access();
  }

  /** Plans ALTER ... OWNER TO. */
  public Command plan(AlterOwner statement) {
    SecuredObject object =
        new SecuredNames(scope).resolve(statement.kind, statement.name).getFirst();
    String owner = newOwner(statement.role);
    new AccessCheck(scope.context()).requireOwner(object);
    give(object, owner);
    catalog
        .sequencesOf(object.id())
        .forEach(each -> give(SecuredObject.of(Kind.SEQUENCE, each.id()), owner));
    return DdlScope.changed(statement.title(), changes);
  }

  /** Gives a new schema and its elements to the role of AUTHORIZATION. */
  public Command giveSchema(CreateSchema statement, SqlIdentifier role) {
    String user = scope.context().user();
    // The user owns them already, and need not be a role.
    if (!new RoleNames(scope)
        .ownerOrNobody(role)
        .equals(access.role(user) == null ? AccessControl.NO_USER : user)) {
      String owner = newOwner(role);
      String schema = statement.name().getSimple();
      give(SecuredObject.schema(schema), owner);
      catalog.tables().values().stream()
          .filter(each -> each.name().schema().equals(schema))
          .forEach(each -> give(SecuredObject.of(Kind.TABLE, each.id()), owner));
      catalog.views().values().stream()
          .filter(each -> each.name().schema().equals(schema))
          .forEach(each -> give(SecuredObject.of(Kind.VIEW, each.id()), owner));
      catalog.sequences().values().stream()
          .filter(each -> each.name().schema().equals(schema))
          .forEach(each -> give(SecuredObject.of(Kind.SEQUENCE, each.id()), owner));
    }
    return DdlScope.changed(statement.title(), changes);
  }

  /** Plans REASSIGN OWNED and DROP OWNED. */
  public Command plan(OwnedStatement statement) {
    List<String> roles = statement.roles.stream().map(this::ownRole).toList();
    List<SecuredObject> objects =
        access.objectsOf(roles).stream()
            .filter(each -> roles.contains(access.owner(each)))
            .toList();
    if (statement.newOwner != null) {
      String owner = newOwner(statement.newOwner);
      objects.forEach(object -> give(object, owner));
      return DdlScope.changed(statement.title(), changes);
    }
    return scope.inStages(
        statement.title(),
        List.of(
            _ -> drop(objects, statement), now -> new OwnerPlanner(now).revoke(roles, statement)));
  }

  /** A role whose privileges the user has. */
  private String ownRole(SqlNode name) {
    String role = new RoleNames(scope).ownerOrNobody(name);
    if (role.equals(AccessControl.NO_USER)) {
      throw StatementErrors.at(
          name,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "the objects of the bootstrap superuser are required by the database system");
    }
    return actedFor(role, access.withInherited(scope.context().user()));
  }

  /** A role that the user may switch to. */
  private String newOwner(SqlNode name) {
    return actedFor(
        new RoleNames(scope).ownerOrNobody(name), access.withSettable(scope.context().user()));
  }

  private String actedFor(String role, Set<String> allowed) {
    if (!allowed.contains(role)) {
      new AccessCheck(scope.context())
          .requireSuperuser("act for role " + role + ", being no member of it");
    }
    return role;
  }

  /** The old owner loses its grants, and the new one becomes the grantor of those that it made. */
  private void give(SecuredObject object, String owner) {
    String old = access.owner(object);
    if (old.equals(owner)) {
      return;
    }
    changes.add(
        new CatalogChange.SetOwner(new ObjectOwner(object, owner, access.on(object).revoked())));
    List<PrivilegeGrant> grants = access.on(object).grants();
    grants.forEach(grant -> changes.add(new CatalogChange.RevokePrivilege(grant.withoutOption())));
    for (PrivilegeGrant grant : grants) {
      String grantor = grant.grantor().equals(old) ? owner : grant.grantor();
      if (!grant.grantee().equals(old)) {
        changes.add(
            new CatalogChange.GrantPrivilege(
                new PrivilegeGrant(
                    grant.grantee(), grant.privilege(), object, grant.grantable(), grantor)));
      }
    }
  }

  private Command drop(List<SecuredObject> objects, OwnedStatement statement) {
    DropSet drops = new DropSet(scope, statement.cascade);
    for (SecuredObject object : objects) {
      long id = object.id();
      QualifiedName name = new SecuredObjects(catalog).name(object);
      if (object.equals(AccessControl.DEFAULT_USAGE.object())) {
        continue;
      }
      if (statement.cascade
          && !name.schema().equals(Catalog.DEFAULT_SCHEMA)
          && objects.contains(SecuredObject.schema(name.schema()))) {
        drops.addSchema(name.schema());
        continue;
      }
      switch (object.kind()) {
        case TABLE, VIEW, GRAPH, FUNCTION, TYPE ->
            drops.add(requireNonNull(SchemaMember.of(catalog, id)));
        case SEQUENCE -> {
          if (catalog.sequence(id) instanceof SequenceDefinition own && own.ownerTableId() == 0) {
            drops.add(own);
          }
        }
        case COLLATION -> drops.add(requireNonNull(catalog.collations().get(name)));
        case DATABASE -> throw new IllegalStateException("the database has no owner entry");
        case PUBLICATION -> changes.add(new ReplicationChange.DropPublication(id).change());
        case SERVER -> changes.add(new CatalogChange.DropServer(id));
        case SCHEMA -> changes.add(new CatalogChange.DropSchema(object.schema()));
      }
    }
    if (drops.afterColumns(statement, now -> new OwnerPlanner(now).plan(statement))
        instanceof Command staged) {
      return staged;
    }
    changes.addAll(0, drops.changes(statement));
    return Partitions.dropping(
        statement, new Command.ChangeCatalog(statement.title(), changes, null), scope);
  }

  /** Removes roles from grants and policies. A policy without a role is dropped. */
  private Command revoke(List<String> roles, OwnedStatement statement) {
    changes.addAll(new GrantPlanner(scope).revokeAll(roles, statement));
    changes.addAll(new DefaultPrivilegesPlanner(scope).dropAll(roles));
    String database = scope.context().session().database();
    roles.stream()
        .map(access::role)
        .filter(role -> role != null && role.traits().createsSchemasIn().contains(database))
        .forEach(role ->
            changes.add(
                new CatalogChange.PutRole(
                    requireNonNull(role).with(role.traits().creatingSchemasIn(database, false)))));
    for (RowPolicy policy : catalog.rowPolicies().policies()) {
      List<String> rest = policy.roles().stream().filter(role -> !roles.contains(role)).toList();
      if (!rest.equals(policy.roles())) {
        changes.add(
            rest.isEmpty()
                ? new CatalogChange.DropPolicy(policy.tableId(), policy.name())
                : new CatalogChange.PutPolicy(policy.withRoles(rest)));
      }
    }
    return DdlScope.changed(statement.title(), changes);
  }
}
