package io.phenixdb.planner.statement.dml;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.time.InsertHistory;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.HistoryTable;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;

/**
 * Plans INSERT HISTORY, which loads the versions of rows with their times and is for the owner of a
 * table alone. The rows go to the history table; storage passes those that have not ended on to the
 * table itself. Stateless.
 */
final class HistoryInsertion {
  private HistoryInsertion() {}

  static PlannedStatement.Modification plan(InsertHistory statement, StatementScope scope) {
    TableDefinition table = HistoryDeletion.ownedVersionedTable(statement.table, scope);
    if (scope.policies(table) != null) {
      throw StatementErrors.at(
          statement.table,
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: INSERT HISTORY would bypass the row level security of "
              + table.name());
    }
    TableDefinition history =
        requireNonNull(
            scope.context().catalog().table(requireNonNull(table.versioning()).historyTableId()));
    List<SqlIdentifier> columns =
        HistoryTable.versionColumns(table).stream()
            .map(column -> Trees.name(column.name()))
            .toList();
    InsertStatement insert =
        new InsertStatement(
            statement.getParserPosition(),
            statement.table,
            Trees.list(columns),
            statement.query,
            new InsertStatement.Clauses(null, false, InsertStatement.Overriding.NONE, null, null));
    PhysicalPlan versions =
        new InsertPlanner(insert, new TargetTable(history, table.name().name(), null, null), scope)
            .input();
    ModifyPlan.Insert plan =
        new ModifyPlan.Insert(
            history,
            0,
            versions,
            null,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            versions.notes(),
            null);
    scope.authorize(plan);
    return new PlannedStatement.Modification(plan, List.of(), scope.parameters());
  }
}
