package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.ColumnDefinition;
import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.LikeTable;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.ddl.TieringClause;
import io.phenixdb.parser.time.PartitionClause;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement.ResultColumn;
import io.phenixdb.planner.plan.command.Substatement;
import io.phenixdb.planner.rewrite.spi.StatementTree;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.OnCommit;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans CREATE TABLE, from column definitions or from a query. */
public final class CreateTablePlanner {
  private final DdlScope scope;

  private final ConstraintPlanner constraints;

  /** Plans with the catalog and the names of a statement. */
  public CreateTablePlanner(DdlScope scope) {
    this.scope = scope;

    this.constraints = new ConstraintPlanner(scope);
  }

  /** Plans CREATE TABLE. */
  public Command plan(CreateTable statement) {
    QualifiedName name =
        statement.temporary()
            ? scope.names().createdTemporary(statement.name())
            : scope.names().created(statement.name());
    if (statement.ifNotExists() && scope.isRelation(name)) {
      return DdlScope.skipped(statement.title(), "relation \"" + name.name() + "\" already exists");
    }
    scope.requireFree(statement.name(), name);
    SqlNode query = statement.query();
    return query == null ? fromColumns(statement, name) : fromQuery(statement, name, query);
  }

  /** Plans a table from its columns, under a name that is free by the time that it is made. */
  public Command fromColumns(CreateTable statement, QualifiedName name) {
    TableDraft draft = new TableDraft(scope.newId(), name);
    List<CatalogChange> changes = schema(statement);
    List<LikePlanner> models = new ArrayList<>();
    LineagePlanner lineage = new LineagePlanner(scope, draft);
    lineage.addColumns(statement);
    for (SqlNode element : statement.clauses.elements()) {
      switch (element) {
        case ColumnDefinition column -> lineage.declare(column, changes);
        case LikeTable like -> {
          models.add(new LikePlanner(scope, draft, like));
          models.getLast().addColumns(changes);
        }
        default -> {} // constraints, once the columns are there
      }
    }
    IndexedColumns.keepOne(scope, draft);
    ValidTimePlanner.addPeriod(draft, statement);
    constraints.addKeys(draft, statement.constraints());
    for (ColumnDefinition column : statement.columns()) {
      constraints.addConditions(draft, column.constraints(), CatalogNames.last(column.name));
    }
    constraints.addConditions(draft, ofTable(statement), null);
    List<CatalogChange> after = new ArrayList<>();
    models.forEach(model -> model.addConstraints(after));
    lineage.addChecks(statement);
    addPartitioning(draft, statement);
    addTiering(draft, statement);
    after.addAll(
        TieringPlanner.inherit(
            draft, new Inheritance(scope.catalog()).parents(draft.definition()), scope.catalog()));
    new VersioningPlanner(scope).add(draft, statement);
    addOptions(draft, statement);
    CompanionKeys.reconcile(scope, draft);
    new GenerationPlanner(scope).check(statement, draft.definition());
    changes.add(new CatalogChange.CreateTable(draft.definition()));
    changes.addAll(DistributionPlanner.ofNew(draft.definition(), statement.clauses.distribution()));
    changes.addAll(after);
    draft.newIndexes.forEach(index -> changes.add(new CatalogChange.CreateIndex(index)));
    return DdlScope.changed(statement.title(), changes);
  }

  private static void addOptions(TableDraft draft, CreateTable statement) {
    draft.onCommit = onCommit(statement);
    TenantOption.apply(draft, statement.clauses.options(), false);
    TenantOption.requireType(draft, statement);
  }

  private static @Nullable OnCommit onCommit(CreateTable statement) {
    return switch (statement.clauses.onCommit()) {
      case PRESERVE_ROWS -> null;
      case DELETE_ROWS -> OnCommit.DELETE_ROWS;
      case DROP -> OnCommit.DROP;
    };
  }

  /** The session's schema of temporary tables, where this is the first of them. */
  private List<CatalogChange> schema(CreateTable statement) {
    List<CatalogChange> changes = new ArrayList<>();
    if (statement.temporary() && !scope.names().hasTemporarySchema()) {
      changes.add(new CatalogChange.CreateSchema(scope.context().temporarySchema()));
    }
    return changes;
  }

  private static List<TableConstraint> ofTable(CreateTable statement) {
    return statement.clauses.elements().stream()
        .filter(TableConstraint.class::isInstance)
        .map(TableConstraint.class::cast)
        .toList();
  }

  private void addPartitioning(TableDraft draft, CreateTable statement) {
    PartitionClause clause = statement.clauses.partitioning();
    if (clause == null) {
      return;
    }
    if (onCommit(statement) == OnCommit.DROP || statement.query() != null) {
      throw StatementErrors.unsupported(
          clause, "a table of a query or with ON COMMIT DROP cannot have partitions", null);
    }
    draft.partitioning = PartitionKeys.plan(clause, draft.definition(), scope);
  }

  private void addTiering(TableDraft draft, CreateTable statement) {
    TieringClause tiering = statement.tiering();
    if (tiering != null) {
      draft.tiering = TieringPlanner.plan(draft, tiering, scope);
    }
  }

  private Command fromQuery(CreateTable statement, QualifiedName name, SqlNode query) {
    // The query runs when the new table exists, which may hide a relation of the same name.
    boolean hides =
        scope
                .context()
                .find(List.of(name.name()), each -> SchemaMember.relation(scope.catalog(), each))
            != null;
    SqlNode rows = hides ? scope.definitions().qualified(query) : CopyingShuttle.copy(query);
    List<ResultColumn> results = scope.queries().tableColumns(query);
    List<SqlIdentifier> names = statement.queryColumns();
    if (names.size() > results.size()) {
      throw StatementErrors.at(
          statement,
          SqlState.SYNTAX_ERROR,
          "the query has " + results.size() + " columns and the list names " + names.size());
    }
    TableDraft draft = new TableDraft(scope.newId(), name);
    for (int i = 0; i < results.size(); i++) {
      SqlNode place = i >= names.size() ? statement : names.get(i);
      String column = i >= names.size() ? results.get(i).label() : CatalogNames.last(names.get(i));
      ColumnPlanner.requireNewName(draft, place, column);
      draft.addColumns(List.of(column), List.of(results.get(i)), scope.catalog());
    }
    addPartitioning(draft, statement);
    addTiering(draft, statement);
    new VersioningPlanner(scope).add(draft, statement);
    addOptions(draft, statement);
    List<CatalogChange> changes = schema(statement);
    changes.add(new CatalogChange.CreateTable(draft.definition()));
    changes.addAll(DistributionPlanner.ofNew(draft.definition(), statement.clauses.distribution()));
    if (!statement.clauses.withData()) {
      return DdlScope.changed(statement.title(), changes);
    }
    Substatement insert =
        new StatementTree(
            _ -> Trees.insert(name, List.of(), rows), scope.context().resolution().variables());
    return new Command.CreateTableAs(changes, insert, scope.queries().parameters());
  }
}
