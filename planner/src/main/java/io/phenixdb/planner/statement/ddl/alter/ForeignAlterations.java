package io.phenixdb.planner.statement.ddl.alter;

import static java.util.Objects.requireNonNull;

import io.phenixdb.parser.ddl.alter.SetColumnType;
import io.phenixdb.parser.foreign.SetForeignOptions;
import io.phenixdb.planner.catalog.foreign.ForeignOption;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.scope.ForeignOptions;
import io.phenixdb.planner.statement.ddl.table.ColumnChanges;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.ForeignTable;
import org.apache.calcite.sql.SqlIdentifier;

/** The actions of ALTER FOREIGN TABLE that change only what is declared about the source. */
final class ForeignAlterations {
  private ForeignAlterations() {}

  /** Changes the options of the table or of a column. */
  static void setOptions(Alteration alteration, SetForeignOptions action) {
    TableDraft draft = alteration.draft;
    ForeignTable foreign = requireNonNull(draft.foreign);
    if (action.column instanceof SqlIdentifier name) {
      ColumnDefinition column = draft.columns.get(CatalogNames.column(draft.definition(), name));
      draft.foreign =
          foreign.withOptions(
              column,
              ForeignOptions.changed(
                  foreign.optionsOf(column), action.options, ForeignOption.Owner.COLUMN, action));
    } else {
      draft.foreign =
          foreign.withOptions(
              ForeignOptions.changed(
                  foreign.options(), action.options, ForeignOption.Owner.TABLE, action));
    }
  }

  /**
   * Gives a column another type. It gets a new id, because a stored column cannot change its
   * layout.
   */
  static void setType(DdlScope scope, Alteration alteration, SetColumnType action) {
    if (action.using != null || action.collation != null) {
      throw StatementErrors.unsupported(
          action, "USING and COLLATE are not supported for a foreign table", null);
    }
    TableDraft draft = alteration.draft;
    int ordinal = CatalogNames.column(draft.definition(), action.column);
    ColumnDefinition old = draft.columns.get(ordinal);
    int id = 1 + draft.columns.stream().mapToInt(ColumnDefinition::id).max().orElseThrow();
    ColumnDefinition column =
        new ColumnPlanner(scope)
            .spelled(
                ColumnChanges.typed(old, scope.storedType(action.type))
                    .withId(id)
                    .withDomain(scope.domainId(action.type)),
                action.type);
    draft.columns.set(ordinal, column);
    ForeignTable foreign = requireNonNull(draft.foreign);
    draft.foreign = foreign.withOptions(column, foreign.optionsOf(old));
  }
}
