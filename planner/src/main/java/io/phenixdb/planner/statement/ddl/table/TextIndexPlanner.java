package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateIndex;
import io.phenixdb.parser.ddl.CreateTextIndex;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.TextLanguage;
import java.util.List;
import org.apache.calcite.sql.SqlNodeList;

/** Plans CREATE FULLTEXT INDEX. */
public record TextIndexPlanner(DdlScope scope) {

  /** Plans CREATE INDEX ... USING gin over a column or an expression with lists of words. */
  Command plan(CreateIndex statement) {
    CreateIndex.Clauses clauses = statement.clauses;
    IndexTarget rows = IndexTarget.of(scope, clauses.table(), clauses.where());
    TableDraft draft = new TableDraft(rows.table());
    IndexedColumns columns = new IndexedColumns(scope, draft);
    columns.add(statement.columns().getFirst());
    QualifiedName name = rows.name(clauses.name(), columns.words());
    if (rows.ifExists(statement, name, clauses.ifNotExists()) instanceof Command skipped) {
      return skipped;
    }
    TextIndexDefinition index =
        new TextIndexDefinition(
            scope.newId(),
            name,
            rows.table().id(),
            columns.ordinals(),
            TextLanguage.TSVECTOR.title(),
            null,
            rows.predicate(draft));
    return rows.command(statement, draft, new CatalogChange.CreateTextIndex(index));
  }

  /** Plans CREATE FULLTEXT INDEX. */
  public Command plan(CreateTextIndex statement) {
    TextIndexOptions options = TextIndexOptions.of(statement.options);
    IndexTarget rows = IndexTarget.of(scope, statement.table, statement.where);
    TableDefinition table = rows.table();
    List<Integer> columns = columns(table, statement.columns);
    List<String> names =
        columns.stream().map(column -> table.columns().get(column).name()).toList();
    QualifiedName name = rows.name(statement.name, names);
    if (rows.ifExists(statement, name, statement.ifNotExists) instanceof Command skipped) {
      return skipped;
    }
    TableDraft draft = new TableDraft(table);
    TextIndexDefinition index =
        new TextIndexDefinition(
            scope.newId(),
            name,
            table.id(),
            columns,
            options.language().title(),
            options.analysis(),
            rows.predicate(draft));
    return rows.command(statement, draft, new CatalogChange.CreateTextIndex(index));
  }

  private static List<Integer> columns(TableDefinition table, SqlNodeList names) {
    List<Integer> columns = CatalogNames.columns(table, names);
    for (int i = 0; i < columns.size(); i++) {
      ColumnDefinition column = table.columns().get(columns.get(i));
      if (!column.type().isCharacter() && !column.type().is(ExtendedKind.TSVECTOR)) {
        throw StatementErrors.at(
            names.get(i),
            SqlState.DATATYPE_MISMATCH,
            "a full-text index needs columns of text; \"%s\" is %s"
                .formatted(column.name(), column.type()));
      }
    }
    return columns;
  }
}
