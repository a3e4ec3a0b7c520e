package io.phenixdb.planner.statement.dml;

import static io.phenixdb.planner.syntax.Trees.as;

import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.OnlyPartitioned;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Resolves an updatable view to its base table. The user needs the privilege on the view, and each
 * view's owner needs it on the relation below. Used for one statement.
 */
final class ViewReader {
  private static final SqlParserPos ZERO = SqlParserPos.ZERO;
  private static final String CHECK = "$check";

  private final StatementScope scope;
  private final Privilege privilege;
  private final SqlNode place;
  private final @Nullable TableDefinition heir;
  private int conditions;
  private @Nullable ViewDefinition partition;
  private List<TableDefinition> heirs = List.of();

  /**
   * A reader.
   *
   * @param privilege that the change needs
   * @param place of the view's name in the statement
   * @param heir one of the {@link #heirs} to take the place of the base table, or null
   */
  ViewReader(
      StatementScope scope, Privilege privilege, SqlNode place, @Nullable TableDefinition heir) {
    this.heir = heir;
    this.scope = scope;
    this.privilege = privilege;
    this.place = place;
  }

  /**
   * What a view shows.
   *
   * @param user in whose name it is changed
   * @param checked whether a view above it demands that new rows are seen through this one
   * @throws io.phenixdb.storage.error.DatabaseException 55000 for a view that is not simple, 42501
   */
  ViewRows view(ViewDefinition view, PlanningContext user, boolean checked) {
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.VIEW, view.id());
    new AccessCheck(user).require(privilege, view);
    if (TriggeredViews.isTriggered(view, privilege, user.catalog())) {
      return TriggeredViews.rows(view, user, scope);
    }
    SqlNode query = StoredSql.query(PartitionConditions.queryOf(view, user.catalog()));
    String obstacle = ChangeableQueries.obstacle(query, scope.functions());
    if (obstacle != null) {
      throw StatementErrors.at(
          place,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the view " + view.name().name() + " cannot be changed: " + obstacle,
          "change the tables that it reads");
    }
    PlanningContext owner =
        view.invoker()
            ? user
            : user.withUser(user.catalog().access().owner(object)).withToken(null);
    boolean own = checked || view.check() != null;
    boolean below = checked || view.check() == ViewDefinition.CheckOption.CASCADED;
    ViewRows rows =
        select(query, view.columnNames(), owner.bound(view.id(), view.sql()), own, below);
    rows.checks().replaceAll((_, name) -> name.isEmpty() ? view.name().name() : name);
    return new ViewRows(
        rows.table(),
        rows.columns(),
        scope.readingAs(view, rows.rows(), true, view.barrier()),
        scope.readingAs(view, rows.shown(), true, false),
        scope.readingAs(view, rows.checked(), false, false),
        rows.checks(),
        rows.user());
  }

  /** A table or view that a view reads. */
  private ViewRows relation(SqlIdentifier name, PlanningContext user, boolean checked) {
    ViewDefinition view = user.find(name.names, user.catalog()::view);
    TableDefinition whole = view == null ? null : user.catalog().partitioned(view.id());
    if (whole != null) {
      requireNoPolicies(whole, user);
      partition = partition == null ? view : partition;
    }
    if (view != null) {
      return view(view, user, checked);
    }
    TableDefinition table = user.find(name.names, user.catalog()::table);
    if (table == null || table.query() != null) {
      throw StatementErrors.at(
          place,
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "the view cannot be changed: " + name + " is no table that can be");
    }
    new AccessCheck(user).require(privilege, table);
    requireNoPolicies(table, user);
    if (!(name instanceof OnlyName)) {
      heirs = new Inheritance(user.catalog()).family(table).stream().skip(1).toList();
    }
    TableDefinition changed = heir == null ? table : heir;
    Map<String, Integer> columns = new LinkedHashMap<>();
    table
        .visibleColumns()
        .forEach(column -> columns.put(column.name(), changed.columnOrdinal(column.name())));
    SqlNode rows = heir == null ? OnlyName.withPartitions(name) : scope.asParent(heir, table);
    return new ViewRows(changed, columns, rows, rows, rows, Map.of(), user.user());
  }

  /** The tables that inherit the base table of the view that was read, and whose rows it shows. */
  List<TableDefinition> heirs() {
    return heirs;
  }

  /** The partition that the view reads, if it reads one. */
  @Nullable ViewDefinition partition() {
    return partition;
  }

  private void requireNoPolicies(TableDefinition table, PlanningContext user) {
    if (RowConditions.of(user, table) != null) {
      throw StatementErrors.unsupported(
          place,
          "the view cannot be changed: row policies of "
              + table.name().name()
              + " bind the view's owner",
          "change the table itself");
    }
  }

  /**
   * A query over one table or view.
   *
   * @param names of its columns, or none for its own
   * @param own whether new rows must satisfy its condition
   * @param below whether they must satisfy those of the views that it reads
   */
  private ViewRows select(
      SqlNode query, List<String> names, PlanningContext user, boolean own, boolean below) {
    if (query instanceof SqlOrderBy ordered) {
      return select(ordered.query, names, user, own, below);
    }
    SqlSelect select = (SqlSelect) query;
    SqlNode from = Objects.requireNonNull(select.getFrom());
    boolean named = from.getKind() == SqlKind.AS;
    SqlNode read = named ? ((SqlCall) from).operand(0) : from;
    SqlIdentifier alias =
        named ? ((SqlCall) from).operand(1) : Trees.name(((SqlIdentifier) read).names.getLast());
    ViewRows lower =
        read instanceof SqlIdentifier name
            ? relation(name, user, below)
            : select(read, List.of(), user, own, below);
    Map<String, Integer> columns = new LinkedHashMap<>();
    List<SqlNode> items = items(select, names, lower, alias, columns);
    List<SqlNode> rows = new ArrayList<>(items);
    boolean base = lower.rows() instanceof SqlIdentifier && lower.shown() == lower.rows();
    rows.add(as(of(alias, base ? HiddenColumns.ROW_ID : ViewRows.ROW_ID), ViewRows.ROW_ID));
    for (int i = 0; i < lower.table().columns().size(); i++) {
      String column = ViewRows.column(i);
      String stored =
          heir == null ? lower.table().columns().get(i).name() : HiddenColumns.OF_HEIR + i;
      rows.add(as(of(alias, base ? stored : column), column));
    }
    List<SqlNode> tests = new ArrayList<>(items);
    Map<String, String> checks = new LinkedHashMap<>(lower.checks());
    checks.keySet().forEach(check -> tests.add(of(alias, check)));
    SqlNode condition = select.getWhere();
    if (own && condition != null) {
      String check = CHECK + conditions++;
      checks.put(check, "");
      tests.add(as(condition, check));
    }
    return new ViewRows(
        lower.table(),
        columns,
        query(
            rows,
            lower.rows(),
            alias,
            OnlyPartitioned.isEmpty(read, user) ? Trees.truth(false) : condition),
        query(items, lower.shown(), alias, null),
        query(tests, lower.checked(), alias, null),
        checks,
        lower.user());
  }

  /** The select list without stars; notes what each column is. */
  private static List<SqlNode> items(
      SqlSelect select,
      List<String> names,
      ViewRows lower,
      SqlIdentifier alias,
      Map<String, Integer> columns) {
    List<SqlNode> all = new ArrayList<>();
    for (SqlNode item : select.getSelectList()) {
      if (item instanceof SqlIdentifier star && star.isStar()) {
        lower.columns().keySet().forEach(column -> all.add(of(alias, column)));
      } else {
        all.add(item);
      }
    }
    for (int i = 0; i < all.size(); i++) {
      SqlNode item = all.get(i);
      boolean named = item.getKind() == SqlKind.AS;
      SqlNode value = named ? ((SqlCall) item).operand(0) : item;
      String own = name(named ? ((SqlCall) item).operand(1) : value);
      String name = i < names.size() ? names.get(i) : own;
      Integer ordinal =
          value instanceof SqlIdentifier column ? lower.columns().get(name(column)) : null;
      columns.put(
          name == null ? "?column?" : name, ordinal == null ? ViewRows.EXPRESSION : ordinal);
      if (name != null) {
        all.set(i, as(value, name));
      }
    }
    return all;
  }

  private static @Nullable String name(SqlNode node) {
    return node instanceof SqlIdentifier name ? name.names.getLast() : null;
  }

  private static SqlNode query(
      List<SqlNode> items, SqlNode from, SqlIdentifier alias, @Nullable SqlNode condition) {
    SqlNode source = SqlStdOperatorTable.AS.createCall(ZERO, from, alias);
    return Selects.of(items, source, condition);
  }

  private static SqlNode of(SqlIdentifier alias, String column) {
    return Trees.name(alias.getSimple(), column);
  }
}
