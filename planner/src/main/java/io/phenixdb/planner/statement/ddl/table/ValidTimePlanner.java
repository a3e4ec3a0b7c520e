package io.phenixdb.planner.statement.ddl.table;

import io.phenixdb.parser.ddl.CreateTable;
import io.phenixdb.parser.ddl.TableConstraint;
import io.phenixdb.parser.time.PeriodDefinition;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.Periods;
import io.phenixdb.planner.statement.ddl.scope.Naming;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.KeyDefinition;
import io.phenixdb.storage.catalog.ValidTime;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;

/** Plans PERIOD FOR name (start, end) and the keys WITHOUT OVERLAPS in it. Stateless. */
public final class ValidTimePlanner {
  private ValidTimePlanner() {}

  /** Gives a new table, whose columns are complete, its period. */
  static void addPeriod(TableDraft draft, CreateTable statement) {
    for (PeriodDefinition period : statement.periods()) {
      if (!period.isSystemTime()) {
        add(draft, period);
      }
    }
  }

  /** Gives a table its period: both ends are there, and the first comes before the second. */
  public static void add(TableDraft draft, PeriodDefinition period) {
    if (period.isSystemTime()) {
      throw StatementErrors.unsupported(
          period,
          "PERIOD FOR SYSTEM_TIME is declared by CREATE TABLE alone",
          "write ADD SYSTEM VERSIONING");
    }
    if (draft.validTime != null) {
      throw StatementErrors.at(
          period, SqlState.INVALID_OBJECT_DEFINITION, "a table has one period besides SYSTEM_TIME");
    }
    int start = CatalogNames.column(draft.definition(), period.start);
    int end = CatalogNames.column(draft.definition(), period.end);
    DataType type = draft.columns.get(start).type();
    switch (type.kind()) {
      case DATE, TIMESTAMP, TIMESTAMP_TZ -> {}
      default ->
          throw StatementErrors.at(
              period.start,
              SqlState.DATATYPE_MISMATCH,
              "a period is made of DATE or TIMESTAMP columns; \"%s\" is %s"
                  .formatted(draft.columns.get(start).name(), type));
    }
    if (start == end || !type.equals(draft.columns.get(end).type())) {
      throw StatementErrors.at(
          period.end,
          SqlState.DATATYPE_MISMATCH,
          "the start and the end of a period are two columns of one type");
    }
    draft.requireValues(List.of(start, end));
    ColumnDefinition from = draft.columns.get(start);
    ColumnDefinition to = draft.columns.get(end);
    String name = CatalogNames.last(period.name);
    String ordered = orderedSql(from, to);
    // A dump has the check already.
    if (draft.checks.stream().noneMatch(check -> check.sql().equals(ordered))) {
      draft.checks.add(
          new CheckDefinition(
              Naming.free(draft.name.name() + "_" + name + "_check", draft::isConstraint),
              ordered));
    }
    draft.validTime = new ValidTime(name, from.id(), to.id(), List.of());
  }

  /**
   * The columns of a key, and the start of its period behind them: rows that do not overlap begin
   * at different times.
   */
  static List<Integer> withStart(
      TableDraft draft, TableConstraint constraint, List<Integer> columns) {
    SqlIdentifier period = constraint.period;
    if (period == null) {
      return columns;
    }
    ValidTime time = Periods.find(period, draft.name.name(), draft.validTime);
    List<Integer> all = new ArrayList<>(columns);
    all.add(draft.definition().ordinalOf(time.startColumnId()));
    return all;
  }

  /** Notes that rows with a key, which {@link #withStart} is over, do not overlap. */
  static void forbidOverlaps(TableDraft draft, TableConstraint constraint, KeyDefinition key) {
    ValidTime time = draft.validTime;
    if (constraint.period == null || time == null) {
      return;
    }
    List<Integer> ids =
        key.columns().subList(0, key.columns().size() - 1).stream()
            .map(ordinal -> draft.columns.get(ordinal).id())
            .toList();
    List<ValidTime.Key> keys = new ArrayList<>(time.keys());
    keys.add(new ValidTime.Key(key.name(), ids));
    draft.validTime = time.withKeys(keys);
  }

  /** Forgets a key that is dropped. */
  public static void drop(TableDraft draft, String key) {
    if (draft.validTime != null) {
      draft.validTime =
          draft.validTime.withKeys(
              draft.validTime.keys().stream().filter(each -> !each.name().equals(key)).toList());
    }
  }

  /** Gives a key another name. */
  public static void rename(TableDraft draft, String old, String name) {
    if (draft.validTime != null) {
      draft.validTime =
          draft.validTime.withKeys(
              draft.validTime.keys().stream()
                  .map(key ->
                      key.name().equals(old) ? new ValidTime.Key(name, key.columnIds()) : key)
                  .toList());
    }
  }

  /** Refuses what an action would do to a column that the period or one of its keys needs. */
  public static void requireFree(TableDraft draft, SqlNode place, ColumnDefinition column) {
    if (draft.validTime != null && draft.validTime.needs(column)) {
      throw StatementErrors.at(
          place,
          SqlState.DEPENDENT_OBJECTS_STILL_EXIST,
          "column \"" + column.name() + "\" is needed by period " + draft.validTime.name());
    }
  }

  private static String orderedSql(ColumnDefinition start, ColumnDefinition end) {
    return Identifiers.text(start.name()) + " < " + Identifiers.text(end.name());
  }
}
