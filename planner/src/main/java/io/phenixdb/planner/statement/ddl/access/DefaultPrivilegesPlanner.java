package io.phenixdb.planner.statement.ddl.access;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.access.AlterDefaultPrivileges;
import io.phenixdb.parser.access.GrantStatement;
import io.phenixdb.parser.access.GrantTarget;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.DefaultPrivileges;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.catalog.access.SecuredObject.Kind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Plans ALTER DEFAULT PRIVILEGES. A user may change those of the roles whose privileges it has. */
public record DefaultPrivilegesPlanner(DdlScope scope) {
  /** The command. */
  public Command plan(AlterDefaultPrivileges statement) {
    GrantStatement.Clauses clauses = statement.change.clauses;
    Kind kind =
        clauses.target() == GrantTarget.RELATION
            ? Kind.TABLE
            : Kind.valueOf(requireNonNull(clauses.target()).name());
    if (kind == Kind.SCHEMA && !statement.schemas.isEmpty()) {
      throw StatementErrors.at(
              statement.schemas,
              SqlState.INVALID_ARGUMENT,
              "IN SCHEMA does not apply to the privileges on schemas")
          .raised("0LP01", null);
    }
    List<String> schemas =
        statement.schemas.isEmpty()
            ? List.of("")
            : statement.schemas.stream()
                .map(name ->
                    new SecuredNames(scope)
                        .resolve(GrantTarget.SCHEMA, (SqlIdentifier) name)
                        .getFirst()
                        .schema())
                .toList();
    List<CatalogChange> changes = new ArrayList<>();
    for (SqlNode name :
        statement.owners.isEmpty()
            ? List.<SqlNode>of(new SqlIdentifier("current_user", statement.getParserPosition()))
            : statement.owners) {
      String owner = owner(name);
      schemas.forEach(schema ->
          changes.add(
              new CatalogChange.PutDefaultPrivileges(
                  changed(scope.catalog().access().defaults(owner, schema, kind), clauses))));
    }
    return new Command.ChangeCatalog(statement.title(), changes, GrantPlanner.warning(clauses));
  }

  private String owner(SqlNode name) {
    String owner = new RoleNames(scope).ownerOrNobody(name);
    if (!scope.catalog().access().withInherited(scope.context().user()).contains(owner)) {
      new AccessCheck(scope.context())
          .requireSuperuser("change the default privileges of another role");
    }
    return owner;
  }

  /** The privileges in a schema only add to those for all schemas. */
  private DefaultPrivileges changed(DefaultPrivileges before, GrantStatement.Clauses clauses) {
    List<DefaultPrivileges.Entry> grants = new ArrayList<>(before.grants());
    boolean restricted = before.restricted();
    Privilege ofPublic =
        before.schema().isEmpty() ? SecuredObject.of(before.kind(), 0).publicPrivilege() : null;
    for (SqlNode node : clauses.roles()) {
      String grantee = new RoleNames(scope).grantee(node);
      for (Privilege privilege : GrantPlanner.privileges(clauses, before.kind())) {
        DefaultPrivileges.Entry plain = new DefaultPrivileges.Entry(grantee, privilege, false);
        DefaultPrivileges.Entry grantable = new DefaultPrivileges.Entry(grantee, privilege, true);
        if (grantee.equals(AccessControl.PUBLIC) && privilege == ofPublic) {
          restricted = clauses.revoke() && (restricted || !clauses.option());
        } else if (grantee.equals(before.owner()) && before.schema().isEmpty()) {
          if (clauses.revoke() && !clauses.option() && !grantee.equals(AccessControl.NO_USER)) {
            throw StatementErrors.unsupported(
                node,
                "default privileges cannot be revoked from the owner",
                "revoke them on each object");
          }
        } else if (!grantee.equals(AccessControl.NO_USER)) {
          boolean hadOption = grants.remove(grantable);
          boolean had = grants.remove(plain) || hadOption;
          if (!clauses.revoke()) {
            grants.add(hadOption || clauses.option() ? grantable : plain);
          } else if (had && clauses.option()) {
            grants.add(plain);
          }
        }
      }
    }
    return before.with(grants, restricted);
  }

  /** Removes the default privileges of some roles, and those for them. */
  List<CatalogChange> dropAll(List<String> roles) {
    return scope.catalog().access().defaults().stream()
        .filter(each -> each.roles().stream().anyMatch(roles::contains))
        .<CatalogChange>map(each ->
            new CatalogChange.PutDefaultPrivileges(
                roles.contains(each.owner())
                    ? each.with(List.of(), false)
                    : each.with(
                        each.grants().stream()
                            .filter(grant -> !roles.contains(grant.grantee()))
                            .toList(),
                        each.restricted())))
        .toList();
  }
}
