package io.phenixdb.planner.statement.ddl.alter;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.ddl.ColumnDefinition.Properties;
import io.phenixdb.parser.ddl.alter.AddColumn;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.binder.continuous.AggregateQueries;
import io.phenixdb.planner.binder.continuous.AggregateQuery;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Command.RefreshContinuous.Extent;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.planner.statement.ddl.table.StoredQuery;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans ADD COLUMN of a continuous aggregate, which appends an item to its query. The buckets that
 * are not final are recomputed, and the others have NULL in the column.
 */
record AggregateColumnPlanner(DdlScope scope, TableDefinition view) {

  /** Plans the action of a statement with a title. */
  Command plan(String title, AddColumn add) {
    Properties properties = add.column.properties;
    if (!(properties.generation() instanceof SqlNode value)
        || properties.notNull()
        || properties.defaultValue() != null
        || properties.identity() != null
        || properties.collation() != null
        || !properties.constraints().isEmpty()) {
      throw StatementErrors.unsupported(
          add,
          "a new column of a continuous aggregate has an expression and no other property",
          "write ADD COLUMN name type GENERATED ALWAYS AS (aggregate) STORED");
    }
    String name = CatalogNames.last(add.column.name);
    if (add.ifNotExists && view.columnOrdinal(name) >= 0) {
      return DdlScope.skipped(title, "column \"" + name + "\" already exists");
    }
    ColumnPlanner.requireNewName(new TableDraft(view), add.column.name, name);
    TableDefinition altered = withColumn(name, value, scope.storedType(add.column.type));
    // The late rows that are pending lack the values of the new column, so they are merged first.
    return scope.inStages(
        title,
        List.of(
            now -> refresh(now, Extent.STALE),
            _ -> DdlScope.changed(title, List.of(new CatalogChange.AlterTable(altered))),
            now -> refresh(now, Extent.NEW_COLUMN)));
  }

  private TableDefinition withColumn(String name, SqlNode value, DataType type) {
    StoredQuery query = withItem(name, value);
    if (!query.columns().getLast().type().equals(type)) {
      query = withItem(name, Trees.cast(value, type));
    }
    return new ContinuousAggregatePlanner(scope, query.sql())
        .withColumn(view, name, query.columns().getLast().type());
  }

  private StoredQuery withItem(String name, SqlNode value) {
    AggregateQuery query = AggregateQuery.of(view, scope.context(), scope.queries());
    return StoredQuery.ofAggregate(
        query.withItem(Trees.as(CopyingShuttle.copy(value), name)), scope);
  }

  private Command refresh(DdlScope now, Extent extent) {
    TableDefinition current = requireNonNull(now.catalog().table(view.id()));
    return new AggregateQueries(current, now.context(), now.queries()).refresh(extent);
  }
}
