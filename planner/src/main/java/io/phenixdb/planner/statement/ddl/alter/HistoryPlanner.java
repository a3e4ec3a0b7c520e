package io.phenixdb.planner.statement.ddl.alter;

import io.phenixdb.parser.ddl.alter.AlterVersioning;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.statement.ddl.table.ColumnPlanner;
import io.phenixdb.planner.statement.ddl.table.IndexedColumns;
import io.phenixdb.planner.statement.ddl.table.TableDraft;
import io.phenixdb.planner.statement.ddl.table.TieringPlanner;
import io.phenixdb.planner.statement.ddl.table.VersioningPlanner;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlNode;

/** Plans ADD, SET and DROP SYSTEM VERSIONING. */
record HistoryPlanner(DdlScope scope) {

  void alter(Alteration alteration, AlterVersioning alter) {
    TableDraft draft = alteration.draft;
    SystemVersioning versioning = draft.versioning;
    boolean exists = versioning != null;
    if (exists == (alter.action == AlterVersioning.Action.ADD)) {
      throw StatementErrors.at(
          alter,
          SqlState.WRONG_OBJECT_TYPE,
          "table " + draft.name + (exists ? " keeps its history already" : " keeps no history"));
    }
    if (versioning == null) {
      add(alteration, alter);
    } else if (alter.action == AlterVersioning.Action.DROP) {
      drop(draft, versioning);
    } else {
      draft.versioning =
          new SystemVersioning(
              versioning.historyTableId(),
              versioning.startColumnId(),
              versioning.endColumnId(),
              TieringPlanner.steps(alter.clause.ages()),
              versioning.unrecordedRetention() == null
                  ? versioning.recordedStart()
                  : versioning.completeSince());
    }
  }

  /** Rows that exist count from now on. */
  private void add(Alteration alteration, AlterVersioning alter) {
    TableDraft draft = alteration.draft;
    if (draft.name.schema().startsWith(Catalog.TEMPORARY_SCHEMA_PREFIX)) {
      throw StatementErrors.unsupported(alter, "a temporary table keeps no history", null);
    }
    int start =
        append(
            alteration,
            alter,
            SystemVersioning.START,
            Trees.call(Trees.name("pg_catalog", "clock_timestamp"), List.of()));
    int end =
        append(
            alteration,
            alter,
            SystemVersioning.END,
            StoredExpression.of(draft.id, SystemVersioning.initialSql(DataType.TIMESTAMP_TZ)));
    new VersioningPlanner(scope).enable(draft, alter.clause, start, end);
  }

  private int append(Alteration alteration, SqlNode place, String name, SqlNode value) {
    int columnId = ColumnPlanner.newId(scope);
    VersioningPlanner.append(alteration.draft, name, columnId);
    alteration.fillAll(place, alteration.draft.columns.getLast(), value);
    return columnId;
  }

  /** Columns that the table has declared stay, with the times that they hold. */
  private void drop(TableDraft draft, SystemVersioning versioning) {
    for (int i = 0; i < draft.columns.size(); i++) {
      ColumnDefinition column = draft.columns.get(i);
      if (versioning.isOf(column)) {
        if (column.isHidden()) {
          IndexedColumns.free(scope, draft, i);
        } else {
          draft.columns.set(i, column.generatedAs(null));
        }
      }
    }
    draft.versioning = null;
  }

  /** Refuses what an action would do to a column that the history needs. */
  static void requireFree(TableDraft draft, SqlNode place, ColumnDefinition column) {
    if (draft.versioning != null && draft.versioning.isOf(column)) {
      throw StatementErrors.at(
          place,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "column " + column.name() + " belongs to the history of the table",
          "ALTER TABLE ... DROP SYSTEM VERSIONING first");
    }
  }
}
