package io.phenixdb.planner.statement.ddl.access;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.access.DropPolicy;
import io.phenixdb.parser.access.PolicyStatement;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.RoleNames;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicies;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.Nullable;

/**
 * Plans CREATE, ALTER and DROP POLICY. The stored conditions name every table of a subquery with
 * its schema.
 */
public final class PolicyPlanner {
  private final DdlScope scope;
  private final RowPolicies policies;

  /** Plans with the catalog and the names of a statement. */
  public PolicyPlanner(DdlScope scope) {
    this.scope = scope;
    this.policies = scope.catalog().rowPolicies();
  }

  /** Plans CREATE and ALTER POLICY. */
  public Command plan(PolicyStatement statement) {
    PolicyStatement.Clauses clauses = statement.clauses;
    TableDefinition table = scope.names().table(clauses.table());
    RowPolicy known = policies.policy(table.id(), CatalogNames.last(clauses.name()));
    if (clauses.create()) {
      if (known != null) {
        throw taken(clauses.name(), table);
      }
      return put(statement, created(clauses, table));
    }
    if (known == null) {
      throw missing(clauses.name(), table);
    }
    return clauses.newName() == null
        ? put(statement, altered(known, clauses, table))
        : renamed(statement, known, clauses.newName(), table);
  }

  /** Plans DROP POLICY. */
  public Command drop(DropPolicy statement) {
    TableDefinition table = scope.names().table(statement.table);
    String name = CatalogNames.last(statement.name);
    if (policies.policy(table.id(), name) == null) {
      if (statement.ifExists) {
        return DdlScope.skipped(statement.title(), "policy \"" + name + "\" does not exist");
      }
      throw missing(statement.name, table);
    }
    return DdlScope.changed(
        statement.title(), List.of(new CatalogChange.DropPolicy(table.id(), name)));
  }

  private Command put(PolicyStatement statement, RowPolicy policy) {
    return DdlScope.changed(
        statement.title(),
        new RoleNames(scope).storing(policy.roles(), List.of(new CatalogChange.PutPolicy(policy))));
  }

  private Command renamed(
      PolicyStatement statement, RowPolicy known, SqlIdentifier newName, TableDefinition table) {
    String name = CatalogNames.last(newName);
    if (policies.policy(table.id(), name) != null) {
      throw taken(newName, table);
    }
    RowPolicy renamed =
        new RowPolicy(
            known.tableId(),
            name,
            known.permissive(),
            known.command(),
            known.roles(),
            known.using(),
            known.check());
    return DdlScope.changed(
        statement.title(),
        List.of(
            new CatalogChange.DropPolicy(table.id(), known.name()),
            new CatalogChange.PutPolicy(renamed)));
  }

  private RowPolicy created(PolicyStatement.Clauses clauses, TableDefinition table) {
    RowPolicy.Command command =
        RowPolicy.Command.valueOf(clauses.command().toUpperCase(Locale.ROOT));
    SqlNodeList roles = clauses.roles();
    requireFitting(command, clauses);
    return new RowPolicy(
        table.id(),
        CatalogNames.last(clauses.name()),
        !clauses.restrictive(),
        command,
        roles == null ? List.of(AccessControl.PUBLIC) : roles(roles),
        condition(clauses.using(), table),
        condition(clauses.check(), table));
  }

  private RowPolicy altered(
      RowPolicy known, PolicyStatement.Clauses clauses, TableDefinition table) {
    SqlNodeList roles = clauses.roles();
    requireFitting(known.command(), clauses);
    return new RowPolicy(
        known.tableId(),
        known.name(),
        known.permissive(),
        known.command(),
        roles == null ? known.roles() : roles(roles),
        clauses.using() == null ? known.using() : condition(clauses.using(), table),
        clauses.check() == null ? known.check() : condition(clauses.check(), table));
  }

  /** Rows that are inserted did not exist before; rows that are read or deleted are not written. */
  private static void requireFitting(RowPolicy.Command command, PolicyStatement.Clauses clauses) {
    SqlNode using = clauses.using();
    if (command == RowPolicy.Command.INSERT && using != null) {
      throw StatementErrors.at(
          using, SqlState.SYNTAX_ERROR, "a policy FOR INSERT has WITH CHECK only");
    }
    boolean reads = command == RowPolicy.Command.SELECT || command == RowPolicy.Command.DELETE;
    SqlNode check = clauses.check();
    if (reads && check != null) {
      throw StatementErrors.at(
          check, SqlState.SYNTAX_ERROR, "a policy FOR " + command + " has USING only");
    }
  }

  private List<String> roles(SqlNodeList nodes) {
    List<String> roles = new ArrayList<>();
    for (SqlNode node : nodes) {
      RoleNames names = new RoleNames(scope);
      roles.add(
          names.grantee(node).equals(AccessControl.PUBLIC)
              ? AccessControl.PUBLIC
              : names.role(node).name());
    }
    return roles;
  }

  private @Nullable String condition(@Nullable SqlNode node, TableDefinition table) {
    if (node == null) {
      return null;
    }
    DdlScope.requireNoParameters(node, "a policy");

    String text = CanonicalText.ofExpression(node); // before binding, which may rewrite the tree
    SqlSelect values =
        Selects.of(List.of(node), StatementScope.source(table, table.name().name()), null);
    var type = scope.queries().columns(values).getFirst().type();
    if (type.kind() != TypeKind.BOOLEAN && type.kind() != TypeKind.NULL) {
      throw StatementErrors.at(
          node,
          SqlState.DATATYPE_MISMATCH,
          "the condition of a policy must be BOOLEAN, this one is " + type);
    }
    return text;
  }

  private static RuntimeException taken(SqlNode place, TableDefinition table) {
    return StatementErrors.at(
        place,
        SqlState.DUPLICATE_OBJECT,
        "policy \"" + place + "\" of table \"" + table.name().name() + "\" already exists");
  }

  private static RuntimeException missing(SqlNode place, TableDefinition table) {
    return StatementErrors.at(
        place,
        SqlState.UNDEFINED_OBJECT,
        "policy \"" + place + "\" of table \"" + table.name().name() + "\" does not exist");
  }
}
