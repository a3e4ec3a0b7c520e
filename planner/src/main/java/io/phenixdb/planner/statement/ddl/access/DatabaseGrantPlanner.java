package io.phenixdb.planner.statement.ddl.access;

import io.phenixdb.parser.access.GrantStatement;
import io.phenixdb.planner.catalog.context.SessionFacts;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.PrivilegeGrant;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans GRANT and REVOKE on databases. CREATE is kept with the role. CONNECT and TEMPORARY are kept
 * in the catalog of their database, so that they follow it into backups and dumps.
 */
record DatabaseGrantPlanner(DdlScope scope) {
  Command plan(GrantStatement statement) {
    GrantStatement.Clauses clauses = statement.clauses;
    if (clauses.option()) {
      throw StatementErrors.unsupported(
          clauses.items(), "the grant option on a database is not supported", null);
    }
    Set<Privilege> privileges = EnumSet.noneOf(Privilege.class);
    clauses.items().forEach(item -> privileges.addAll(privileges(item)));
    boolean create = privileges.remove(Privilege.CREATE);
    List<String> databases = clauses.objects().stream().map(this::owned).toList();

    List<CatalogChange> own = new ArrayList<>();
    List<CatalogChange> ofEach = new ArrayList<>();
    for (SqlNode node : clauses.roles()) {
      String grantee = new RoleNames(scope).grantee(node);
      if (grantee.equals(AccessControl.NO_USER)) {
        continue; // It has all privileges.
      }
      if (clauses.revoke()
          && !scope.catalog().access().isSuperuser(grantee)
          && databases.stream().map(scope.context().session()::ownerOf).anyMatch(grantee::equals)) {
        throw StatementErrors.unsupported(
            node,
            "privileges on a database cannot be revoked from its owner",
            "give it another owner");
      }
      privileges.forEach(privilege -> ofEach.add(change(grantee, privilege, clauses.revoke())));
      if (create && !grantee.equals(AccessControl.PUBLIC)) {
        RoleDefinition role = new RoleNames(scope).stored(node);
        for (String database : databases) {
          role = role.with(role.traits().creatingSchemasIn(database, !clauses.revoke()));
        }
        own.add(new CatalogChange.PutRole(role));
      } else if (create && !clauses.revoke()) {
        throw StatementErrors.unsupported(
            node, "PUBLIC cannot get CREATE on a database", "grant it to roles");
      }
    }

    Map<String, List<CatalogChange>> elsewhere = new HashMap<>();
    databases.forEach(database -> elsewhere.put(database, ofEach));
    if (elsewhere.remove(scope.context().session().database()) != null) {
      own.addAll(ofEach);
    }
    return new Command.ChangeCatalog(statement.title(), own, null, List.of(), List.of(), elsewhere);
  }

  private static Set<Privilege> privileges(SqlNode item) {
    String word = CatalogNames.last((SqlIdentifier) item);
    return switch (word) {
      case "all" -> Set.of(Privilege.CREATE, Privilege.CONNECT, Privilege.TEMPORARY);
      case "create" -> Set.of(Privilege.CREATE);
      case "connect" -> Set.of(Privilege.CONNECT);
      case "temp", "temporary" -> Set.of(Privilege.TEMPORARY);
      default ->
          throw StatementErrors.at(
              item,
              SqlState.SYNTAX_ERROR,
              word.toUpperCase(Locale.ROOT) + " is no privilege on a database",
              "its privileges are CREATE, CONNECT and TEMPORARY");
    };
  }

  private static CatalogChange change(String grantee, Privilege privilege, boolean revoke) {
    PrivilegeGrant grant =
        new PrivilegeGrant(
            grantee, privilege, SecuredObject.database(privilege), false, AccessControl.NO_USER);
    return revoke
        ? new CatalogChange.RevokePrivilege(grant)
        : new CatalogChange.GrantPrivilege(grant);
  }

  /** A database that the user owns. A dump calls the one that loads it {@code current_catalog}. */
  private String owned(SqlNode node) {
    SessionFacts session = scope.context().session();
    String name = CatalogNames.last((SqlIdentifier) node);
    String database =
        name.equals("current_catalog") && session.ownerOf(name) == null
            ? session.database()
            : session.databaseNamed(name);
    new AccessCheck(scope.context()).requireDatabaseOwner(database, "grant privileges on");
    return database;
  }
}
