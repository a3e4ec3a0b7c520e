package io.phenixdb.planner.statement.query;

import io.phenixdb.parser.time.PastTable;
import io.phenixdb.planner.catalog.builtin.CatalogFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.SessionFunction;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.RelationNames;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.error.SqlState;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@code view FOR SYSTEM_TIME} from restoring access that has ended.
 *
 * <p>A view often limits its rows by another table, such as a list of members. In that table's
 * history a former member is still listed. So when the reader depends on the rights of the view's
 * owner, tables in the subqueries of conditions are read as they are now, as in a row policy. Where
 * the view combines tables in another way, nothing tells which of them grants access. Its history
 * is then refused, except at one moment for a view that is the same for all readers.
 *
 * <p>A reader who may read all of the view's tables in full is not restricted. Used for one view.
 */
final class ViewHistoryAccess {
  private static final Set<String> SESSION_FUNCTIONS =
      ScalarFunction.all().stream()
          .filter(function ->
              function instanceof SessionFunction || function instanceof CatalogFunction)
          .flatMap(function -> function.declaration().names().stream())
          .map(name -> name.toUpperCase(Locale.ROOT))
          .collect(Collectors.toUnmodifiableSet());

  private final ViewDefinition view;
  private final SqlNode query;
  private final PlanningContext reader;
  private final boolean delegated;
  private final Set<SqlIdentifier> inConditions =
      Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * The access to one view.
   *
   * @param query the view's, with full names
   * @param delegated whether a view above this one lends its owner's rights to the reader
   */
  ViewHistoryAccess(ViewDefinition view, SqlNode query, PlanningContext reader, boolean delegated) {
    this.view = view;
    this.query = query;
    this.reader = reader;
    this.delegated =
        delegated
            || (!view.invoker() && !RelationNames.in(query).stream().allMatch(this::readsInFull));
    for (SqlCall call : Calls.in(query)) {
      if (call instanceof SqlSelect select) {
        addCondition(select.getWhere());
        addCondition(select.getHaving());
      } else if (call instanceof SqlJoin join) {
        addCondition(join.getCondition());
      }
    }
  }

  private void addCondition(@Nullable SqlNode condition) {
    if (condition != null) {
      inConditions.addAll(RelationNames.in(condition));
    }
  }

  /** Whether the reader depends on the rights of a view's owner. */
  boolean isDelegated() {
    return delegated;
  }

  /** Whether this very occurrence of a name in the query is read without its history. */
  boolean isReadAsOfNow(SqlIdentifier name) {
    return delegated && inConditions.contains(name);
  }

  /** Refuses a history that could show rows to which the reader has no access now (42501). */
  void requireAllowed(PastTable past) {
    if (!delegated) {
      return;
    }
    long sources =
        RelationNames.in(query).stream().filter(name -> !inConditions.contains(name)).count();
    long unions = Calls.in(query).stream().filter(call -> call.getKind() == SqlKind.UNION).count();
    boolean joins = Calls.anyIn(query, SqlJoin.class::isInstance);
    boolean combines = sources > 1 && (joins || sources > 1 + unions);
    if (combines
        && (past.range != PastTable.Range.AS_OF || dependsOnReader(query, ownerOf(view, reader)))) {
      throw StatementErrors.at(
          past,
          SqlState.INSUFFICIENT_PRIVILEGE,
          "permission denied: view "
              + view.name()
              + " joins tables that user "
              + reader.user()
              + " may not read, so its history could show rows to which access has ended",
          "check access in the view with WHERE ... IN (SELECT ...), or use a row policy");
    }
  }

  private boolean readsInFull(SqlIdentifier name) {
    Catalog catalog = reader.catalog();
    ViewDefinition inner = name.isSimple() ? null : reader.find(name.names, catalog::view);
    TableDefinition table = name.isSimple() ? null : table(name, inner);
    if (inner == null && table == null) {
      return true; // a query of WITH, a graph or a system table: its history is never read
    }
    SecuredObject object =
        inner != null
            ? SecuredObject.of(SecuredObject.Kind.VIEW, inner.id())
            : SecuredObject.of(SecuredObject.Kind.TABLE, Objects.requireNonNull(table).id());
    return catalog.access().has(reader.user(), Privilege.SELECT, object)
        && (table == null || RowConditions.of(reader, table) == null);
  }

  private @Nullable TableDefinition table(SqlIdentifier name, @Nullable ViewDefinition inner) {
    Catalog catalog = reader.catalog();
    return inner == null
        ? reader.find(name.names, catalog::table)
        : catalog.partitioned(inner.id());
  }

  private static PlanningContext ownerOf(ViewDefinition view, PlanningContext above) {
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.VIEW, view.id());
    return view.invoker() ? above : above.withUser(above.catalog().access().owner(object));
  }

  /** Whether a query that runs with an owner's rights may give other rows to other readers. */
  private boolean dependsOnReader(SqlNode text, PlanningContext owner) {
    CatalogNames names = new CatalogNames(reader);
    return Calls.anyIn(text, call -> names.findFunction(call) != null || asksSession(call))
        || RelationNames.in(text).stream().anyMatch(name -> relationDependsOnReader(name, owner));
  }

  /** Functions without parentheses, such as CURRENT_USER, are identifiers until they are bound. */
  private static boolean asksSession(SqlCall call) {
    return isSessionFunction(call.getOperator().getName())
        || call.getOperandList().stream()
            .flatMap(operand ->
                operand instanceof SqlNodeList list ? list.stream() : Stream.ofNullable(operand))
            .anyMatch(operand ->
                operand instanceof SqlIdentifier name
                    && name.isSimple()
                    && isSessionFunction(name.getSimple()));
  }

  private static boolean isSessionFunction(String name) {
    return SESSION_FUNCTIONS.contains(name.toUpperCase(Locale.ROOT));
  }

  private boolean relationDependsOnReader(SqlIdentifier name, PlanningContext owner) {
    if (name.isSimple()) {
      return false;
    }
    ViewDefinition inner = reader.find(name.names, reader.catalog()::view);
    TableDefinition table = table(name, inner);
    return table != null
        ? RowConditions.of(owner, table) != null
        : inner != null && dependsOnReader(StoredSql.query(inner.sql()), ownerOf(inner, owner));
  }
}
