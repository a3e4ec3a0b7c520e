package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateIndex;
import io.phenixdb.parser.ddl.CreateTextIndex;
import io.phenixdb.parser.tree.OptionEntry;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.Options;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CatalogChange;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TextIndexDefinition;
import io.phenixdb.storage.column.type.ExtendedKind;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.index.text.TextLanguage;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Plans CREATE FULLTEXT INDEX. */
public record TextIndexPlanner(DdlScope scope) {

  /** Plans CREATE INDEX ... USING gin over a column with the words of texts. */
  Command plan(CreateIndex statement, SqlIdentifier column) {
    CreateIndex.Clauses clauses = statement.clauses();
    SqlParserPos position = statement.getParserPosition();
    SqlNodeList columns = SqlNodeList.of(column);
    return plan(
        new CreateTextIndex(
            position,
            clauses.name(),
            clauses.table(),
            clauses.ifNotExists(),
            columns,
            null,
            clauses.where()),
        TextLanguage.TSVECTOR);
  }

  /** Plans CREATE FULLTEXT INDEX. */
  public Command plan(CreateTextIndex statement) {
    return plan(statement, language(statement.options()));
  }

  private Command plan(CreateTextIndex statement, TextLanguage language) {
    IndexedRows rows = IndexedRows.of(scope, statement.table(), statement.where());
    TableDefinition table = rows.table();
    List<Integer> columns = columns(table, statement.columns());
    List<String> names =
        columns.stream().map(column -> table.columns().get(column).name()).toList();
    QualifiedName name = rows.name(statement.name(), names);
    if (scope.isIndex(name)) {
      if (statement.ifNotExists()) {
        return DdlScope.skipped(statement.title(), "index \"" + name.name() + "\" already exists");
      }
      throw StatementErrors.at(
          statement, SqlState.DUPLICATE_TABLE, "index \"" + name.name() + "\" already exists");
    }
    TableDraft draft = new TableDraft(table);
    TextIndexDefinition index =
        new TextIndexDefinition(
            scope.newId(), name, table.id(), columns, language.title(), rows.predicate(draft));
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

  private static TextLanguage language(@Nullable SqlNodeList options) {
    TextLanguage language = null;
    for (SqlNode node : options == null ? SqlNodeList.EMPTY : options) {
      OptionEntry option = (OptionEntry) node;
      if (!Options.name(option).equals("language") || language != null) {
        throw StatementErrors.at(
            option,
            SqlState.INVALID_ARGUMENT,
            "a full-text index has the option language, once, not " + option.name());
      }
      try {
        language = TextLanguage.of(Options.text(option));
      } catch (DatabaseException e) {
        throw StatementErrors.at(option, e.state(), Objects.toString(e.getMessage()));
      }
    }
    return language == null ? TextLanguage.ENGLISH : language;
  }
}
