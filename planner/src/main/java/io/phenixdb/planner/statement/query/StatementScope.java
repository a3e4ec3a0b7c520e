package io.phenixdb.planner.statement.query;

import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.OnlyName;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.binder.expression.ExpressionBinder;
import io.phenixdb.planner.binder.expression.TypeResolver;
import io.phenixdb.planner.binder.expression.UserFunctions;
import io.phenixdb.planner.binder.query.QueryBinder;
import io.phenixdb.planner.binder.scope.Algebra;
import io.phenixdb.planner.binder.scope.BoundQuery;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.Coercion;
import io.phenixdb.planner.binder.value.Expressions;
import io.phenixdb.planner.binder.value.ObjectNames;
import io.phenixdb.planner.binder.value.ParameterTypes;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.context.ResolvedNames;
import io.phenixdb.planner.catalog.registered.RegisteredFunctions;
import io.phenixdb.planner.logical.collation.CollationRewriter;
import io.phenixdb.planner.logical.convention.PlanLowering;
import io.phenixdb.planner.logical.operator.ExpressionBuilder;
import io.phenixdb.planner.logical.table.WorkingTable;
import io.phenixdb.planner.logical.type.PhenixTypeFactory;
import io.phenixdb.planner.logical.type.TypeMapping;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Immutability;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.rewrite.spi.QueryPlanning;
import io.phenixdb.planner.security.policy.RowConditions;
import io.phenixdb.planner.syntax.Trees;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.catalog.access.RowPolicy;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** Plans the queries and expressions of one statement. Confined to one thread. */
public final class StatementScope implements QueryPlanning {
  private final PlanningContext context;
  private final PlannerServices services;
  private final ActingUser user;
  private final RelOptCluster cluster;
  private final CatalogRelations relations;
  private final Coercion coercion;
  private final QueryBinder binder;
  private final CollationRewriter collations;
  private final ParameterTypes parameterTypes = new ParameterTypes();
  private final GeneratedValues generated = new GeneratedValues(this, () -> context().catalog());
  private final Set<ModifyPlan> authorized = Collections.newSetFromMap(new IdentityHashMap<>());

  /** What a WITH before the whole statement names; null without one. */
  private @Nullable SqlNodeList named;

  private int workingTables;

  /** A scope for one statement. */
  @SuppressWarnings("NullAway") // the parts keep the scope and call it later
  public StatementScope(PlanningContext context, PlannerServices services) {
    this.context = context;
    this.services = services;
    ExpressionBuilder builder = new ExpressionBuilder(new PhenixTypeFactory());
    this.cluster = Clusters.of(builder);
    this.collations = new CollationRewriter(builder);
    this.user = new ActingUser(context, query -> bind(query).rel());
    this.relations = new CatalogRelations(cluster, user, this::bindPrepared, services, this);
    this.coercion =
        new Coercion(new Expressions(builder, services.constants()), parameterTypes, user::context);
    this.binder = new QueryBinder(coercion, new Algebra(cluster), relations);
  }

  private BoundQuery bind(SqlNode query) {
    return relations.bind(query);
  }

  private BoundQuery bindPrepared(SqlNode query) {
    return binder.bind(query, Scope.root());
  }

  /** The Java functions of the database. */
  public RegisteredFunctions functions() {
    return services.functions();
  }

  /** What planning depends on. */
  public PlanningContext context() {
    return context;
  }

  @Override
  public List<DataType> parameters() {
    return parameterTypes.list();
  }

  /** Records the type of a parameter that no query holds. */
  public void parameter(int index, DataType type) {
    parameterTypes.decide(index, type);
  }

  /** What the queries of the statement may read by the names of a WITH; null without one. */
  public @Nullable SqlNodeList named() {
    return named;
  }

  /** Restores what {@link #named} has returned. */
  public void setNamed(@Nullable SqlNodeList items) {
    this.named = items;
  }

  /** Lets the queries that are planned from now on use one more name of a WITH. */
  public void addNamed(SqlWithItem item) {
    List<SqlNode> items = new ArrayList<>(named == null ? List.of() : named);
    items.add(item);
    named = new SqlNodeList(items, item.getParserPosition());
  }

  /** Plans the query of a WITH item separately. It may be recursive. */
  public PlannedStatement.Query rowsOf(SqlWithItem item) {
    SqlNodeList outer = named;
    addNamed(item);
    try {
      return query(Selects.all(item.name));
    } finally {
      named = outer;
    }
  }

  /** A name for the rows of a WITH item, unique within the statement. */
  public String workingTable(SqlWithItem item) {
    return workingTable(item.name.getSimple());
  }

  /** A name for a working table, unique within the statement. */
  public String workingTable(String prefix) {
    return prefix + "$" + workingTables++;
  }

  /**
   * A WITH item that reads what was computed before.
   *
   * @param workingTable where the rows are
   * @param columns none when there is nothing to read, and then reading is an error
   */
  public SqlWithItem reading(
      SqlWithItem item, String workingTable, List<PlannedStatement.ResultColumn> columns) {
    return reading(item, workingTable, columns, null, false);
  }

  /** The same for a part of the statement that may run while it is read. */
  public SqlWithItem readingPart(
      SqlWithItem item, String workingTable, List<PlannedStatement.ResultColumn> columns) {
    return reading(item, workingTable, columns, null, true);
  }

  /** The query that fills a working table. */
  public record Filling(SqlNode query, double estimatedRows) {}

  /** The same with the types and the estimate of a query. */
  public SqlWithItem reading(
      SqlWithItem item,
      String workingTable,
      List<PlannedStatement.ResultColumn> columns,
      Filling filling) {
    return reading(item, workingTable, columns, filling, false);
  }

  private SqlWithItem reading(
      SqlWithItem item,
      String workingTable,
      List<PlannedStatement.ResultColumn> columns,
      @Nullable Filling filling,
      boolean part) {
    BoundQuery declared =
        filling == null ? null : user.describing(() -> withNames(filling.query(), this::bind));
    Double estimatedRows = filling == null ? null : filling.estimatedRows();
    List<String> names = columns.stream().map(PlannedStatement.ResultColumn::label).toList();
    collations.declare(workingTable, types(columns));
    SqlIdentifier rows =
        relations.define(() -> {
          if (columns.isEmpty() && !user.isDescribing()) {
            throw StatementErrors.unsupported(
                item.name,
                "the statement that WITH names "
                    + item.name.getSimple()
                    + " returns nothing to read",
                "give it a RETURNING clause");
          }
          List<RelDataType> types =
              columns.stream()
                  .map(column -> coercion.make().type(column.type(), column.nullable()))
                  .toList();
          BoundQuery shown =
              new BoundQuery(
                  WorkingTable.scan(
                      cluster,
                      workingTable,
                      types,
                      names,
                      estimatedRows,
                      part && relations.arePartsWatched()),
                  names.stream().map(BoundQuery.Output::new).toList());
          return declared == null
              ? shown
              : ResultColumns.withReferences(shown, declared, binder.expressions());
        });
    SqlParserPos position = item.getParserPosition();
    return new SqlWithItem(
        position,
        item.name,
        item.columnList,
        Selects.all(rows),
        SqlLiteral.createBoolean(false, position));
  }

  /**
   * A name for another query that is read as a view is: in the name of its owner.
   *
   * @param checked whether the user needs the privilege to read the view
   * @param barrier whether the query's conditions come before those of its reader
   */
  public SqlIdentifier readingAs(
      ViewDefinition view, SqlNode query, boolean checked, boolean barrier) {
    ViewDefinition other =
        new ViewDefinition(
            view.id(), view.name(), view.sql(), List.of(), view.invoker(), null, barrier);
    return relations.define(
        () -> relations.view(other, query, checked ? user.guard() : user.guardInsideViews()));
  }

  /** A name for a query that contains policies of a table, and so takes that table's scope. */
  public SqlIdentifier plannedInside(TableDefinition table, SqlNode query) {
    return user.inside(table, () -> relations.defineAsNow(query));
  }

  /** The versions of a table's rows that are no longer current, under an alias as a FROM clause. */
  public SqlNode history(TableDefinition table, String alias) {
    return relations.history(table, null, alias);
  }

  /** A name for the rows of a table as a statement on one of its ancestors sees them. */
  public SqlIdentifier asParent(TableDefinition heir, TableDefinition parent) {
    return relations.define(() -> new InheritedRows(relations, user).ofHeir(heir, parent));
  }

  /** Notes a table that the statement changes, before its expressions are planned. */
  public void noteChanged(TableDefinition table) {
    relations.noteChanged(table);
  }

  /** Notes that the statement calls a routine that may change any table. */
  public void noteAnyTableChanges() {
    relations.noteAnyTableChanges();
  }

  /**
   * Whether the plan must be made again after {@link #noteAnyTableChanges}. An inlined function
   * would not see what a routine writes, and a routine would see that a WITH part is read ahead.
   */
  public boolean overlookedRoutines(PhysicalPlan plan) {
    return relations.overlookedRoutines(
        () -> Effects.callsRoutine(plan, FunctionDefinition::isVolatile));
  }

  /** Notes that the privileges for a change were checked when it was planned. */
  public void authorize(ModifyPlan plan) {
    authorized.add(plan);
  }

  /** Whether the privileges for a change have been checked. */
  public boolean isAuthorized(ModifyPlan plan) {
    return authorized.contains(plan);
  }

  /**
   * Binds a query behind the WITH of the whole statement, which stored definitions do not see. What
   * is planned on the way, such as the conditions of a path, does not get that WITH a second time.
   */
  private <T> T withNames(SqlNode query, Function<SqlNode, T> binding) {
    SqlNodeList items = named;
    if (items == null || user.context().definition() != null) {
      return binding.apply(query);
    }
    named = null;
    try {
      return binding.apply(new SqlWith(query.getParserPosition(), items, query));
    } finally {
      named = items;
    }
  }

  @Override
  public PlannedStatement.Query query(SqlNode query) {
    return planned(query, body -> shown(bind(body)));
  }

  /** Plans a query after a change of its bound form. */
  PlannedStatement.Query query(SqlNode query, UnaryOperator<BoundQuery> change) {
    return planned(query, body -> change.apply(shown(bind(body))));
  }

  /** Whether it has read a table that a graph learns from. */
  public boolean readsLearningTable() {
    return relations.readsLearningTable();
  }

  /** Whether a query may call a volatile function. */
  public boolean mayBeVolatile(SqlNode query) {
    return binder.mayBeVolatile(query);
  }

  /** As {@link QueryBinder#notingUncorrelated}. */
  public <T> T notingUncorrelated(Set<SqlNode> queries, Supplier<T> planning) {
    return binder.notingUncorrelated(queries, planning);
  }

  /** Begins a clause of a modification that is planned apart from the others. */
  public Part part() {
    return new Part();
  }

  /** Binds and plans one clause of a modification. */
  public final class Part {
    /** By working table, the queries that run before the clause. */
    private final Map<String, RelNode> before = new LinkedHashMap<>();

    /** Binds something behind the WITH of the whole statement. */
    public <T> T bind(BiFunction<QueryBinder, Scope, T> binding) {
      return relations.collecting(before, () -> bindForRow(binding));
    }

    /** The same for expressions over a row, before which no query can run. */
    public <T> T bindForRow(BiFunction<QueryBinder, Scope, T> binding) {
      Function<Scope, T> body = names -> binding.apply(binder, names);
      Function<SqlNode, T> inside =
          tree ->
              relations.prepared(tree) instanceof SqlWith with
                  ? binder.with(with, body)
                  : body.apply(Scope.root());
      return withNames(SqlNodeList.EMPTY, inside);
    }

    /** The binder of the clause's expressions. */
    public ExpressionBinder expressions() {
      return binder.expressions();
    }

    /** Gives the columns of a working table their collations. */
    public void declare(String workingTable, List<DataType> types) {
      collations.declare(workingTable, types);
    }

    /** The plan of a query whose values stay within the statement. */
    public PlannedStatement.Query intermediate(BoundQuery query) {
      PhysicalPlan plan = plan(before, query.rel());
      return new PlannedStatement.Query(plan, columns(query, plan), parameters());
    }

    /** The plan of a query whose values leave the statement. */
    public PlannedStatement.Query result(BoundQuery query) {
      return intermediate(shown(query));
    }

    /**
     * A projection of a working table as expressions over its row.
     *
     * @param mayCorrelate whether a subquery may run for each row
     * @return null if it must be planned as a query
     */
    public @Nullable Scalars scalars(BoundQuery projection, boolean mayCorrelate) {
      return before.isEmpty()
              && rowExpressions(shown(projection).rel(), mayCorrelate)
                  instanceof List<Expression> values
          ? new Scalars(values, columns(projection, null))
          : null;
    }
  }

  private BoundQuery shown(BoundQuery query) {
    return ResultColumns.shown(query, binder.expressions());
  }

  /** Plans a query whose first columns are stored in columns of some types. */
  public PlannedStatement.Query query(SqlNode query, List<DataType> targets) {
    return planned(
        query, body -> shown(binder.assigned(relations.prepared(body), targets, Scope.root())));
  }

  private PlannedStatement.Query planned(SqlNode query, Function<SqlNode, BoundQuery> binding) {
    return KeptQueries.plan(
        query,
        this,
        body -> {
          Part part = new Part();
          return part.intermediate(
              relations.collecting(part.before, () -> withNames(body, binding)));
        });
  }

  @Override
  public RelNode described(SqlNode query) {
    return user.describing(() -> bind(query)).rel();
  }

  @Override
  public List<PlannedStatement.ResultColumn> columns(SqlNode query) {
    return columns(user.describing(() -> withNames(query, this::bind)), null);
  }

  @Override
  public List<PlannedStatement.ResultColumn> tableColumns(SqlNode query) {
    BoundQuery bound = user.describing(() -> withNames(query, this::bind));
    List<PlannedStatement.ResultColumn> columns =
        columns(bound, null).stream().map(each -> each.withType(each.type().storable())).toList();
    return ResultColumns.unconstrained(columns, bound);
  }

  private List<PlannedStatement.ResultColumn> columns(
      BoundQuery query, @Nullable PhysicalPlan plan) {
    List<PlannedStatement.ResultColumn> columns = ResultColumns.of(query, plan, context.catalog());
    if (!hasCollations()) {
      return columns;
    }
    List<DataType> types = collations.collated(query.rel(), types(columns));
    return IntStream.range(0, types.size())
        .mapToObj(i -> columns.get(i).withType(types.get(i)))
        .toList();
  }

  private static List<DataType> types(List<PlannedStatement.ResultColumn> columns) {
    return columns.stream().map(PlannedStatement.ResultColumn::type).toList();
  }

  @Override
  public ResolvedNames resolvedNames(SqlNode query) {
    try {
      return resolvedNames(query, true);
    } catch (DatabaseException e) {
      // The body of a function may be invalid for the moment. Its callers keep their meaning.
      return resolvedNames(query, false);
    }
  }

  private ResolvedNames resolvedNames(SqlNode query, boolean inlinesFunctions) {
    ResolvedNames names = new ResolvedNames();
    resolve(query, names, inlinesFunctions);
    return names;
  }

  @Override
  public void resolve(SqlNode query, ResolvedNames names, boolean inlinesFunctions) {
    StatementScope scope = new StatementScope(user.context().recordingTo(names), services);
    scope.coercion.recordTo(names);
    scope.binder.expressions().userFunctions().setInlining(inlinesFunctions);
    scope
        .columns(CopyingShuttle.copy(query))
        .forEach(
            column -> names.result.add(new ResolvedNames.Output(column.label(), column.type())));
  }

  @Override
  public QueryPlanning in(PlanningContext other) {
    return new StatementScope(other, services);
  }

  private PhysicalPlan plan(Map<String, RelNode> before, RelNode rel) {
    List<PhysicalPlan.NamedQuery> first = new ArrayList<>();
    before.forEach((name, rows) ->
        first.add(
            new PhysicalPlan.NamedQuery(
                name, plan(hasCollations() ? collations.rewrite(name, rows) : rows))));
    PhysicalPlan plan = plan(collated(rel));
    return first.isEmpty() ? plan : new PhysicalPlan.WithQueries(first, plan);
  }

  private boolean hasCollations() {
    return context.catalog().hasLinguisticColumns() || coercion.make().hasCollation();
  }

  private RelNode collated(RelNode rel) {
    return hasCollations() ? collations.rewrite(rel) : rel;
  }

  private PhysicalPlan plan(RelNode rel) {
    return pipeline().plan(rel);
  }

  private QueryPipeline pipeline() {
    return new QueryPipeline(
        context, services, cluster.getRexBuilder(), binder::accuracyPercent, generated::current);
  }

  @Override
  public Expression expression(SqlNode expression, TableDefinition table, String alias) {
    return scalar(expression, table, alias, false).expressions().getFirst();
  }

  @Override
  public boolean isImmutable(SqlNode expression, TableDefinition table) {
    StatementScope scope = new StatementScope(user.context().withTable(table), services);
    scope.binder.expressions().userFunctions().keepImmutableCalls();
    return Immutability.isImmutable(
        scope
            .scalarsOf(List.of(expression), source(table, table.name().name()), table)
            .expressions()
            .getFirst());
  }

  @Override
  public DataType typeOf(SqlNode expression, TableDefinition table) {
    Scalars planned = scalar(expression, table, table.name().name(), true);
    return planned
        .expressions()
        .getFirst()
        .type()
        .storable()
        .withCollation(planned.columns().getFirst().type().anyCollation());
  }

  private Scalars scalar(SqlNode expression, TableDefinition table, String alias, boolean stored) {
    if (!stored && table.equals(context.catalog().table(table.id()))) {
      return scalarsOf(List.of(expression), source(table, alias), table);
    }

    StatementScope scope = new StatementScope(user.context().withTable(table), services);
    try {
      return scope.scalarsOf(List.of(expression), source(table, alias), table);
    } finally {
      parameterTypes.addAll(scope.parameterTypes);
    }
  }

  @Override
  public Expression storedExpression(SqlNode expression, TableDefinition table) {
    return user.inside(table, () -> expression(expression, table, table.name().name()));
  }

  @Override
  public Expression policyCondition(SqlNode condition, TableDefinition table) {
    return user.inside(table, () -> correlated(condition, table, table.name().name()));
  }

  @Override
  public Expression correlated(SqlNode expression, TableDefinition table, String alias) {
    return user.with(table, 1, () -> scalars(List.of(expression), source(table, alias)))
        .expressions()
        .getFirst();
  }

  /** Plans the default of a column, whose names mean what they mean for its table. */
  public Expression defaultValue(SqlNode value, TableDefinition table) {
    return user.inside(table, () -> scalars(List.of(value), null).expressions().getFirst());
  }

  /** What the generated columns of a table hold, by ordinal. */
  public Map<Integer, Expression> generated(TableDefinition table) {
    return generated.of(table);
  }

  /** Expressions over a FROM clause, and the names and types of the columns that they make. */
  public record Scalars(
      List<Expression> expressions, List<PlannedStatement.ResultColumn> columns) {}

  /**
   * Plans a select list without FROM.
   *
   * @param items select items, {@code *} included
   * @param from the FROM clause that they refer to, or null; column positions of the expressions
   *     are those of its row
   */
  public Scalars scalars(List<SqlNode> items, @Nullable SqlNode from) {
    return scalars(items, from, from != null);
  }

  private Scalars scalars(List<SqlNode> items, @Nullable SqlNode from, boolean mayCorrelate) {
    SqlNode query = withNames(Selects.of(items, from, null), relations::prepared);
    BoundQuery bound =
        query instanceof SqlWith with
            ? binder.with(with, names -> binder.scalars((SqlSelect) with.body, names))
            : binder.scalars((SqlSelect) query, Scope.root());
    RelNode shown = ResultColumns.shown(bound, binder.expressions()).rel();
    if (rowExpressions(shown, mayCorrelate) instanceof List<Expression> expressions) {
      return new Scalars(expressions, columns(bound, null));
    }
    UserFunctions functions = binder.expressions().userFunctions();
    if (!functions.isInlining()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "this subquery is not supported here");
    }
    return functions.withoutInlining(() -> scalars(items, from, false));
  }

  @Override
  public Expression rowExpression(RelNode projection) {
    return Objects.requireNonNull(rowExpressions(projection, true)).getFirst();
  }

  /**
   * The columns of some projections. Null if one has a subquery that would have to run for each
   * row, and may not.
   */
  private @Nullable List<Expression> rowExpressions(RelNode projections, boolean mayCorrelate) {
    QueryPipeline pipeline = pipeline();
    RelNode rewritten = collated(projections);
    List<RexNode> values =
        new ArrayList<>(cluster.getRexBuilder().identityProjects(projections.getRowType()));
    for (RelNode rel = pipeline.withSubqueryParameters(rewritten);
        rel instanceof Project project;
        rel = project.getInput()) {
      values = RelOptUtil.pushPastProject(values, project);
    }
    List<Expression> expressions = new ArrayList<>();
    PlanLowering lowering = pipeline.lowering();
    for (RexNode value : values) {
      boolean correlated = RexUtil.SubQueryFinder.find(value) != null;
      if (correlated && !mayCorrelate) {
        return null;
      }
      expressions.add(
          correlated
              ? PerRowValues.of(
                  rewritten, expressions.size(), "row$" + UUID.randomUUID(), this::plan)
              : lowering.expression(value));
    }
    return expressions;
  }

  /**
   * The same for the rows of a table that the statement changes, regardless of the privilege to
   * read it.
   */
  public Scalars scalarsOf(List<SqlNode> items, SqlNode from, TableDefinition table) {
    return user.with(table, 1, () -> scalars(items, from, false));
  }

  /** A table under an alias, as a FROM clause. */
  public static SqlNode source(TableDefinition table, String alias) {
    return source(table.name(), alias);
  }

  /** A table or a partition under an alias, as a FROM clause. */
  public static SqlNode source(QualifiedName table, String alias) {
    return Trees.as(OnlyName.withPartitions(Trees.name(table)), alias);
  }

  /** The same for rows that are read to be changed. */
  public static SqlNode source(SqlIdentifier table, String alias, RowPolicy.Command command) {
    return Trees.as(PolicyFilters.forCommand(table, command), alias);
  }

  @Override
  public SqlNode toUpdate(TableDefinition table, String alias) {
    return source(Trees.name(table.name()), alias, RowPolicy.Command.UPDATE);
  }

  @Override
  public @Nullable RowConditions policies(TableDefinition table) {
    return RowConditions.of(user.context(), table);
  }

  @Override
  public DataType type(SqlDataTypeSpec type) {
    RelDataType resolved =
        TypeResolver.resolve(type.getTypeNameSpec(), coercion.make(), user.context());
    /* A column keeps the name of an object, as a text. */
    return ObjectNames.isShownAsText(resolved) ? DataType.VARCHAR : TypeMapping.dataType(resolved);
  }
}
