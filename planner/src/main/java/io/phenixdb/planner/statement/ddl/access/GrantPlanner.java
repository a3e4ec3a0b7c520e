package io.phenixdb.planner.statement.ddl.access;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.access.GrantStatement;
import io.phenixdb.parser.access.GrantTarget;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.SecuredObjects;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.AccessList;
import io.phenixdb.storage.catalog.access.ObjectOwner;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * Plans GRANT and REVOKE. Granting a privilege needs ownership of the object or the grant option.
 */
public final class GrantPlanner {
  /**
   * Privileges of PostgreSQL on tables that cannot be granted here. Its dumps list them with the
   * others.
   */
  private static final Set<String> OF_OWNERS = Set.of("TRIGGER", "MAINTAIN");

  private final DdlScope scope;
  private final Catalog catalog;
  private final AccessControl access;
  private final String user;
  private final List<CatalogChange> changes = new ArrayList<>();

  /** The grants as the changes so far leave them. */
  private AccessControl remaining;

  /** Plans with the catalog and the names of a statement. */
  public GrantPlanner(DdlScope scope) {
    this.scope = scope;
    this.catalog = scope.catalog();
    this.access = catalog.access();
    this.remaining = access;
    this.user = scope.context().user();
  }

  /** Plans GRANT and REVOKE. */
  public Command plan(GrantStatement statement) {
    GrantStatement.Clauses clauses = statement.clauses;
    GrantTarget target = clauses.target();
    if (target == null) {
      changes.addAll(new MembershipPlanner(scope).plan(clauses));
    } else if (target == GrantTarget.DATABASE) {
      return new DatabaseGrantPlanner(scope).plan(statement);
    } else {
      for (SqlNode object : clauses.objects()) {
        new SecuredNames(scope)
            .resolve(target, (SqlIdentifier) object)
            .forEach(secured ->
                privileges(clauses, target, secured, new SecuredObjects(catalog).label(secured)));
      }
    }
    return new Command.ChangeCatalog(statement.title(), changes, warning(clauses));
  }

  /** What a statement cannot grant, or null. */
  static @Nullable String warning(GrantStatement.Clauses clauses) {
    return !clauses.revoke()
            && clauses.target() != null
            && clauses.items().stream().anyMatch(item -> OF_OWNERS.contains(word(item)))
        ? "TRIGGER and MAINTAIN are not granted: only the owner of a table has them"
        : null;
  }

  private static String word(SqlNode item) {
    return CatalogNames.last((SqlIdentifier) item).toUpperCase(Locale.ROOT);
  }

  private void privileges(
      GrantStatement.Clauses clauses, GrantTarget target, SecuredObject object, String name) {
    Set<Privilege> privileges =
        privileges(
            clauses,
            target == GrantTarget.ALL_TABLES || object.kind() == Kind.VIEW
                ? Kind.TABLE
                : object.kind());
    privileges.retainAll(object.kind().privileges()); // Views have fewer.
    for (Privilege privilege : privileges) {
      if (!access.mayGrant(user, privilege, object)) {
        new AccessCheck(scope.context())
            .requireOwner(object, name + " or grant " + privilege + " on it");
      }
      String grantor = access.grantor(user, privilege, object);
      boolean asOwner = grantor.equals(access.owner(object));
      for (SqlNode node : clauses.roles()) {
        String grantee = new RoleNames(scope).grantee(node);
        if (asOwner && grantee.equals(grantor)) {
          ofOwner(clauses, privilege, object);
        }
        if (grantee.equals(AccessControl.NO_USER)) {
          continue; // It has all privileges.
        }
        PrivilegeGrant grant =
            new PrivilegeGrant(grantee, privilege, object, clauses.option(), grantor);
        if (asOwner
            && grantee.equals(AccessControl.PUBLIC)
            && object.kind() == Kind.FUNCTION
            && !clauses.option()) {
          // PUBLIC may call a function until that is revoked, so the function itself keeps this
          // privilege.
          FunctionDefinition function = requireNonNull(catalog.function(object.id()));
          changes.add(
              new CatalogChange.PutFunction(
                  function.with(
                      function.strict(), function.traits().restricted(clauses.revoke()))));
          if (grantsLike(grant).isEmpty()) {
            continue;
          }
        }
        Optional<String> earlier =
            grantsLike(grant).stream()
                .filter(each -> isBy(each, grantor))
                .map(PrivilegeGrant::grantor)
                .findFirst();
        if (!clauses.revoke()) {
          requireNoCycle(grant, node);
          keepDefault(grant);
          grant(
              new PrivilegeGrant(
                  grantee, privilege, object, clauses.option(), earlier.orElse(grantor)));
        } else if (asOwner || earlier.isPresent()) {
          revoke(grant, clauses.cascade(), node);
        }
      }
    }
  }

  /** Takes a privilege from the owner or gives it back. The owner always keeps the grant option. */
  private void ofOwner(GrantStatement.Clauses clauses, Privilege privilege, SecuredObject object) {
    AccessList list = remaining.on(object);
    List<Privilege> revoked = new ArrayList<>(list.revoked());
    if (clauses.revoke()
        ? !clauses.option() && revoked.add(privilege)
        : revoked.remove(privilege)) {
      ObjectOwner owner = new ObjectOwner(object, list.owner(), revoked);
      changes.add(new CatalogChange.SetOwner(owner));
      remaining = remaining.withOwner(owner);
    }
  }

  /** The grants of the same privilege to the same grantee, by any grantor. */
  private List<PrivilegeGrant> grantsLike(PrivilegeGrant grant) {
    return remaining.on(grant.object()).grants().stream().filter(grant::isSameRight).toList();
  }

  /**
   * Whether a role can revoke a grant. Besides its own, it can revoke those whose stored grantor
   * acts in its name, so that no grant is beyond the reach of every role.
   */
  private boolean isBy(PrivilegeGrant grant, String grantor) {
    return grant.grantor().equals(grantor)
        || access.grantor(grant.grantor(), grant.privilege(), grant.object()).equals(grantor);
  }

  /** Grant options in a cycle would keep each other after the owner has revoked the first. */
  private void requireNoCycle(PrivilegeGrant grant, SqlNode place) {
    if (!grant.grantable() || access.owns(grant.grantor(), grant.object())) {
      return;
    }
    GrantPlanner trial = new GrantPlanner(scope);
    grantsLike(grant).forEach(each -> trial.revoke(each.withoutOption(), true, place));
    if (!trial.remaining.mayGrant(grant.grantor(), grant.privilege(), grant.object())) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_GRANT_OPERATION,
          "the grant option cannot be granted back to " + grant.grantee(),
          "leave out WITH GRANT OPTION");
    }
  }

  /**
   * Lists what PUBLIC has by default as the owner's grant, so that it outlasts another grantor's.
   */
  private void keepDefault(PrivilegeGrant grant) {
    SecuredObject object = grant.object();
    if (grant.grantee().equals(AccessControl.PUBLIC)
        && grant.privilege() == object.publicPrivilege()
        && !remaining.on(object).restricted()
        && grantsLike(grant).isEmpty()) {
      grant(
          new PrivilegeGrant(
              grant.grantee(), grant.privilege(), object, false, access.owner(object)));
    }
  }

  private void grant(PrivilegeGrant grant) {
    changes.add(new CatalogChange.GrantPrivilege(grant));
    remaining = remaining.withGrant(grant);
  }

  /** Revokes what was granted to some roles, and what they have granted. */
  List<CatalogChange> revokeAll(List<String> roles, SqlNode place) {
    for (PrivilegeGrant grant :
        access.objectsOf(roles).stream()
            .flatMap(each -> access.on(each).grants().stream())
            .toList()) {
      if (roles.contains(grant.grantee()) || roles.contains(grant.grantor())) {
        revoke(grant.withoutOption(), true, place);
      }
    }
    return changes;
  }

  /**
   * Takes one grantor's grant away; those that its grantee could make by it go with CASCADE only.
   */
  private void revoke(PrivilegeGrant grant, boolean cascade, SqlNode place) {
    // The change takes the privilege from all grantors, so the others grant it again.
    List<PrivilegeGrant> before = grantsLike(grant);
    changes.add(new CatalogChange.RevokePrivilege(grant));
    remaining = remaining.withoutGrant(grant);
    before.stream().filter(each -> !isBy(each, grant.grantor())).forEach(this::grant);
    for (PrivilegeGrant other : remaining.on(grant.object()).grants()) {
      boolean depends =
          other.grantor().equals(grant.grantee())
              && other.privilege() == grant.privilege()
              && remaining.on(grant.object()).grants().contains(other)
              && !remaining.mayGrant(other.grantor(), other.privilege(), other.object());
      if (depends && !cascade) {
        throw StatementErrors.at(
            place,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            grant.grantee() + " has granted " + grant.privilege() + " to " + other.grantee(),
            "write CASCADE to revoke that too");
      } else if (depends) {
        revoke(other.withoutOption(), true, place);
      }
    }
  }

  static Set<Privilege> privileges(GrantStatement.Clauses clauses, Kind kind) {
    Set<Privilege> found = EnumSet.noneOf(Privilege.class);
    for (SqlNode node : clauses.items()) {
      String word = word(node);
      if (OF_OWNERS.contains(word) && kind == Kind.TABLE) {
        continue;
      }
      if (word.equals("ALL")) {
        found.addAll(kind.privileges());
        continue;
      }
      Privilege privilege =
          kind.privileges().stream().filter(p -> p.name().equals(word)).findAny().orElse(null);
      if (privilege == null) {
        throw StatementErrors.at(
            node,
            SqlState.SYNTAX_ERROR,
            word + " is no privilege on a " + kind.words(),
            "its privileges are " + kind.privileges());
      }
      found.add(privilege);
    }
    return found;
  }
}
