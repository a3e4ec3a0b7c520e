package io.phenixdb.planner.security.policy;

import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.AccessControl;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.catalog.access.RowSecurity;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.Nullable;

/**
 * The policies of one table that are in force for one user, as conditions over the table's columns.
 * Of the policies for a command a row must satisfy one that is permissive and all that are
 * restrictive; without a permissive one there is no row. Immutable.
 */
public final class RowConditions {
  private final List<RowPolicy> policies;
  private final Set<String> roles;

  private RowConditions(List<RowPolicy> policies, Set<String> roles) {
    this.policies = policies;
    this.roles = roles;
  }

  /** The conditions for the user of a context, or null when none is in force. */
  public static @Nullable RowConditions of(PlanningContext context, TableDefinition table) {
    boolean passed = !bind(context.user(), table, context.catalog());
    if (!passed && !context.rowSecurity()) {
      throw new DatabaseException(
          SqlState.INSUFFICIENT_PRIVILEGE,
          "row_security is off, but the policies of table " + table.name() + " would filter rows");
    }
    return passed
        ? null
        : new RowConditions(
            context.catalog().rowPolicies().of(table.id()),
            context.catalog().access().withInherited(context.user()));
  }

  /** Whether the row security of a table applies to a user. */
  public static boolean bind(String user, TableDefinition table, Catalog catalog) {
    RowSecurity security = catalog.rowPolicies().security(table.id());
    AccessControl access = catalog.access();
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.TABLE, table.id());
    return security.enabled()
        && !access.isSuperuser(user)
        && !access.optionsOf(user).bypassRls()
        && (security.forced() || !access.owns(user, object));
  }

  /** Which existing rows may be reached by all of some commands. */
  public SqlNode reachable(Set<Command> commands) {
    return and(
        commands.stream()
            .sorted()
            .map(command -> combined(command, RowPolicy::using))
            .collect(Collectors.toList()));
  }

  /** Which rows a command may write. */
  public SqlNode writable(Command command) {
    return combined(command, RowPolicy::written);
  }

  private SqlNode combined(Command command, Function<RowPolicy, @Nullable String> condition) {
    List<SqlNode> permissive = new ArrayList<>();
    List<SqlNode> all = new ArrayList<>();
    for (RowPolicy policy : policies) {
      if (policy.concerns(roles, command)) {
        String text = condition.apply(policy);
        SqlNode node = text == null ? literal(true) : StoredExpression.of(policy.tableId(), text);
        (policy.permissive() ? permissive : all).add(node);
      }
    }
    if (permissive.isEmpty()) {
      return literal(false);
    }
    all.addFirst(
        permissive.stream()
            .reduce(
                (left, right) -> SqlStdOperatorTable.OR.createCall(SqlParserPos.ZERO, left, right))
            .get());
    return and(all);
  }

  private static SqlNode and(List<SqlNode> conditions) {
    // A policy FOR ALL gives the same condition for each command.
    List<SqlNode> distinct = new ArrayList<>();
    for (SqlNode condition : conditions) {
      if (distinct.stream().noneMatch(known -> known.equalsDeep(condition, Litmus.IGNORE))) {
        distinct.add(condition);
      }
    }
    return distinct.stream()
        .reduce((left, right) -> SqlStdOperatorTable.AND.createCall(SqlParserPos.ZERO, left, right))
        .orElse(literal(true));
  }

  private static SqlNode literal(boolean value) {
    return SqlLiteral.createBoolean(value, SqlParserPos.ZERO);
  }
}
