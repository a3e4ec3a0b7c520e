package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.VersioningClause;
import io.phenixdb.parser.time.PeriodDefinition;
import io.phenixdb.parser.time.RowTime;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/** Plans WITH SYSTEM VERSIONING: where a table keeps its history, and the columns that it needs. */
public record VersioningPlanner(DdlScope scope) {

  /** Gives a new table, whose columns are complete, what its statement says of history. */
  void add(TableDraft draft, CreateTable statement) {
    PeriodDefinition period = null;
    for (PeriodDefinition each : statement.periods()) {
      period = each.isSystemTime() ? each : period;
    }
    VersioningClause clause = statement.versioning();
    List<io.phenixdb.parser.ddl.ColumnDefinition> times =
        statement.columns().stream().filter(column -> column.rowTime() != null).toList();
    if (clause == null) {
      if (period != null || !times.isEmpty()) {
        throw invalid(
            period == null ? times.getFirst() : period,
            "the table keeps no history",
            "write WITH SYSTEM VERSIONING after the columns");
      }
      return;
    }
    if (statement.temporary()) {
      throw StatementErrors.unsupported(clause, "a temporary table keeps no history", null);
    }
    if (period == null && times.isEmpty()) {
      int start = draft.columns.size();
      append(draft, SystemVersioning.START, start);
      append(draft, SystemVersioning.END, start + 1);
      enable(draft, clause, start, start + 1);
      return;
    }
    if (period == null || times.size() != 2) {
      throw invalid(
          period == null ? times.getFirst() : period,
          "PERIOD FOR SYSTEM_TIME and two columns, AS ROW START and AS ROW END, belong together",
          "write all three, or none: then the columns are hidden");
    }
    enable(
        draft,
        clause,
        column(draft, times, period.start, RowTime.START),
        column(draft, times, period.end, RowTime.END));
  }

  private static int column(
      TableDraft draft,
      List<io.phenixdb.parser.ddl.ColumnDefinition> times,
      SqlIdentifier name,
      RowTime wanted) {
    int ordinal = CatalogNames.column(draft.definition(), name);
    ColumnDefinition column = draft.columns.get(ordinal);
    boolean fits =
        times.stream()
            .anyMatch(time ->
                time.rowTime() == wanted && CatalogNames.last(time.name).equals(column.name()));
    if (!fits) {
      throw invalid(
          name,
          "column \"" + column.name() + "\" is not GENERATED ALWAYS AS " + wanted,
          "write PERIOD FOR SYSTEM_TIME (start, end)");
    }
    return column.id();
  }

  /** Appends a hidden column for one of the two times. */
  public static void append(TableDraft draft, String name, int columnId) {
    draft.columns.add(
        new ColumnDefinition(columnId, name, DataType.TIMESTAMP_TZ, false)
            .generatedAs(SystemVersioning.initialSql(DataType.TIMESTAMP_TZ)));
  }

  /** Lets a table keep its history. */
  public void enable(
      TableDraft draft, VersioningClause clause, int startColumnId, int endColumnId) {
    draft.versioning =
        new SystemVersioning(
            scope.newId(),
            startColumnId,
            endColumnId,
            TieringPlanner.steps(clause.ages()),
            SystemVersioning.ALWAYS);
  }

  /**
   * The type of a column that is AS ROW START or AS ROW END; 42804 for one that holds no moment.
   */
  static String generation(SqlNode place, DataType type) {
    if (!type.equals(DataType.TIMESTAMP) && !type.equals(DataType.TIMESTAMP_TZ)) {
      throw StatementErrors.at(
          place,
          SqlState.DATATYPE_MISMATCH,
          "the time of a row is a TIMESTAMP WITH TIME ZONE or a TIMESTAMP(6), which is in UTC then,"
              + " not "
              + type);
    }
    return SystemVersioning.initialSql(type);
  }

  private static RuntimeException invalid(SqlNode place, String what, @Nullable String hint) {
    return StatementErrors.at(place, SqlState.INVALID_OBJECT_DEFINITION, what, hint);
  }
}
