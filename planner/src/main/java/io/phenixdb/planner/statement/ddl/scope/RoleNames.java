package io.phenixdb.planner.statement.ddl.scope;

import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Resolves the roles that a statement names. */
public record RoleNames(DdlScope scope) {
  private AccessControl access() {
    return scope.catalog().access();
  }

  /**
   * The role of a name, or of {@code CURRENT_USER} or {@code SESSION_USER}; 42704 for an unknown
   * one. The bootstrap superuser gives {@link AccessControl#NO_USER}.
   */
  public String ownerOrNobody(SqlNode node) {
    String written = CatalogNames.last((SqlIdentifier) node);
    String sessionUser = scope.context().session().user();
    String name =
        switch (access().role(written) == null ? written : "") {
          case "current_user", "current_role" -> scope.context().user();
          case "session_user" -> sessionUser;
          default -> written;
        };
    if (access().role(name) instanceof RoleDefinition role) {
      return role.traits().founder() ? AccessControl.NO_USER : name;
    }
    if (name.equals(scope.context().user())
        || name.equals(sessionUser)
        || name.equals(AccessControl.FOUNDER)) {
      return AccessControl.NO_USER;
    }
    throw unknown(node);
  }

  /** Resolves a grantee: a role as {@link #ownerOrNobody} does, or PUBLIC. */
  public String grantee(SqlNode node) {
    return CatalogNames.last((SqlIdentifier) node).equals(AccessControl.PUBLIC)
        ? AccessControl.PUBLIC
        : ownerOrNobody(node);
  }

  /**
   * The definition of a role. That of the bootstrap superuser may still need {@link #storing}, and
   * only a superuser gets it then.
   */
  public RoleDefinition role(SqlNode node) {
    String name = ownerOrNobody(node);
    if (name.equals(AccessControl.NO_USER)) {
      name = access().founderFor(scope.context().session().user());
    }
    if (access().role(name) instanceof RoleDefinition role) {
      return role;
    }
    new AccessCheck(scope.context()).requireSuperuser("act for role " + name);
    return RoleDefinition.founder(name);
  }

  /**
   * Some changes that refer to roles, behind the one that stores the bootstrap superuser if needed.
   */
  public List<CatalogChange> storing(List<String> roles, List<CatalogChange> changes) {
    return Stream.concat(
            roles.stream()
                .filter(name -> !name.equals(AccessControl.PUBLIC) && access().role(name) == null)
                .distinct()
                .map(name -> new CatalogChange.PutRole(RoleDefinition.founder(name))),
            changes.stream())
        .toList();
  }

  /** The definition of a role that is to be changed. */
  public RoleDefinition stored(SqlNode node) {
    RoleDefinition role = role(node);
    if (scope.catalog().access().predefined(role.name()) != null) {
      throw StatementErrors.unsupported(
          node,
          "role " + role.name() + " is predefined and cannot be changed",
          "change a role that is a member of it");
    }
    return role;
  }

  private static RuntimeException unknown(SqlNode node) {
    return StatementErrors.at(
        node,
        SqlState.UNDEFINED_OBJECT,
        "role \"" + CatalogNames.last((SqlIdentifier) node) + "\" does not exist");
  }
}
