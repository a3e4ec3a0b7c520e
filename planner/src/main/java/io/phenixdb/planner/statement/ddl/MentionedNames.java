package io.phenixdb.planner.statement.ddl;

import io.phenixdb.parser.statement.AnalyzeTable;
import io.phenixdb.parser.statement.NoEffect;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IndexDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlIdentifier;

/** Plans the statements that name parts of objects without using them. These must exist. */
record MentionedNames(DdlScope scope) {
  Command plan(AnalyzeTable statement) {
    List<TableDefinition> tables = scope.names().wholeTables(statement.tables);
    for (int i = 0; i < tables.size(); i++) {
      TableDefinition table = tables.get(i);
      for (String column : statement.columns.get(i)) {
        requireColumn(table, column);
      }
    }
    return statement.full ? new Command.Erase(tables) : new Command.Analyze(tables);
  }

  Command plan(NoEffect statement) {
    statement.mentions.forEach(this::require);
    return DdlScope.ignored(statement.title(), statement.reason);
  }

  private void require(NoEffect.Mention mention) {
    SqlIdentifier owner = Trees.name(mention.owner());
    switch (mention.kind()) {
      case COLUMN -> {
        if (scope.names().findTable(owner) instanceof TableDefinition table) {
          requireColumn(table, mention.name());
        }
      }
      case INDEX_EXPRESSION -> {
        if (scope.names().find(owner, scope.catalog()::index) instanceof IndexDefinition index) {
          requireExpression(index, Long.parseLong(mention.name()));
        }
      }
      case DOMAIN_CONSTRAINT -> {
        // The name of a NOT NULL constraint is not kept.
        if (!(scope.names().findType(owner) instanceof TypeDefinition domain)
            || (domain.nullable()
                && domain.checks().stream()
                    .noneMatch(check -> check.name().equals(mention.name())))) {
          throw StatementErrors.at(
              null,
              SqlState.UNDEFINED_OBJECT,
              "constraint \"%s\" of domain %s does not exist"
                  .formatted(mention.name(), CatalogNames.text(owner)));
        }
      }
    }
  }

  private static void requireColumn(TableDefinition table, String name) {
    var _ = CatalogNames.column(table, Trees.name(name));
  }

  private void requireExpression(IndexDefinition index, long number) {
    List<ColumnDefinition> keys =
        index.keyColumns(Objects.requireNonNull(scope.catalog().table(index.tableId())));
    if (number < 1 || number > keys.size() || !keys.get((int) number - 1).isHidden()) {
      throw StatementErrors.at(
          null,
          SqlState.UNDEFINED_COLUMN,
          "index %s has no expression at position %s".formatted(index.name(), number));
    }
  }
}
