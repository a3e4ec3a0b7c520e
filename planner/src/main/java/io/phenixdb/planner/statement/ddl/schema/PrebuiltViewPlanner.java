package io.phenixdb.planner.statement.ddl.schema;

import static io.phenixdb.planner.syntax.SelectBuilder.select;
import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.ddl.ContinuousRefresh;
import io.phenixdb.parser.ddl.CreateMaterializedView;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.KeyTypes;
import io.phenixdb.planner.statement.ddl.table.ContinuousAggregatePlanner;
import io.phenixdb.planner.statement.ddl.table.StoredQuery;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ContinuousAggregate;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/**
 * Plans CREATE MATERIALIZED VIEW ... ON PREBUILT TABLE: a table becomes a materialized view and
 * keeps its rows, indexes, owner and privileges. Dumps restore materialized views this way.
 */
record PrebuiltViewPlanner(DdlScope scope) {

  Command plan(CreateMaterializedView statement) {
    CreateMaterializedView.Clauses clauses = statement.clauses;
    if (clauses.ifNotExists() || clauses.columns() != null || !clauses.withData()) {
      throw StatementErrors.unsupported(
          statement,
          "ON PREBUILT TABLE does not go with IF NOT EXISTS, a list of columns or WITH NO DATA",
          "leave that out");
    }
    TableDefinition table = scope.names().table(clauses.name());
    requirePlain(clauses.name(), table);
    StoredQuery query = StoredQuery.of(clauses, scope);
    new ViewPlanner(scope).requireNoCycle(clauses.name(), table.name(), query.objects());
    ContinuousRefresh refresh = clauses.refresh();
    requireColumns(clauses.name(), table, query.columns(), refresh != null);
    TableDraft draft = new TableDraft(table);
    draft.query = query.sql();
    if (refresh != null) {
      requireUnfollowed(clauses.name(), table);
      new ContinuousAggregatePlanner(scope, query.sql()).plan(draft, refresh);
    }
    TableDefinition view = draft.definition();
    List<Command> steps = new ArrayList<>();
    steps.add(DdlScope.changed(statement.title(), List.of(new CatalogChange.AlterTable(view))));
    if (refresh != null && refresh.finalBefore instanceof SqlNode time) {
      DataType type =
          view.columns()
              .get(view.ordinalOf(requireNonNull(view.continuous()).bucketColumnId()))
              .type();
      steps.add(
          new Command.SetFinalBefore(
              view, StatementTree.of(select(Trees.cast(time, type)).build())));
    }
    return new Command.InSteps(statement.title(), null, values -> steps);
  }

  /** A materialized view has columns and indexes, and nothing that acts on changes of its rows. */
  private void requirePlain(SqlNode place, TableDefinition table) {
    boolean plain =
        table.continuous() == null
            && table.versioning() == null
            && table.validTime() == null
            && table.partitioning() == null
            && table.tiering() == null
            && table.checks().isEmpty()
            && table.foreignKeys().isEmpty()
            && table.columns().stream()
                .allMatch(column ->
                    column.isHidden()
                        || (!column.isGenerated() && column.identity() == IdentityKind.NONE))
            && scope.catalog().triggersOf(table.id()).isEmpty()
            && scope.referring(table.id()).isEmpty()
            && !table.name().schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX);
    if (!plain) {
      throw StatementErrors.at(
          place,
          SqlState.WRONG_OBJECT_TYPE,
          table.name()
              + " cannot become a materialized view: a prebuilt table is permanent and has only plain columns and indexes");
    }
  }

  /** With {@code exact}, stored rows are combined with computed ones, so the types are the same. */
  private static void requireColumns(
      SqlNode place, TableDefinition table, List<ResultColumn> results, boolean exact) {
    List<ColumnDefinition> columns =
        table.columns().stream().filter(column -> exact || !column.isHidden()).toList();
    boolean fits = columns.size() == results.size();
    for (int i = 0; fits && i < columns.size(); i++) {
      DataType stored = columns.get(i).type();
      DataType computed = results.get(i).type();
      fits =
          exact && computed.kind() != TypeKind.NULL
              ? stored.equals(computed)
              : KeyTypes.areAssignable(computed, stored);
    }
    if (!fits) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "the query returns %s, but table %s has %s"
              .formatted(
                  results.stream().map(ResultColumn::type).toList(),
                  table.name(),
                  columns.stream().map(ColumnDefinition::type).toList()));
    }
  }

  /** An aggregate over the table would continue following its stored rows, not its new sources. */
  private void requireUnfollowed(SqlNode place, TableDefinition table) {
    for (TableDefinition other : scope.catalog().tables().values()) {
      if (other.continuous() instanceof ContinuousAggregate continuous
          && continuous.sources().stream().anyMatch(source -> source.tableId() == table.id())) {
        throw StatementErrors.at(
            place,
            SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
            "the continuous aggregate " + other.name() + " reads " + table.name(),
            "create it after this one");
      }
    }
  }
}
