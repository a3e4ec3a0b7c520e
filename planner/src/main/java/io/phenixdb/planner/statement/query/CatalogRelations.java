package io.phenixdb.planner.statement.query;

import io.phenixdb.parser.dml.RowLock;
import io.phenixdb.parser.time.PastTable;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.continuous.AggregateQueries;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Origin;
import io.phenixdb.planner.binder.scope.Relations;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.catalog.system.SystemTable;
import io.phenixdb.planner.catalog.system.SystemTableDefinitions;
import io.phenixdb.planner.logical.convention.Plans;
import io.phenixdb.planner.logical.lookup.CatalogNames;
import io.phenixdb.planner.logical.lookup.OnlyPartitioned;
import io.phenixdb.planner.logical.operator.ConversionOperator;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.logical.rel.OptimizerBarrier;
import io.phenixdb.planner.logical.table.BaseTable;
import io.phenixdb.planner.logical.table.ReadGuard;
import io.phenixdb.planner.logical.table.Scans;
import io.phenixdb.planner.logical.table.SystemTableAdapter;
import io.phenixdb.planner.logical.table.WorkingTable;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.optimizer.adapter.jdbc.ForeignRelation;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.routine.InterpretedCalls;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.planner.security.access.AccessCheck;
import io.phenixdb.planner.statement.definition.Definitions;
import io.phenixdb.planner.syntax.Calls;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.planner.syntax.stored.StoredSql;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.ColumnDefinition;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.Inheritance;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.Reference;
import io.phenixdb.storage.catalog.SequenceDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.Privilege;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.hint.RelHint;
import org.apache.calcite.rel.logical.LogicalFilter;
import org.apache.calcite.rel.logical.LogicalTableScan;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.Nullable;

/**
 * The tables and views of one statement: those of the catalog, and those that the statement has
 * made for itself. Confined to the statement.
 */
final class CatalogRelations implements Relations {
  private final RelOptCluster cluster;
  private final ActingUser user;
  private final Function<SqlNode, BoundQuery> queries;
  private final GraphSupport graphs;
  private final RegisteredFunctions registered;
  private final QueryPlanning planning;
  private final ContinuousViews continuous;
  private final Map<String, Supplier<BoundQuery>> ownTables = new HashMap<>();

  /**
   * The schema of {@link #ownTables}; null until it is needed. Its name is random, because the
   * statement's text must not name these tables: some bypass a view's WHERE.
   */
  private @Nullable String ownSchema;

  private @Nullable Map<String, RelNode> computedOnce;
  private int computedOnceCount;
  private final Set<Long> changedTables = new HashSet<>();
  private boolean anyTableChanges;
  private int reads;
  private int readsOfChangedTables;
  private boolean inlinesVolatileReads;
  private boolean readsPartsAhead;
  private boolean readsLearningTable;

  /**
   * The relations of a statement.
   *
   * @param queries binds a query that sees nothing of the one around it
   */
  @SuppressWarnings("NullAway") // the part keeps this and calls it later
  CatalogRelations(
      RelOptCluster cluster,
      ActingUser user,
      Function<SqlNode, BoundQuery> queries,
      PlannerServices services,
      QueryPlanning planning) {
    this.cluster = cluster;
    this.user = user;
    this.queries = queries;
    this.graphs = services.graphs();
    this.registered = services.functions();
    this.planning = planning;
    this.continuous = new ContinuousViews(user, this);
  }

  @Override
  public PlanningContext context() {
    return user.context();
  }

  void noteChanged(TableDefinition table) {
    for (TableDefinition each : new Inheritance(context().catalog()).family(table)) {
      changedTables.add(each.id());
      anyTableChanges |= !context().catalog().triggersOf(each.id()).isEmpty();
    }
  }

  void noteAnyTableChanges() {
    anyTableChanges = true;
  }

  boolean readsLearningTable() {
    return readsLearningTable;
  }

  /**
   * Tells the reader of a WITH part whether a trigger or a routine is known to see its progress.
   */
  boolean arePartsWatched() {
    readsPartsAhead |= !anyTableChanges;
    return anyTableChanges;
  }

  boolean overlookedRoutines(BooleanSupplier callsVolatile) {
    return anyTableChanges
        ? readsPartsAhead
        : (readsPartsAhead || inlinesVolatileReads) && callsVolatile.getAsBoolean();
  }

  @Override
  public <T> T inside(FunctionDefinition function, Supplier<T> binding) {
    int before = reads;
    T bound = Relations.super.inside(function, binding);
    inlinesVolatileReads |= function.isVolatile() && reads > before;
    return bound;
  }

  @Override
  public int readsOfChangedTables() {
    return readsOfChangedTables;
  }

  @Override
  public void noteCall(FunctionDefinition function) {
    if (function.mayReadTables()) {
      reads++;
      readsOfChangedTables += anyTableChanges || !changedTables.isEmpty() ? 1 : 0;
    }
  }

  @Override
  public RegisteredFunctions registered() {
    return registered;
  }

  @Override
  public InterpretedCalls interpreted() {
    return new InterpretedCalls(context(), planning);
  }

  @Override
  public QueryPlanning planning() {
    return planning;
  }

  @Override
  public SqlNode prepared(SqlNode query) {
    SqlNode expanded = graphs.rewrite(query, context(), planning);
    return Calls.anyIn(expanded, PastTable.class::isInstance)
        ? Objects.requireNonNull(expanded.accept(new PastRows(this)))
        : expanded;
  }

  @Override
  public <T> T in(PlanningContext other, Supplier<T> binding) {
    return user.as(other, binding);
  }

  /** The stored definitions, seen from a context. */
  Definitions definitions(PlanningContext other) {
    return new Definitions(other, planning);
  }

  @Override
  public <T> T describing(Supplier<T> binding) {
    return user.describing(binding);
  }

  @Override
  public boolean isDescribing() {
    return user.isDescribing();
  }

  @Override
  public @Nullable Supplier<RelNode> computeOnce(String name, RelNode rows) {
    return computeAs(name + "$once" + ++computedOnceCount, rows);
  }

  private @Nullable Supplier<RelNode> computeAs(String table, RelNode rows) {
    Map<String, RelNode> queries = computedOnce;
    if (queries == null) {
      return null;
    }
    queries.put(table, rows);
    RelDataType row = rows.getRowType();
    return () ->
        WorkingTable.scan(cluster, table, RelOptUtil.getFieldTypeList(row), row.getFieldNames());
  }

  @Override
  public SqlIdentifier define(SqlNode query) {
    PlanningContext now = context();
    return define(() -> user.as(now, () -> bind(CopyingShuttle.copy(query))));
  }

  @Override
  public @Nullable Kept keep(SqlNode query) {
    if (user.isDescribing()) {
      return new Kept(define(query), ++computedOnceCount);
    }
    BoundQuery bound = bind(CopyingShuttle.copy(query));
    int number = ++computedOnceCount;
    Supplier<RelNode> rows = computeAs(PhysicalPlan.WorkingTable.kept(number), bound.rel());
    if (rows == null) {
      return null;
    }
    // Until a working table is planned, only its query tells the collations of its columns.
    return new Kept(
        define(() ->
            user.isDescribing()
                ? bind(CopyingShuttle.copy(query))
                : new BoundQuery(rows.get(), bound.columns())),
        number);
  }

  /** Binds something, and adds what must be computed before it to a map by working table. */
  <T> T collecting(Map<String, RelNode> before, Supplier<T> binding) {
    Map<String, RelNode> outer = computedOnce;
    computedOnce = before;
    try {
      return binding.get();
    } finally {
      computedOnce = outer;
    }
  }

  /** A query that sees nothing of the one around it. */
  BoundQuery bind(SqlNode query) {
    return queries.apply(prepared(query));
  }

  @Override
  public Named read(SqlIdentifier written, List<RelHint> hints) {
    Named all = relation(written, hints);
    return OnlyPartitioned.isEmpty(written, context())
        ? new Named(withoutRows(all.rows()), all.schema(), all.table(), all.order())
        : all;
  }

  @Override
  public Named readToLock(SqlIdentifier written, List<RelHint> hints, RowLock.Mode mode) {
    Catalog catalog = context().catalog();
    CatalogNames names = new CatalogNames(context());
    ViewDefinition view =
        names.findTable(written) == null ? names.find(written, catalog::view) : null;
    AccessCheck access =
        new AccessCheck(user.isDescribing() ? context().unrestricted() : context());
    if (view != null) {
      access.require(Privilege.UPDATE, view);
    }
    if (view != null && catalog.partitioned(view.id()) == null) {
      SqlNode query = RowLock.inherit(StoredSql.query(view.sql()), mode);
      return new Named(view(view, query, user.guard()), view.name().schema(), null);
    }
    Named rows = read(written, PolicyFilters.forLocking(hints));
    if (!(rows.table() instanceof TableDefinition table) || table.isForeign()) {
      throw StatementErrors.unsupported(
          written,
          mode.title() + " needs the current rows of a local table without children",
          "write FROM ONLY for a table that others inherit, or name other tables with OF");
    }
    if (table.query() != null) {
      throw StatementErrors.at(
          written,
          SqlState.WRONG_OBJECT_TYPE,
          "the rows of the materialized view " + table.name() + " cannot be locked");
    }
    if (view == null) {
      access.require(Privilege.UPDATE, table);
    }
    return rows;
  }

  /** A query with the same columns and no rows. */
  BoundQuery withoutRows(BoundQuery query) {
    return new BoundQuery(
        LogicalFilter.create(query.rel(), cluster.getRexBuilder().makeLiteral(false)),
        query.columns());
  }

  private Named relation(SqlIdentifier written, List<RelHint> hints) {
    List<String> names = written.names.size() == 3 ? written.names.subList(1, 3) : written.names;
    String schema = names.size() == 2 ? names.getFirst() : "";
    Supplier<BoundQuery> own =
        schema.equals(ownSchema)
            ? ownTables.get(names.getLast())
            : schema.equals(AggregateQueries.SCHEMA) ? continuous.part(names.getLast()) : null;
    if (own != null) {
      return new Named(own.get(), schema, null);
    }
    Catalog catalog = context().catalog();
    Object found =
        new CatalogNames(context())
            .<Object>find(
                written,
                name ->
                    catalog.table(name) instanceof TableDefinition table
                        ? table
                        : catalog.view(name) instanceof ViewDefinition view
                            ? view
                            : catalog.sequence(name));
    return switch (found) {
      case TableDefinition table when table.continuous() != null ->
          new Named(from(table.name(), continuous.current(table)), table.name().schema(), null);
      case TableDefinition table
          when !(written instanceof OnlyName)
              && !new Inheritance(catalog).children(table).isEmpty() ->
          new Named(new InheritedRows(this, user).all(table, hints), table.name().schema(), null);
      case TableDefinition table ->
          new Named(scan(table, table.name(), user.guard(), hints), table.name().schema(), table);
      case ViewDefinition view
          when catalog.partitioned(view.id()) instanceof TableDefinition table ->
          new Named(
              scan(table, view.name(), user.guardOfPartition(view), hints),
              view.name().schema(),
              table,
              table.visibleColumns(view.id()).stream().map(ColumnDefinition::name).toList());
      case ViewDefinition view -> new Named(view(view, user.guard()), view.name().schema(), null);
      case SequenceDefinition sequence ->
          new Named(view(position(sequence), user.guard()), sequence.name().schema(), null);
      case null, default -> systemTable(written, schema);
    };
  }

  /** The rows of a base table that a guard lets be seen, under a name. */
  BoundQuery scan(TableDefinition table, QualifiedName name, ReadGuard guard, List<RelHint> hints) {

    guard.read(table);
    requirePopulated(table);
    readsLearningTable |= context().catalog().isLearnedFrom(table.id());
    reads++;
    readsOfChangedTables += anyTableChanges || changedTables.contains(table.id()) ? 1 : 0;
    LogicalTableScan scan =
        table.isForeign()
            ? ForeignRelation.scan(cluster, table, context(), hints)
            : Scans.of(
                cluster,
                List.of(name.schema(), name.name()),
                new BaseTable(table, context().statistics()),
                hints);
    return from(name, guard.visible(table, scan));
  }

  @Override
  public void requirePopulated(TableDefinition view) {
    if (!view.unpopulated()
        || user.isDescribing()
        || user.isKnown(view)
        || changedTables.contains(view.id())) {
      return;
    }
    SqlNode refusal =
        Trees.call(
            Trees.name("pg_catalog", "refuse_unpopulated"),
            List.of(Trees.text(view.name().toString())));
    if (computeAs("unpopulated$" + view.id(), bind(Selects.of(List.of(refusal), null, null)).rel())
        == null) {
      throw new DatabaseException(
          SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE,
          "materialized view " + view.name() + " has not been populated");
    }
  }

  static BoundQuery from(QualifiedName name, RelNode rows) {
    return from(
        name,
        rows,
        rows.getRowType().getFieldNames().stream().map(BoundQuery.Output::new).toList());
  }

  private static BoundQuery from(
      QualifiedName name, RelNode rows, List<BoundQuery.Output> columns) {
    return new BoundQuery(
        rows,
        columns.stream()
            .map(column ->
                new BoundQuery.Output(
                    column.name(),
                    new Origin(name.schema(), name.name(), column.name()),
                    null,
                    column.computed(),
                    column.domainId()))
            .toList());
  }

  /** The query of a view, bound in the name of its owner. */
  BoundQuery view(ViewDefinition view, ReadGuard guard) {
    return view(
        view, StoredSql.query(PartitionConditions.queryOf(view, context().catalog())), guard);
  }

  /** The same with another query in the place of the view's. */
  BoundQuery view(ViewDefinition view, SqlNode query, ReadGuard guard) {
    guard.read(view);
    BoundQuery rows = user.inside(view, () -> bind(query)).renamed(view.columnNames());
    return from(
        view.name(),
        view.barrier() ? OptimizerBarrier.security(rows.rel()) : rows.rel(),
        rows.columns());
  }

  /** A sequence read as a table shows its position, as in PostgreSQL. */
  private static ViewDefinition position(SequenceDefinition sequence) {
    String sql =
        "SELECT sequence_value(%s) AS last_value, CAST(0 AS BIGINT) AS log_cnt, sequence_is_called(%s) AS is_called";
    return new ViewDefinition(
        sequence.id(), sequence.name(), sql.formatted(sequence.id(), sequence.id()), List.of());
  }

  /** A name without a schema is looked up in the search path, and then in {@code pg_catalog}. */
  private Named systemTable(SqlIdentifier name, String schema) {
    String simple = name.names.getLast();
    SystemTable table =
        schema.isEmpty()
            ? context()
                .find(List.of(simple), found -> SystemTableDefinitions.find(found.schema(), simple))
            : SystemTableDefinitions.find(schema, simple);
    if (table == null && schema.isEmpty()) {
      table = SystemTableDefinitions.find(SystemTableDefinitions.PG_CATALOG, simple);
    }
    if (table == null) {
      throw StatementErrors.at(
          name,
          SqlState.UNDEFINED_TABLE,
          "relation \"" + String.join(".", name.names) + "\" does not exist");
    }
    String found = table.schema();
    context()
        .note(names -> {
          names.use(Reference.toBuiltIn(simple));
          if (!found.equals(SystemTableDefinitions.PG_CATALOG)) {
            names.objects.put(name, new QualifiedName(found, simple));
          }
        });
    user.guard().read(table);
    RelNode scan =
        Scans.of(
            cluster, List.of(table.schema(), simple), new SystemTableAdapter(table), List.of());
    return new Named(from(new QualifiedName(table.schema(), simple), scan), table.schema(), null);
  }

  /** A name for rows that exist in this statement alone. They are bound for each reference. */
  SqlIdentifier define(Supplier<BoundQuery> rows) {
    if (ownSchema == null) {
      ownSchema = "$" + UUID.randomUUID();
    }
    String name = "rows$" + ownTables.size();
    ownTables.put(name, rows);
    return Trees.name(ownSchema, name);
  }

  /** A name for a query that is bound as the present user, even from inside a view. */
  SqlIdentifier defineAsNow(SqlNode query) {
    PlanningContext now = context();
    return define(() -> user.as(now, () -> bind(query)));
  }

  /** A name for a view with another query, which is read in the name of the view's owner. */
  SqlIdentifier defineAs(ViewDefinition view, SqlNode query) {
    return define(() -> view(view, query, user.guard()));
  }

  /**
   * The versions of a table's rows that are no longer current, under an alias. Whoever may read the
   * table may read them, as far as its policies allow.
   *
   * @param partition limits the rows, unless it is null
   */
  SqlNode history(TableDefinition table, @Nullable ViewDefinition partition, String alias) {
    ReadGuard guard =
        user.guardOfParts(
            table, partition == null ? user.guard() : user.guardOfPartition(partition));
    TableDefinition past =
        Objects.requireNonNull(
            context().catalog().table(Objects.requireNonNull(table.versioning()).historyTableId()));
    return Trees.as(define(() -> scan(past, past.name(), guard, List.of())), alias);
  }

  /** Some rows with exactly the names and types of columns, all of which may be NULL. */
  RelNode typed(RelNode rows, List<ColumnDefinition> columns) {
    ExpressionBuilder builder = (ExpressionBuilder) cluster.getRexBuilder();
    PhenixTypeFactory types = (PhenixTypeFactory) cluster.getTypeFactory();
    List<RexNode> values = new ArrayList<>();
    for (RexNode column : builder.identityProjects(rows.getRowType())) {
      RelDataType type = types.of(columns.get(values.size()).type(), true);
      boolean same = types.createTypeWithNullability(column.getType(), true).equals(type);
      values.add(
          same
              ? builder.ensureType(type, column, false)
              : builder.makeCall(type, new ConversionOperator(type, false), List.of(column)));
    }
    return Plans.project(rows, values, columns.stream().map(ColumnDefinition::name).toList());
  }

  /** The same as a query. */
  BoundQuery typed(BoundQuery query, List<ColumnDefinition> columns) {
    return new BoundQuery(
        typed(query.rel(), columns),
        columns.stream().map(column -> new BoundQuery.Output(column.name())).toList());
  }
}
