package io.phenixdb.planner.statement.dml;

import static io.phenixdb.planner.syntax.Trees.atMost;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.nullOf;
import static io.phenixdb.planner.syntax.Trees.truth;
import static io.phenixdb.planner.syntax.Trees.unionAll;

import io.phenixdb.parser.time.DeleteHistory;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.PlannedStatement.Query;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.query.PastMoments;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans DELETE HISTORY, which is for the owner of a table alone. Its input has the id and the end
 * of each version, and one row without an id for the time of BEFORE. With WHERE it has no times,
 * because the history of the other rows stays complete. Stateless.
 */
final class HistoryDeletion {
  private HistoryDeletion() {}

  static PlannedStatement.Modification plan(DeleteHistory statement, StatementScope scope) {
    TableDefinition table = ownedVersionedTable(statement.table, scope);
    SystemVersioning versioning = Objects.requireNonNull(table.versioning());
    ColumnDefinition end = table.columns().get(table.ordinalOf(versioning.endColumnId()));
    PastMoments before = new PastMoments(statement.before, null);
    String alias = table.name().name();
    SqlNode ended =
        statement.before == null
            ? truth(true)
            : atMost(name(alias, end.name()), before.earliest(end));
    SqlNode where = statement.where;
    SqlNode versions =
        Selects.of(
            List.of(
                name(alias, HiddenColumns.ROW_ID),
                where == null ? name(alias, end.name()) : nullOf(end.type())),
            scope.history(table, alias),
            where == null ? ended : Trees.and(ended, where));
    Query rows =
        scope.query(
            statement.before == null || where != null
                ? versions
                : unionAll(
                    List.of(
                        versions,
                        Selects.of(
                            List.of(nullOf(DataType.BIGINT), before.earliestPast(end)),
                            null,
                            null))));
    ModifyPlan.Delete plan =
        new ModifyPlan.Delete(
            Objects.requireNonNull(scope.context().catalog().table(versioning.historyTableId())),
            0,
            rows.plan(),
            List.of(),
            List.of(),
            List.of(),
            rows.plan().notes());
    scope.authorize(plan);
    return new PlannedStatement.Modification(plan, List.of(), scope.parameters());
  }

  /** The table of a name, which must keep its history (42809) and be the user's own (42501). */
  static TableDefinition ownedVersionedTable(SqlIdentifier name, StatementScope scope) {
    TableDefinition table = new CatalogNames(scope.context()).table(name);
    if (table.versioning() == null) {
      throw StatementErrors.at(
          name, SqlState.WRONG_OBJECT_TYPE, "table " + table.name() + " keeps no history");
    }
    new AccessCheck(scope.context())
        .requireOwner(SecuredObject.of(SecuredObject.Kind.TABLE, table.id()), table.name());
    return table;
  }
}
