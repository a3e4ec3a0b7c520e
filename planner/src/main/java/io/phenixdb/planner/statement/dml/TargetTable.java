package io.phenixdb.planner.statement.dml;

import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.planner.binder.query.ModifiedRelation;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.OnlyPartitioned;
import io.phenixdb.planner.logical.table.HiddenColumns;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.statement.query.StatementScope;
import io.phenixdb.planner.syntax.Assigned;
import io.phenixdb.planner.syntax.DomainValue;
import io.phenixdb.planner.syntax.InSchema;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredExpression;
import io.phenixdb.storage.catalog.CheckDefinition;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.IdentityKind;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.catalog.access.RowPolicy.Command;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.jspecify.annotations.Nullable;

/**
 * The table that a statement changes.
 *
 * @param alias the name by which expressions qualify its columns
 * @param view through which it is changed, or null
 * @param partition the partition that the statement names in place of the table, or the view whose
 *     INSTEAD OF triggers make the change; else null
 * @param inherited for a table that is changed because the statement names its ancestor; else null
 * @param heirsOfView the same view over each table that inherits this one
 * @param empty whether the statement leaves out the partitions, which have all rows
 */
record TargetTable(
    TableDefinition definition,
    String alias,
    @Nullable ViewRows view,
    @Nullable ViewDefinition partition,
    @Nullable Inherited inherited,
    List<TargetTable> heirsOfView,
    boolean empty)
    implements ModifiedRelation {
  /** The rows of an heir as those of the ancestor that the statement names. */
  record Inherited(SqlIdentifier rows, TableDefinition ancestor) {}

  TargetTable(
      TableDefinition definition,
      String alias,
      @Nullable ViewRows view,
      @Nullable ViewDefinition partition) {
    this(definition, alias, view, partition, null, List.of(), false);
  }

  private static TargetTable named(
      SqlNode name,
      TableDefinition table,
      String alias,
      @Nullable ViewDefinition partition,
      StatementScope scope) {
    boolean empty = OnlyPartitioned.isEmpty(name, scope.context());
    return new TargetTable(table, alias, null, partition, null, List.of(), empty);
  }

  /**
   * The tables that change with this one because they inherit it. What a command runs as a part of
   * itself concerns one table.
   *
   * @param written its name in the statement
   */
  List<TargetTable> heirs(SqlNode written, StatementScope scope) {
    if (view != null || written instanceof OnlyName || scope.context().internal()) {
      return heirsOfView;
    }
    return new Inheritance(scope.context().catalog())
        .family(definition).stream()
            .skip(1)
            .map(heir ->
                new TargetTable(
                    heir,
                    alias,
                    null,
                    null,
                    new Inherited(scope.asParent(heir, definition), definition),
                    List.of(),
                    false))
            .toList();
  }

  /**
   * A table, or that behind a simple view.
   *
   * @param privilege that the change needs
   */
  static TargetTable of(
      SqlNode node, @Nullable SqlIdentifier alias, StatementScope scope, Privilege privilege) {
    TargetTable target = find(node, alias, scope, privilege);
    scope.noteChanged(target.definition());
    return target;
  }

  private static TargetTable find(
      SqlNode node, @Nullable SqlIdentifier alias, StatementScope scope, Privilege privilege) {
    CatalogNames names = new CatalogNames(scope.context());
    ViewDefinition view =
        node instanceof SqlIdentifier name && names.findTable(name) == null
            ? names.find(name, scope.context().catalog()::view)
            : null;
    if (view == null) {
      return of(node, alias, scope);
    }
    String name = alias == null ? view.name().name() : alias.getSimple();
    if (scope.context().catalog().partitioned(view.id()) instanceof TableDefinition table) {
      new AccessCheck(scope.context()).require(privilege, view);
      return named(node, table, name, view, scope);
    }
    if (TriggeredViews.isTriggered(view, privilege, scope.context().catalog())) {
      return TriggeredViews.target(view, name, privilege, scope);
    }
    ViewReader reader = new ViewReader(scope, privilege, node, null);
    ViewRows rows = reader.view(view, scope.context(), false);
    List<TargetTable> heirs = new ArrayList<>();
    for (TableDefinition heir : reader.heirs()) {
      ViewRows ofHeir =
          new ViewReader(scope, privilege, node, heir).view(view, scope.context(), false);
      heirs.add(
          new TargetTable(
              heir,
              name,
              ofHeir,
              null,
              new Inherited(scope.asParent(heir, rows.table()), rows.table()),
              List.of(),
              false));
    }
    ViewDefinition triggered = scope.context().catalog().view(rows.table().id());
    return new TargetTable(
        rows.table(),
        name,
        rows,
        triggered == null ? reader.partition() : triggered,
        null,
        heirs,
        false);
  }

  static TargetTable of(SqlNode node, @Nullable SqlIdentifier alias, StatementScope scope) {
    if (!(node instanceof SqlIdentifier name)) {
      throw StatementErrors.at(node, SqlState.FEATURE_NOT_SUPPORTED, "only a table can be changed");
    }
    CatalogNames names = new CatalogNames(scope.context());
    TableDefinition definition = names.findTable(name);
    if (definition == null) {
      throw unchangeable(name, names, scope.context());
    }
    if (definition.query() != null && !scope.context().internal()) {
      throw StatementErrors.at(
          node,
          SqlState.WRONG_OBJECT_TYPE,
          "the materialized view "
              + definition.name()
              + " cannot be changed; REFRESH MATERIALIZED VIEW fills it from its query");
    }
    return named(
        name, definition, alias == null ? CatalogNames.last(name) : alias.getSimple(), null, scope);
  }

  /**
   * Whether the privilege was checked on a view, a partition or a parent, so that the table's is
   * not needed.
   */
  boolean isAuthorized() {
    return view != null || partition != null || inherited != null;
  }

  /** Whether it is a view whose INSTEAD OF triggers make the change. */
  boolean isTriggeredView() {
    return partitionId() == definition.id();
  }

  /** As {@link ModifyPlan.OfTable#partitionId}. */
  long partitionId() {
    return partition != null ? partition.id() : inherited != null ? inherited.ancestor().id() : 0;
  }

  /** The name of the table, or of the partition that the statement names. */
  QualifiedName name() {
    return partition == null ? definition.name() : partition.name();
  }

  private static DatabaseException unchangeable(
      SqlIdentifier name, CatalogNames names, PlanningContext context) {
    String text = CatalogNames.text(name);
    if (names.find(name, context.catalog()::view) != null) {
      return StatementErrors.at(
          name, SqlState.FEATURE_NOT_SUPPORTED, "the view " + text + " cannot be changed");
    }
    String schema = name.isSimple() ? context.schema() : name.names.getFirst();
    return SystemTableDefinitions.find(schema, CatalogNames.last(name)) != null
            || (name.isSimple()
                && SystemTableDefinitions.find(SystemTableDefinitions.PG_CATALOG, name.getSimple())
                    != null)
        ? StatementErrors.at(
            name,
            SqlState.FEATURE_NOT_SUPPORTED,
            "the system table " + text + " cannot be changed or locked")
        : StatementErrors.at(
            name, SqlState.UNDEFINED_TABLE, "relation \"" + text + "\" does not exist");
  }

  @Override
  public List<Integer> ordinals(@Nullable SqlNodeList names, int values, SqlNode place) {
    List<Integer> ordinals = ordinals(names);
    boolean named = names != null && !names.isEmpty();
    if (!named && view != null) {
      // Raises the error of a computed column that the values reach.
      view.columns().keySet().stream()
          .limit(values)
          .forEach(column -> ordinal(new SqlIdentifier(column, place.getParserPosition())));
    }
    if (values > ordinals.size() || (named && values != ordinals.size())) {
      throw StatementErrors.at(
          place,
          SqlState.SYNTAX_ERROR,
          "INSERT names " + ordinals.size() + " columns, but gives " + values + " values");
    }
    return ordinals.subList(0, values);
  }

  /**
   * The ordinals of the columns in the list of an INSERT, or of all that it can assign without one.
   */
  List<Integer> ordinals(@Nullable SqlNodeList names) {
    if (names == null || names.isEmpty()) {
      return view != null
          ? view.columns().values().stream()
              .takeWhile(ordinal -> ordinal != ViewRows.EXPRESSION)
              .toList()
          : definition.visibleColumns(partition == null ? definition.id() : partition.id()).stream()
              .map(column -> definition.ordinalOf(column.id()))
              .toList();
    }
    Set<Integer> ordinals = new LinkedHashSet<>();
    for (SqlNode name : names) {
      if (!ordinals.add(ordinal((SqlIdentifier) name))) {
        throw StatementErrors.at(
            name, SqlState.DUPLICATE_COLUMN, "column " + name + " is named twice");
      }
    }
    return List.copyOf(ordinals);
  }

  /** For FROM: the rows that the statement may change. */
  SqlNode rows(Command command) {
    if (inherited != null && view == null) {
      return shown();
    }
    return view == null
        ? StatementScope.source(source(), alias, command)
        : Trees.as(view.rows(), alias);
  }

  /** For FROM: the rows that the statement may read, with the columns of {@link #rows}. */
  SqlNode readRows() {
    if (inherited != null && view == null) {
      return shown();
    }
    return Trees.as(view == null ? source() : view.rows(), alias);
  }

  /** The table or partition with the rows that the statement names, without those of heirs. */
  SqlIdentifier source() {
    return empty ? OnlyName.of(Trees.name(name())) : OnlyName.withPartitions(Trees.name(name()));
  }

  @Override
  public SqlNode shown() {
    if (inherited != null && view == null) {
      SqlNode rows = Trees.as(inherited.rows(), alias);
      QualifiedName written = inherited.ancestor().name();
      return alias.equals(written.name()) ? InSchema.of(rows, written.schema()) : rows;
    }
    return view == null ? StatementScope.source(name(), alias) : Trees.as(view.shown(), alias);
  }

  @Override
  public SqlIdentifier rowId() {
    return qualified(view == null ? HiddenColumns.ROW_ID : ViewRows.ROW_ID);
  }

  @Override
  public SqlIdentifier column(int ordinal) {
    return qualified(
        view != null
            ? ViewRows.column(ordinal)
            : inherited != null
                ? HiddenColumns.OF_HEIR + ordinal
                : definition.columns().get(ordinal).name());
  }

  private SqlIdentifier qualified(String column) {
    return Trees.name(alias, column);
  }

  int columnCount() {
    return definition.columns().size();
  }

  @Override
  public int ordinal(SqlIdentifier name) {
    String column = name.names.get(name.names.size() - 1);
    if (view != null && view.columns().get(column) instanceof Integer known) {
      if (known == ViewRows.EXPRESSION) {
        throw StatementErrors.unsupported(
            name,
            "column " + column + " of view " + alias + " is computed and cannot be assigned",
            null);
      }
      return known;
    }
    int ordinal = view != null ? -1 : definition.columnOrdinal(column);
    if (ordinal < 0) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_COLUMN,
          (view == null ? "table " + definition.name().name() : "view " + alias)
              + " has no column "
              + column);
    }
    return ordinal;
  }

  /**
   * What a column gets that the text gives no value: the next of its sequence, its default, or
   * NULL.
   */
  Expression defaultValue(int ordinal, StatementScope scope) {
    ColumnDefinition column = definition.columns().get(ordinal);
    if (SystemVersioning.words(definition, column) != null) {
      return new Expression.Constant(SystemVersioning.FOREVER, column.type());
    }
    if (column.identity() != IdentityKind.NONE) {
      return new Expression.NextValue(column.sequenceId(), column.type());
    }
    return defaultOr(column.defaultSql(), column, scope);
  }

  /**
   * What SET column = DEFAULT assigns. As in PostgreSQL, a view has only the defaults of domains.
   */
  Expression defaultOfUpdate(int ordinal, StatementScope scope) {
    ColumnDefinition column = definition.columns().get(ordinal);
    return view == null ? defaultValue(ordinal, scope) : defaultOr(null, column, scope);
  }

  /** A column's own default, or without one that of its domain. */
  private Expression defaultOr(
      @Nullable String own, ColumnDefinition column, StatementScope scope) {
    TypeDefinition domain = scope.context().catalog().type(column.domainId());
    String sql =
        own == null && domain != null && domain.dimensionsAbove(column.type()) == 0
            ? domain.defaultSql()
            : own;
    if (sql == null) {
      return new Expression.Constant(null, column.type());
    }
    SqlNode converted =
        StoredExpression.of(
            own == null ? column.domainId() : definition.id(),
            sql,
            tree -> Assigned.to(column.type(), tree));
    return scope.defaultValue(converted, definition);
  }

  /** The columns whose values the others give. */
  GeneratedColumns generated(StatementScope scope) {
    return new GeneratedColumns(scope.generated(definition));
  }

  @Override
  public void requireUpdatable(int ordinal, SqlNode place) {
    ColumnDefinition column = definition.columns().get(ordinal);
    if (column.identity() == IdentityKind.ALWAYS) {
      throw StatementErrors.at(
          place,
          SqlState.GENERATED_ALWAYS,
          "column " + column.name() + " is GENERATED ALWAYS and can be set to DEFAULT only");
    }
    requireWritable(ordinal, place);
  }

  /** Refuses a value for a generated column (428C9). */
  private void requireWritable(int ordinal, SqlNode place) {
    ColumnDefinition column = definition.columns().get(ordinal);
    if (column.isGenerated()) {
      throw StatementErrors.at(
          place,
          SqlState.GENERATED_ALWAYS,
          "column " + column.name() + " is generated from other columns: leave it out");
    }
  }

  /** What new rows must satisfy. Those that a command copies have their domains already. */
  List<ModifyPlan.Check> checks(StatementScope scope) {
    List<ModifyPlan.Check> checks =
        checks(scope, _ -> !scope.context().internal(), Set.of(), false);
    return partition == null
        ? checks
        : Stream.concat(new PartitionChecks(definition, scope).notNull(), checks.stream()).toList();
  }

  /**
   * The checks of an UPDATE. One that a schema change runs leaves old rows as NOT VALID found them.
   */
  List<ModifyPlan.Check> checksOfUpdate(
      StatementScope scope, Set<Integer> assigned, Set<Integer> defaults) {
    return checks(scope, assigned::contains, defaults, scope.context().internal());
  }

  /**
   * The checks of rows.
   *
   * @param written tells the ordinals of the columns whose domains are checked
   * @param defaults the columns that get their defaults, which are no old values
   * @param stored whether NOT VALID constraints are left out
   */
  private List<ModifyPlan.Check> checks(
      StatementScope scope, IntPredicate written, Set<Integer> defaults, boolean stored) {
    List<ModifyPlan.Check> checks = new ArrayList<>();
    for (int ordinal = 0; ordinal < columnCount(); ordinal++) {
      ColumnDefinition column = definition.columns().get(ordinal);
      if (written.test(ordinal) && column.hasDomain()) {
        boolean old = stored && (column.isGenerated() || !defaults.contains(ordinal));
        checks.add(
            new ModifyPlan.Check(
                column.name(),
                condition(DomainValue.of(column, Trees.name(column.name()), old), scope),
                ModifyPlan.Check.Rule.DOMAIN));
      }
    }
    for (CheckDefinition check : definition.checks()) {
      if (!stored || !check.notValid()) {
        checks.add(
            new ModifyPlan.Check(
                check.name(),
                condition(StoredExpression.of(definition.id(), check.sql()), scope),
                ModifyPlan.Check.Rule.CONSTRAINT));
      }
    }
    if (definition.partitioning() != null) {
      checks.addAll(new PartitionChecks(definition, scope).of(partition, stored));
    }
    if (view != null && !view.checks().isEmpty()) {
      List<SqlNode> conditions = new ArrayList<>();
      view.checks().keySet().forEach(check -> conditions.add(qualified(check)));
      Iterator<String> views = view.checks().values().iterator();
      scope
          .scalars(conditions, Trees.as(view.checked(), alias))
          .expressions()
          .forEach(condition ->
              checks.add(
                  new ModifyPlan.Check(
                      views.next(), condition, ModifyPlan.Check.Rule.CHECK_OPTION)));
    }
    return checks;
  }

  /** The conditions of row policies that are in force for it, or null. */
  @Nullable RowConditions policies(StatementScope scope) {
    // A materialized view is written by its refresh alone, and its policies are for readers.
    return view == null && definition.query() == null ? scope.policies(definition) : null;
  }

  /** A constraint over the table's columns. */
  private Expression condition(SqlNode stored, StatementScope scope) {
    return scope.storedExpression(stored, definition);
  }

  /**
   * What row policies demand of new rows.
   *
   * @param readable whether the statement shows them, so that they must be rows to SELECT too
   */
  List<ModifyPlan.Check> policyChecks(
      StatementScope scope, ModifyPlan.Check.Rule rule, boolean readable) {
    RowConditions conditions = policies(scope);
    if (conditions == null) {
      return List.of();
    }
    Command command = rule == ModifyPlan.Check.Rule.INSERT_POLICY ? Command.INSERT : Command.UPDATE;
    List<ModifyPlan.Check> checks = new ArrayList<>();
    checks.add(check(conditions.writable(command), rule, scope));
    if (readable) {
      checks.add(check(conditions.reachable(Set.of(Command.SELECT)), rule, scope));
    }
    return checks;
  }

  private ModifyPlan.Check check(
      SqlNode condition, ModifyPlan.Check.Rule rule, StatementScope scope) {
    return new ModifyPlan.Check("row policies", scope.policyCondition(condition, definition), rule);
  }

  @Override
  public boolean takes(int ordinal, InsertStatement.Overriding overriding, SqlNode value) {
    requireWritable(ordinal, value);
    ColumnDefinition column = definition.columns().get(ordinal);
    if (overriding == InsertStatement.Overriding.NONE && column.identity() == IdentityKind.ALWAYS) {
      throw StatementErrors.at(
          value,
          SqlState.GENERATED_ALWAYS,
          "column "
              + column.name()
              + " is GENERATED ALWAYS: leave it out, or write OVERRIDING SYSTEM VALUE");
    }
    return !isOverridden(ordinal, overriding);
  }

  /** Whether the value that an INSERT gives a column does not count. */
  boolean isOverridden(int ordinal, InsertStatement.Overriding overriding) {
    return overriding == InsertStatement.Overriding.USER_VALUE
        && definition.columns().get(ordinal).identity() != IdentityKind.NONE;
  }
}
