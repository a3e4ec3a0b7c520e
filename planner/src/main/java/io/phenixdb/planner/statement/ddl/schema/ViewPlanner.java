package io.phenixdb.planner.statement.ddl.schema;

import io.phenixdb.parser.ddl.CreateView;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.alter.ViewOptions;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.StoredQuery;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SchemaMember;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.jspecify.annotations.Nullable;

/** Plans CREATE VIEW. */
public record ViewPlanner(DdlScope scope) {

  /** Plans CREATE VIEW. */
  public Command plan(CreateView statement) {
    CreateView.Clauses clauses = statement.clauses;
    if (clauses.ifNotExists()
        && !clauses.temporary()
        && scope.isRelation(scope.names().created(clauses.name()))) {
      return skipped(statement, scope.names().created(clauses.name()));
    }
    StoredQuery query = StoredQuery.of(clauses.query(), scope);
    // A view cannot outlive what it reads.
    boolean temporary = clauses.temporary() || query.usesSchema(scope.context().temporarySchema());
    QualifiedName name =
        temporary
            ? scope.names().createdTemporary(clauses.name())
            : scope.names().created(clauses.name());
    boolean replaces = clauses.orReplace() && scope.catalog().view(name) != null;
    if (clauses.ifNotExists() && scope.isRelation(name)) {
      return skipped(statement, name);
    }
    if (!replaces) {
      scope.requireFree(clauses.name(), name);
    }

    if (replaces) {
      Partitions.refuseAsView(clauses.name(), scope);
      requireNoCycle(clauses.name(), name, query.objects());
    }
    ViewDefinition view =
        ViewOptions.set(
            new ViewDefinition(
                scope.newId(),
                name,
                query.sql(),
                query.names(clauses.columns(), clauses.query()),
                false,
                check(clauses),
                false),
            clauses.options(),
            clauses.name());
    if (replaces) {
      requireColumnsOf(Objects.requireNonNull(scope.catalog().view(name)), view, clauses.name());
    }
    List<CatalogChange> changes = new ArrayList<>();
    if (temporary && !scope.names().hasTemporarySchema()) {
      changes.add(new CatalogChange.CreateSchema(scope.context().temporarySchema()));
    }
    changes.add(new CatalogChange.CreateView(view, replaces));
    return DdlScope.changed(statement.title(), changes);
  }

  /** Refuses a new query that drops, moves or renames a column (42P16). */
  private static void requireColumnsOf(
      ViewDefinition old, ViewDefinition view, SqlIdentifier place) {
    if (Collections.indexOfSubList(view.columnNames(), old.columnNames()) != 0) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_TABLE_DEFINITION,
          "view \"%s\" must keep its columns %s".formatted(old.name().name(), old.columnNames()),
          "add columns at the end, or drop the view and create it again");
    }
  }

  private static ViewDefinition.@Nullable CheckOption check(CreateView.Clauses clauses) {
    return clauses.check() == CreateView.CheckOption.NONE
        ? null
        : ViewDefinition.CheckOption.valueOf(clauses.check().name());
  }

  /** Refuses a view that would read itself, directly or not (42P17). */
  void requireNoCycle(SqlIdentifier place, QualifiedName name, List<SchemaMember> read) {
    Set<Long> needing =
        scope
            .definitions()
            .withViews(Objects.requireNonNull(SchemaMember.relation(scope.catalog(), name)).id());
    if (read.stream().map(SchemaMember::id).anyMatch(needing::contains)) {
      throw StatementErrors.at(
          place,
          SqlState.INVALID_OBJECT_DEFINITION,
          "view \"" + name.name() + "\" would read itself");
    }
  }

  private static Command skipped(CreateView statement, QualifiedName name) {
    return DdlScope.skipped(statement.title(), "relation \"" + name.name() + "\" already exists");
  }
}
