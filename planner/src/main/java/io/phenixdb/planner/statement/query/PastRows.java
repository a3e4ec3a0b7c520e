package io.phenixdb.planner.statement.query;

import static io.phenixdb.planner.syntax.Trees.and;
import static io.phenixdb.planner.syntax.Trees.greater;
import static io.phenixdb.planner.syntax.Trees.name;
import static io.phenixdb.planner.syntax.Trees.truth;

import io.phenixdb.parser.time.PastTable;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.OnlyPartitioned;
import io.phenixdb.planner.logical.lookup.TableNameShuttle;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;
import org.jspecify.annotations.Nullable;

/**
 * Puts a query for present and past versions in the place of each {@code t FOR SYSTEM_TIME ...}:
 *
 * <pre>{@code
 * t FOR SYSTEM_TIME AS OF x
 *
 * (SELECT ... FROM t WHERE row_start <= x
 *  UNION ALL
 *  SELECT ... FROM (the history of t) WHERE row_start <= x AND row_end > x) AS t
 * }</pre>
 *
 * <p>The rows that are current need no look at their end. Used for one query.
 */
final class PastRows extends SqlShuttle {
  private static final SqlParserPos ZERO = SqlParserPos.ZERO;
  private static final String ROWS = "v";

  private final CatalogRelations relations;
  private final PlanningContext context;
  private final CatalogNames names;
  private final Set<String> defined = new HashSet<>();

  PastRows(CatalogRelations relations) {
    this.relations = relations;
    this.context = relations.context();
    this.names = new CatalogNames(context);
  }

  @Override
  public @Nullable SqlNode visit(SqlCall call) {
    if (call instanceof SqlWithItem item) {
      defined.add(item.name.getSimple());
    }
    if (call instanceof PastTable past) {
      return SqlStdOperatorTable.AS.createCall(
          past.getParserPosition(),
          rows(past),
          new SqlIdentifier(past.table.names.getLast(), past.getParserPosition()));
    }
    if (call.getKind() == SqlKind.AS && call.operand(0) instanceof PastTable past) {
      List<SqlNode> operands = new ArrayList<>(call.getOperandList());
      operands.set(0, rows(past));
      return SqlStdOperatorTable.AS.createCall(call.getParserPosition(), operands);
    }
    return super.visit(call);
  }

  private SqlIdentifier rows(PastTable written) {
    PastTable past =
        namesVariable(written.first) || namesVariable(written.last)
            ? withOwnMoments(written)
            : written;
    SqlIdentifier name = past.table;
    if (name.isSimple() && defined.contains(name.getSimple())) {
      throw StatementErrors.unsupported(
          past,
          name.getSimple() + " is a query of WITH, which has no history",
          "write FOR SYSTEM_TIME after the tables in it");
    }
    return rows(past, false, context);
  }

  /**
   * The past of a table, partition or view.
   *
   * @param delegated whether a view above lends its owner's rights to a reader who lacks them
   * @param text the context of the statement or view that has the name
   */
  private SqlIdentifier rows(PastTable past, boolean delegated, PlanningContext text) {
    SqlIdentifier name = past.table;
    ViewDefinition view =
        names.findTable(name) == null ? names.find(name, context.catalog()::view) : null;
    TableDefinition whole = view == null ? null : context.catalog().partitioned(view.id());
    if (view != null && whole == null) {
      return rows(withOwnMoments(past), view, delegated);
    }
    TableDefinition table = whole == null ? names.table(name) : whole;
    SystemVersioning versioning = table.versioning();
    if (versioning == null) {
      throw StatementErrors.at(
          past,
          SqlState.WRONG_OBJECT_TYPE,
          "table " + table.name() + " keeps no history",
          "ALTER TABLE ... ADD SYSTEM VERSIONING lets it do so from now on");
    }
    SqlNode query = query(table, view, past);
    boolean empty = OnlyPartitioned.isEmpty(name, text);
    return relations.define(() -> {
      requireHistory(table, past);
      BoundQuery rows =
          CatalogRelations.from(
              table.name(), relations.typed(relations.bind(query).rel(), shown(table)));
      return empty ? relations.withoutRows(rows) : rows;
    });
  }

  /** Where possible the check also runs before the query, which may never read an old version. */
  private void requireHistory(TableDefinition table, PastTable past) {
    if (past.range != PastTable.Range.ALL
        && new PastMoments(past.first, past.last).checked(table) instanceof SqlNode check) {
      SqlNode query = Selects.of(List.of(CopyingShuttle.copy(check)), null, null);
      var _ = relations.computeOnce("history", relations.bind(query).rel());
    }
  }

  /** A moment is the reader's text, so its subqueries and functions get no rights from a view. */
  private PastTable withOwnMoments(PastTable past) {
    return new PastTable(
        past.getParserPosition(), past.table, past.range, own(past.first), own(past.last));
  }

  /** A variable in a moment must meet no column of the table. */
  private boolean namesVariable(@Nullable SqlNode moment) {
    return moment != null
        && Calls.names(moment).stream().anyMatch(name -> context.isVariable(name.names));
  }

  private @Nullable SqlNode own(@Nullable SqlNode moment) {
    if (moment == null
        || !(namesVariable(moment)
            || Calls.anyIn(
                moment, call -> call.isA(SqlKind.QUERY) || names.findFunction(call) != null))) {
      return moment;
    }
    SqlNode value = relations.defineAsNow(Selects.of(List.of(moment), null, null));
    return SqlStdOperatorTable.SCALAR_QUERY.createCall(ZERO, Selects.all(value));
  }

  /** A view over the past of its tables; those that keep no history are as they are now. */
  private SqlIdentifier rows(PastTable past, ViewDefinition view, boolean delegated) {
    boolean[] found = {false};
    SqlNode parsed = StoredSql.query(view.sql());
    SqlNode stored =
        context.catalog().binding(view.id(), view.sql()) == null
            ? relations.definitions(context.inside(view)).qualified(parsed)
            : parsed;
    ViewHistoryAccess access = new ViewHistoryAccess(view, stored, context, delegated);
    access.requireAllowed(past);
    SqlNode query =
        TableNameShuttle.redirected(
            stored,
            name -> {
              boolean keeps = keepsHistory(name);
              found[0] |= keeps;
              return keeps && !access.isReadAsOfNow(name)
                  ? rows(past.of(name), access.isDelegated(), context.inside(view))
                  : name;
            });
    if (!found[0]) {
      throw StatementErrors.at(
          past,
          SqlState.WRONG_OBJECT_TYPE,
          "no table of view " + view.name() + " keeps its history");
    }
    return relations.defineAs(view, query);
  }

  /**
   * Whether a name in a view's query is that of a table with history, or of a view that may read
   * one.
   */
  private boolean keepsHistory(SqlIdentifier name) {
    if (name.isSimple()) {
      return false; // a query of the view's own WITH
    }
    ViewDefinition view = names.find(name, context.catalog()::view);
    TableDefinition table =
        view == null ? names.findTable(name) : context.catalog().partitioned(view.id());
    return table == null ? view != null : table.versioning() != null;
  }

  /** The columns that users know, and the hidden times. */
  private static List<ColumnDefinition> shown(TableDefinition table) {
    SystemVersioning versioning = Objects.requireNonNull(table.versioning());
    return table.columns().stream()
        .filter(column -> !column.isHidden() || versioning.isOf(column))
        .toList();
  }

  private SqlNode query(TableDefinition table, @Nullable ViewDefinition partition, PastTable past) {
    SystemVersioning versioning = Objects.requireNonNull(table.versioning());
    ColumnDefinition start = table.columns().get(table.ordinalOf(versioning.startColumnId()));
    ColumnDefinition end = table.columns().get(table.ordinalOf(versioning.endColumnId()));
    PastMoments moments = new PastMoments(past.first, past.last);
    SqlNode present = truth(true);
    SqlNode old = present;
    if (past.range != PastTable.Range.ALL) {
      BinaryOperator<SqlNode> before =
          past.range == PastTable.Range.FROM_TO ? Trees::less : Trees::atMost;
      present = before.apply(name(ROWS, start.name()), moments.latest(start));
      if (past.last != null) {
        present = and(present, before.apply(moments.earliest(start), moments.latest(start)));
      }
      old =
          and(
              CopyingShuttle.copy(present),
              greater(name(ROWS, end.name()), moments.earliestKept(table, end)));
    }
    return SqlStdOperatorTable.UNION_ALL.createCall(
        past.getParserPosition(),
        select(
            table,
            StatementScope.source(partition == null ? table.name() : partition.name(), ROWS),
            present),
        select(table, relations.history(table, partition, ROWS), old));
  }

  private static SqlNode select(TableDefinition table, SqlNode from, SqlNode condition) {
    SqlNodeList items = new SqlNodeList(ZERO);
    List<ColumnDefinition> columns = shown(table);
    for (int i = 0; i < columns.size(); i++) {
      items.add(Trees.as(Trees.name(ROWS, columns.get(i).name()), "c" + i));
    }
    return Selects.of(items, from, condition);
  }
}
