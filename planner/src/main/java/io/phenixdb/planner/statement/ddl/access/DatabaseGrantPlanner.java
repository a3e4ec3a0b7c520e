package io.phenixdb.planner.statement.ddl.access;

import io.phenixdb.parser.access.GrantStatement;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RoleDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans GRANT and REVOKE on databases. Every role may connect and create temporary objects, so only
 * CREATE is kept.
 */
record DatabaseGrantPlanner(DdlScope scope) {
  private static final Set<String> OF_EVERYBODY = Set.of("connect", "temp", "temporary");

  List<CatalogChange> plan(GrantStatement.Clauses clauses) {
    boolean create = false;
    boolean common = false;
    for (SqlNode item : clauses.items()) {
      String word = CatalogNames.last((SqlIdentifier) item);
      if (!word.equals("all") && !word.equals("create") && !OF_EVERYBODY.contains(word)) {
        throw StatementErrors.at(
            item,
            SqlState.SYNTAX_ERROR,
            word.toUpperCase(Locale.ROOT) + " is no privilege on a database",
            "its privileges are CREATE, CONNECT and TEMPORARY");
      }
      create |= !OF_EVERYBODY.contains(word);
      common |= !word.equals("create");
    }
    if (clauses.option()) {
      throw StatementErrors.unsupported(
          clauses.items(), "the grant option on a database is not supported", null);
    }
    List<String> databases = clauses.objects().stream().map(this::owned).toList();
    List<CatalogChange> changes = new ArrayList<>();
    for (SqlNode node : clauses.roles()) {
      String grantee = new RoleNames(scope).grantee(node);
      if (grantee.equals(AccessControl.PUBLIC)) {
        if (clauses.revoke() ? common : create) {
          throw StatementErrors.unsupported(
              node,
              "the privileges of PUBLIC on a database cannot be changed",
              "grant or revoke those on its schemas");
        }
      } else if (create && !grantee.equals(AccessControl.NO_USER)) {
        RoleDefinition role = new RoleNames(scope).stored(node);
        for (String database : databases) {
          role = role.with(role.traits().creatingSchemasIn(database, !clauses.revoke()));
        }
        changes.add(new CatalogChange.PutRole(role));
      }
    }
    return changes;
  }

  private String owned(SqlNode name) {
    String database =
        scope.context().session().databaseNamed(CatalogNames.last((SqlIdentifier) name));
    new AccessCheck(scope.context()).requireDatabaseOwner(database, "grant privileges on");
    return database;
  }
}
