package io.phenixdb.planner.statement.ddl.access;

import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.error.SqlState;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Resolves the roles that a statement names. */
record RoleNames(DdlScope scope) {
  /**
   * The role of a name, or of {@code CURRENT_USER} or {@code SESSION_USER}; 42704 for an unknown
   * one. A user that is no role, and the name that dumps have for it, give {@link
   * AccessControl#NO_USER}.
   */
  String ownerOrNobody(SqlNode node) {
    AccessControl access = scope.catalog().access();
    String written = CatalogNames.last((SqlIdentifier) node);
    if (access.role(written) != null) {
      return written;
    }
    String sessionUser = scope.context().session().user();
    String name =
        switch (written) {
          case "current_user", "current_role" -> scope.context().user();
          case "session_user" -> sessionUser;
          default -> written;
        };
    if (access.role(name) != null) {
      return name;
    }
    if (name.equals(scope.context().user())
        || name.equals(sessionUser)
        || name.equals(AccessCheck.FOUNDER)) {
      return AccessControl.NO_USER;
    }
    throw unknown(node);
  }

  /** The same, or PUBLIC. */
  String grantee(SqlNode node) {
    return CatalogNames.last((SqlIdentifier) node).equals(AccessControl.PUBLIC)
        ? AccessControl.PUBLIC
        : ownerOrNobody(node);
  }

  /** The same where only a role will do. */
  RoleDefinition role(SqlNode node) {
    if (scope.catalog().access().role(ownerOrNobody(node)) instanceof RoleDefinition role) {
      return role;
    }
    throw unknown(node);
  }

  /** The same for a role that is to be changed. */
  RoleDefinition stored(SqlNode node) {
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
