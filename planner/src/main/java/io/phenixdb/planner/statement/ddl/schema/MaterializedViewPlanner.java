package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.ContinuousRefresh;
import io.phenixdb.parser.ddl.CreateMaterializedView;
import io.phenixdb.parser.ddl.RefreshMaterializedView;
import io.phenixdb.planner.binder.continuous.AggregateQueries;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.Command.RefreshContinuous.Extent;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.planner.statement.ddl.table.StoredQuery;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.statement.definition.Definitions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Plans materialized views, which are tables that only their query fills. Everything that reads a
 * table reads them, and they take indexes.
 */
public record MaterializedViewPlanner(DdlScope scope) {

  /** Plans CREATE MATERIALIZED VIEW. */
  public Command create(CreateMaterializedView statement) {
    CreateMaterializedView.Clauses clauses = statement.clauses;
    if (clauses.prebuilt()) {
      return new PrebuiltViewPlanner(scope).plan(statement);
    }
    if (clauses.refresh() != null && clauses.refresh().finalBefore instanceof SqlNode time) {
      throw StatementErrors.at(
          time, SqlState.SYNTAX_ERROR, "FINAL BEFORE needs ON PREBUILT TABLE, whose rows it keeps");
    }
    QualifiedName name = scope.names().created(clauses.name());
    StoredQuery query = StoredQuery.of(clauses, scope);
    if (query.usesSchema(scope.context().temporarySchema())) {
      throw StatementErrors.unsupported(
          clauses.query(), "a materialized view cannot use temporary objects", null);
    }
    if (clauses.ifNotExists() && scope.isRelation(name)) {
      return DdlScope.skipped(statement.title(), "relation \"" + name.name() + "\" already exists");
    }
    scope.requireFree(clauses.name(), name);
    TableDraft draft = new TableDraft(scope.newId(), name);
    draft.addColumns(
        query.names(clauses.columns(), clauses.query()), query.columns(), scope.catalog());
    draft.query = query.sql();
    draft.unpopulated = !clauses.withData();
    ContinuousRefresh refresh = clauses.refresh();
    if (refresh != null) {
      new ContinuousAggregatePlanner(scope, query.sql()).plan(draft, refresh);
    }
    TableDefinition table = draft.definition();
    List<CatalogChange> changes = List.of(new CatalogChange.CreateTable(table));
    Substatement filling =
        refresh == null
            ? filling(table)
            : StatementTree.of(
                new RefreshMaterializedView(SqlParserPos.ZERO, Trees.name(name), true, null));
    return clauses.withData()
        ? new Command.CreateTableAs(changes, filling, List.of())
        : DdlScope.changed(statement.title(), changes);
  }

  /** Plans REFRESH MATERIALIZED VIEW. */
  public Command refresh(RefreshMaterializedView statement) {
    TableDefinition table = find(scope, statement.name);
    if (table == null) {
      throw undefined(scope, statement.name);
    }
    if (statement.condition instanceof SqlNode condition) {
      return new AggregateRevisions(scope).refresh(statement, table, condition);
    }
    if (table.continuous() != null) {
      return new AggregateQueries(table, scope.context(), scope.queries())
          .refresh(statement.withData ? Extent.STALE : Extent.NO_DATA);
    }
    return new Command.RefreshView(table, statement.withData ? filling(table) : null);
  }

  private static Substatement filling(TableDefinition view) {
    return new StatementTree(
        now -> Definitions.filling(Objects.requireNonNull(now.table(view.id()))));
  }

  /** The materialized view of a name, or null. */
  public static @Nullable TableDefinition find(DdlScope scope, SqlIdentifier name) {
    TableDefinition table = scope.names().findTable(name);
    return table == null || table.query() == null ? null : table;
  }

  /** The error that a name is no materialized view's. */
  public static RuntimeException undefined(DdlScope scope, SqlIdentifier name) {
    boolean table = scope.names().findTable(name) != null;
    return StatementErrors.at(
        name,
        table ? SqlState.WRONG_OBJECT_TYPE : SqlState.UNDEFINED_TABLE,
        "\""
            + CatalogNames.text(name)
            + (table ? "\" is a table, no materialized view" : "\" does not exist"));
  }
}
