package io.phenixdb.planner.convert;

import io.phenixdb.parser.CanonicalText;
import io.phenixdb.parser.PhenixParser;
import io.phenixdb.parser.tier.TieredTable;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.type.JsonTypeNameSpec;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.catalog.BaseTable;
import io.phenixdb.planner.catalog.CatalogSchemas;
import io.phenixdb.planner.catalog.CatalogWithTable;
import io.phenixdb.planner.catalog.PhenixCatalogReader;
import io.phenixdb.planner.catalog.PlannedTable;
import io.phenixdb.planner.catalog.ReadGuard;
import io.phenixdb.planner.catalog.ReturnedRows;
import io.phenixdb.planner.catalog.ViewTable;
import io.phenixdb.planner.command.PlannedStatement;
import io.phenixdb.planner.estimate.RowCounts;
import io.phenixdb.planner.expression.Expression;
import io.phenixdb.planner.function.ConversionCall;
import io.phenixdb.planner.function.PhenixOperators;
import io.phenixdb.planner.lowering.RelLowering;
import io.phenixdb.planner.lowering.ShownValues;
import io.phenixdb.planner.optimize.QueryOptimizer;
import io.phenixdb.planner.optimize.SubqueryParameters;
import io.phenixdb.planner.physical.ModifyPlan;
import io.phenixdb.planner.physical.PhysicalPlan;
import io.phenixdb.planner.policy.RowConditions;
import io.phenixdb.planner.query.LabelUses;
import io.phenixdb.planner.query.QueryPlanning;
import io.phenixdb.planner.rewrite.SyntaxRewriter;
import io.phenixdb.planner.syntax.Selects;
import io.phenixdb.planner.time.AggregateTexts;
import io.phenixdb.planner.type.PhenixTypeFactory;
import io.phenixdb.planner.type.TypeMapping;
import io.phenixdb.planner.validate.LabelFinder;
import io.phenixdb.planner.validate.PhenixValidator;
import io.phenixdb.storage.access.RowPolicy;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.catalog.SystemVersioning;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.catalog.ViewDefinition;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import io.phenixdb.storage.type.EnumType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.plan.ConventionTraitDef;
import org.apache.calcite.plan.RelOptCluster;
import org.apache.calcite.plan.RelOptTable;
import org.apache.calcite.plan.RelOptUtil;
import org.apache.calcite.plan.volcano.VolcanoPlanner;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.RelRoot;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.hint.HintPredicates;
import org.apache.calcite.rel.hint.HintStrategyTable;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rel.type.RelDataTypeField;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexUtil;
import org.apache.calcite.schema.Table;
import org.apache.calcite.schema.impl.AbstractSchema;
import org.apache.calcite.sql.SqlDataTypeSpec;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlOperatorTable;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlBasicVisitor;
import org.apache.calcite.sql.util.SqlOperatorTables;
import org.apache.calcite.sql2rel.SqlToRelConverter;
import org.jspecify.annotations.Nullable;

/** Plans the queries and expressions of one statement. Confined to one thread. */
public final class StatementScope implements QueryPlanning, RelOptTable.ViewExpander {
  private static final HintStrategyTable HINTS =
      HintStrategyTable.builder()
          .hintStrategy(TieredTable.HINT, HintPredicates.TABLE_SCAN)
          .hintStrategy(PolicyFilters.HINT, HintPredicates.TABLE_SCAN)
          .build();

  private static final SqlToRelConverter.Config CONVERSION =
      SqlToRelConverter.config()
          .withExpand(false)
          .withTrimUnusedFields(false)
          .withRemoveSortInSubQuery(false)
          .withInSubQueryThreshold(Integer.MAX_VALUE)
          // Columns that conversion adds below a join shift those that a subquery's row refers to.
          // Merged projections would be merged twice where a select list has a correlated subquery.
          // Simplified before its subquery is gone, an IN counts as never NULL.
          .withRelBuilderConfigTransform(
              config -> config.withPushJoinCondition(false).withBloat(-1).withSimplify(false))
          .withHintStrategyTable(HINTS);

  private final PlanningContext context;

  private final GeneratedValues generated = new GeneratedValues(this);

  /** What a WITH before the whole statement names; null without one. */
  private @Nullable SqlNodeList named;

  private int workingTables;

  /**
   * The name of the schema for what exists in this statement alone; null until it is needed. It is
   * random, because the statement's text must not name these tables: some bypass a view's WHERE.
   */
  private @Nullable String ownSchema;

  private final Set<ModifyPlan> authorized = Collections.newSetFromMap(new IdentityHashMap<>());

  private final ActingUser user;
  private final GraphSupport graphs;
  private final PhenixTypeFactory types = new PhenixTypeFactory();
  private final CalciteSchema root;
  private final SqlOperatorTable operators;
  private final RelOptCluster cluster;
  private final ParameterTypes parameterTypes = new ParameterTypes();

  /** A scope for one statement. */
  public StatementScope(PlanningContext context, GraphSupport graphs) {
    this.context = context;
    this.user = new ActingUser(context, this::planned);
    this.graphs = graphs;
    ContinuousViews views = new ContinuousViews(context, user, this::planned);
    ReadGuard guard = user.guard();
    this.root =
        CatalogSchemas.root(
            context.catalog(),
            table ->
                table.continuous() == null
                    ? new BaseTable(table, context.statistics(), guard)
                    : views.current(table),
            view ->
                context.catalog().partitioned(view.id()) instanceof TableDefinition table
                    ? new BaseTable(table, context.statistics(), user.guardOfPartition(view))
                    : new ViewTable(view, this::viewRowType, guard),
            guard);
    root.add(AggregateTexts.SCHEMA, views.parts());
    this.operators = SqlOperatorTables.chain(graphs.operators(context), PhenixOperators.table());
    VolcanoPlanner planner = new VolcanoPlanner();
    planner.addRelTraitDef(ConventionTraitDef.INSTANCE);
    planner.setExecutor((builder, constants, reduced) -> reduced.addAll(constants));
    this.cluster = RelOptCluster.create(planner, new PhenixRexBuilder(types));
    this.cluster.setHintStrategies(HINTS);
    this.cluster.setMetadataQuerySupplier(RowCounts::new);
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
    parameterTypes.add(index, type);
  }

  /** What the queries of the statement may read by the names of a WITH; null without one. */
  @Nullable SqlNodeList named() {
    return named;
  }

  void setNamed(@Nullable SqlNodeList items) {
    this.named = items;
  }

  /** Lets the queries that are planned from now on use one more name of a WITH. */
  public void addNamed(SqlWithItem item) {
    List<SqlNode> items = new ArrayList<>(named == null ? List.of() : named);
    items.add(item);
    named = new SqlNodeList(items, item.getParserPosition());
  }

  /** Plans the query of a WITH item, which may read itself, by itself. */
  public PlannedStatement.Query rowsOf(SqlWithItem item) {
    SqlNodeList outer = named;
    addNamed(item);
    try {
      return query(everything(item.name));
    } finally {
      named = outer;
    }
  }

  /** A name for the rows of a WITH item, unique within the statement. */
  public String workingTable(SqlWithItem item) {
    return item.name.getSimple() + "$" + workingTables++;
  }

  /**
   * A WITH item that reads what was computed before.
   *
   * @param workingTable where the rows are
   * @param columns none when there is nothing to read, and then reading is an error
   */
  public SqlWithItem reading(
      SqlWithItem item, String workingTable, List<PlannedStatement.ResultColumn> columns) {
    SqlIdentifier rows = ofStatement(workingTable, new ReturnedRows(item.name, columns));
    SqlParserPos position = item.getParserPosition();
    return new SqlWithItem(
        position,
        item.name,
        item.columnList,
        everything(rows),
        SqlLiteral.createBoolean(false, position));
  }

  /**
   * A name for another query that is read as a view is: in the name of its owner.
   *
   * @param checked whether the user needs the privilege to read the view
   */
  public SqlIdentifier readingAs(ViewDefinition view, SqlNode query, boolean checked) {
    String name = view.name().name() + "$" + workingTables++;
    ViewDefinition other =
        new ViewDefinition(
            view.id(), view.name(), CanonicalText.of(query), List.of(), view.invoker());
    ReadGuard guard = checked ? user.guard() : user.guardInsideViews();
    return ofStatement(name, new ViewTable(other, this::viewRowType, guard));
  }

  /** Notes that the privileges for a change were checked when it was planned. */
  public void authorize(ModifyPlan plan) {
    authorized.add(plan);
  }

  /** Whether the privileges for a change have been checked. */
  public boolean isAuthorized(ModifyPlan plan) {
    return authorized.contains(plan);
  }

  private static SqlSelect everything(SqlIdentifier table) {
    SqlParserPos position = table.getParserPosition();
    return Selects.of(position, SqlNodeList.of(SqlIdentifier.star(position)), table, null);
  }

  /** A query behind the WITH of the whole statement, which stored definitions do not see. */
  private SqlNode withNames(SqlNode query) {
    SqlNodeList items = named;
    if (items == null || user.context().definition() != null) {
      return query;
    }
    if (query instanceof SqlOrderBy orderBy) {
      return new SqlOrderBy(
          orderBy.getParserPosition(),
          withNames(orderBy.query),
          orderBy.orderList,
          orderBy.offset,
          orderBy.fetch);
    }
    // Validation rewrites what it reads: each query gets a copy of its own.
    SqlNodeList copy = CopyingShuttle.copy(items);
    return new SqlWith(query.getParserPosition(), copy, query);
  }

  private PhenixValidator validator(PlanningContext acting) {
    return new PhenixValidator(operators, reader(acting), types);
  }

  private PhenixCatalogReader reader(PlanningContext acting) {
    return new PhenixCatalogReader(
        root,
        acting.searchPath(),
        types,
        name -> {
          TypeDefinition type = acting.findType(name.names);
          return type == null ? types.named(name.names) : types.of(type.type(), true);
        });
  }

  /** A validated query. */
  private record Validated(
      SqlNode node, PhenixValidator validator, PlanningContext acting, int accuracyPercent) {}

  private Validated validate(SqlNode query) {
    SqlNode withoutGraphs = graphs.rewrite(query, user.context(), this);
    SqlNode present =
        Objects.requireNonNull(withoutGraphs.accept(new PastRows(this, user.context())));
    UnaryOperator<SqlNode> patterns = pattern -> graphs.rewrite(pattern, user.context(), this);
    SyntaxRewriter rewriter =
        new SyntaxRewriter(
            validator(user.context()), user.context(), this::rowType, patterns, this);
    SqlNode rewritten = Objects.requireNonNull(present.accept(rewriter));
    PhenixValidator validator = validator(user.context());
    SqlNode valid = validator.validate(rewritten);
    collectParameters(valid, validator);
    return new Validated(valid, validator, user.context(), rewriter.accuracyPercent());
  }

  private void collectParameters(SqlNode node, PhenixValidator validator) {
    node.accept(
        new SqlBasicVisitor<Void>() {
          @Override
          public @Nullable Void visit(SqlDynamicParam parameter) {
            RelDataType type = validator.getValidatedNodeTypeIfKnown(parameter);
            parameterTypes.add(
                parameter.getIndex(),
                type == null ? DataType.VARCHAR : TypeMapping.expressionType(type));
            return null;
          }
        });
  }

  private RelRoot convert(Validated query) {
    SqlToRelConverter converter =
        new SqlToRelConverter(
            this,
            query.validator(),
            reader(query.acting()),
            cluster,
            new WindowStatistics(),
            CONVERSION);
    return converter.convertQuery(query.node(), false, true);
  }

  /** A query whose names are full. */
  RelNode planned(SqlNode query) {
    return convert(validate(CopyingShuttle.copy(query))).rel;
  }

  /** A name for a query of this statement. */
  SqlIdentifier planned(PlannedTable table) {
    return ofStatement("rows$" + workingTables++, table);
  }

  /** A name for a view with another query, which is read in the name of the view's owner. */
  SqlIdentifier planned(ViewDefinition view, SqlNode query) {
    return planned(
        new PlannedTable(
            types -> {
              RelDataTypeFactory.Builder builder = types.builder();
              for (RelDataTypeField field : viewRowType(view, types).getFieldList()) {
                builder.add(
                    field.getName(), types.createTypeWithNullability(field.getType(), true));
              }
              return builder.build();
            },
            () -> {
              user.guard().read(view);
              SqlNode copy = CopyingShuttle.copy(query);
              return user.inside(view, () -> convert(validate(copy)).project());
            }));
  }

  private SqlIdentifier ofStatement(String name, Table table) {
    if (ownSchema == null) {
      ownSchema = "$" + UUID.randomUUID();
      root.add(ownSchema, new AbstractSchema());
    }
    Objects.requireNonNull(root.getSubSchema(ownSchema, true)).add(name, table);
    return new SqlIdentifier(List.of(ownSchema, name), SqlParserPos.ZERO);
  }

  /** A name for a query that is planned as the present user, even from inside a view. */
  SqlIdentifier plannedAsNow(SqlNode query) {
    PlanningContext now = user.context();
    return planned(
        new PlannedTable(
            types -> user.as(now, () -> rowType(query)), () -> user.as(now, () -> planned(query))));
  }

  /** A name for a query that contains policies of a table, and so takes that table's scope. */
  public SqlIdentifier plannedInside(TableDefinition table, SqlNode query) {
    return user.inside(table, () -> plannedAsNow(query));
  }

  /**
   * The versions of a table's rows that are no longer current, under an alias as a FROM clause.
   * Whoever may read the table may read them, as far as its policies let him.
   */
  public SqlNode history(TableDefinition table, String alias) {
    return history(table, null, alias);
  }

  /** The same, within one of its partitions unless that is null. */
  SqlNode history(TableDefinition table, @Nullable ViewDefinition partition, String alias) {
    ReadGuard guard = partition == null ? user.guard() : user.guardOfPartition(partition);
    SystemVersioning versioning = Objects.requireNonNull(table.versioning());
    TableDefinition past =
        Objects.requireNonNull(context.catalog().table(versioning.historyTableId()));
    BaseTable rows = new BaseTable(past, context.statistics(), user.guardOfParts(table, guard));
    return SqlStdOperatorTable.AS.createCall(
        SqlParserPos.ZERO,
        ofStatement("history$" + workingTables++, rows),
        new SqlIdentifier(alias, SqlParserPos.ZERO));
  }

  @Override
  public PlannedStatement.Query query(SqlNode query) {
    PlannedStatement.Query kept = KeptQueries.plan(query, this);
    if (kept != null) {
      return kept;
    }
    Validated validated = validate(withNames(query));
    RelRoot converted = convert(validated);
    RelNode rows = converted.project();
    PhysicalPlan plan = ShownValues.of(plan(rows, validated.accuracyPercent()), rows.getRowType());
    return new PlannedStatement.Query(
        plan,
        ResultColumns.of(validated.node(), validated.validator(), plan, context),
        parameters());
  }

  @Override
  public List<PlannedStatement.ResultColumn> columns(SqlNode query) {
    // Validation rewrites a query with an order: it works once, and the caller plans the query yet.
    SqlNode validatedOnly =
        query.getKind() == SqlKind.ORDER_BY ? CopyingShuttle.copy(query) : query;
    Validated validated = validate(withNames(validatedOnly));
    return ResultColumns.of(validated.node(), validated.validator(), null, context);
  }

  @Override
  public LabelUses labelUses(SqlNode query, EnumType enumeration) {
    Validated validated = validate(query);
    return LabelFinder.in(validated.node(), validated.validator(), enumeration);
  }

  @Override
  public QueryPlanning in(PlanningContext other) {
    return new StatementScope(other, graphs);
  }

  private RelDataType rowType(SqlNode query) {
    Validated validated = validate(CopyingShuttle.copy(query));
    return validated.validator().getValidatedNodeType(validated.node());
  }

  private PhysicalPlan plan(RelNode rel, int accuracyPercent) {
    SubqueryParameters subqueries = new SubqueryParameters();
    RelNode extracted = subqueries.extract(rel);
    RelNode optimized = new QueryOptimizer(context, graphs.rules(context)).optimize(extracted);
    return lowering(subqueries, accuracyPercent).lower(optimized);
  }

  private RelLowering lowering(SubqueryParameters subqueries, int accuracyPercent) {
    return new RelLowering(
        context,
        cluster.getRexBuilder(),
        accuracyPercent,
        index ->
            SubqueryParameters.isSubquery(index)
                ? subquery(subqueries.get(index), accuracyPercent)
                : null,
        this::generated);
  }

  private Expression subquery(RexSubQuery subquery, int accuracyPercent) {
    PhysicalPlan plan = plan(subquery.rel, accuracyPercent);
    return subquery.getKind() == SqlKind.EXISTS
        ? new Expression.ExistsSubquery(plan)
        : new Expression.ScalarSubquery(plan, TypeMapping.expressionType(subquery.getType()));
  }

  @Override
  public Expression expression(SqlNode expression, TableDefinition table, String alias) {
    if (table.equals(context.catalog().table(table.id()))) {
      return scalarsOf(List.of(expression), source(table, alias), table).expressions().getFirst();
    }
    CatalogWithTable catalog = new CatalogWithTable(context.catalog(), table);
    StatementScope scope = new StatementScope(user.context().withTable(catalog), graphs);
    try {
      return scope
          .scalarsOf(List.of(expression), source(table, alias), table)
          .expressions()
          .getFirst();
    } finally {
      parameterTypes.addAll(scope.parameterTypes);
    }
  }

  @Override
  public Expression storedExpression(SqlNode expression, TableDefinition table) {
    return user.inside(table, () -> expression(expression, table, table.name().name()));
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
   * Plans a select list by itself.
   *
   * @param items select items, {@code *} included
   * @param from the FROM clause that they refer to, or null; column positions of the expressions
   *     are those of its row
   */
  public Scalars scalars(List<SqlNode> items, @Nullable SqlNode from) {
    return scalars(items, from, Supplier::get);
  }

  private Scalars scalars(
      List<SqlNode> items,
      @Nullable SqlNode from,
      Function<Supplier<RelRoot>, RelRoot> conversion) {
    SqlSelect select =
        Selects.of(SqlParserPos.ZERO, new SqlNodeList(items, SqlParserPos.ZERO), from, null);
    Validated validated = validate(withNames(select));
    SubqueryParameters subqueries = new SubqueryParameters();
    RelNode rel = subqueries.extract(conversion.apply(() -> convert(validated)).project());
    List<RexNode> projects =
        new ArrayList<>(cluster.getRexBuilder().identityProjects(rel.getRowType()));
    while (rel instanceof Project project) {
      projects = RelOptUtil.pushPastProject(projects, project);
      rel = project.getInput();
    }
    if (projects.stream().anyMatch(node -> RexUtil.SubQueryFinder.find(node) != null)) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED, "a correlated subquery is not supported here");
    }
    RelLowering lowering = lowering(subqueries, validated.accuracyPercent());
    List<Expression> expressions = new ArrayList<>();
    projects.forEach(node -> expressions.add(lowering.expression(node)));
    return new Scalars(
        expressions, ResultColumns.of(validated.node(), validated.validator(), null, context));
  }

  /** The same for the rows of a table that the statement changes, whoever may read it. */
  public Scalars scalarsOf(List<SqlNode> items, SqlNode from, TableDefinition table) {
    int scans = from instanceof SqlJoin ? 2 : 1; // the new and the old row
    return scalars(items, from, conversion -> user.with(table, scans, conversion));
  }

  /** A table under an alias, as a FROM clause. */
  public static SqlNode source(TableDefinition table, String alias) {
    return source(table.name(), alias);
  }

  /** A table or a partition under an alias, as a FROM clause. */
  public static SqlNode source(QualifiedName table, String alias) {
    return SqlStdOperatorTable.AS.createCall(
        SqlParserPos.ZERO, name(table), new SqlIdentifier(alias, SqlParserPos.ZERO));
  }

  /** The same for rows that are read to be changed. */
  public static SqlNode source(QualifiedName table, String alias, RowPolicy.Command command) {
    return SqlStdOperatorTable.AS.createCall(
        SqlParserPos.ZERO,
        PolicyFilters.forCommand(name(table), command),
        new SqlIdentifier(alias, SqlParserPos.ZERO));
  }

  private static SqlIdentifier name(QualifiedName table) {
    return new SqlIdentifier(List.of(table.schema(), table.name()), SqlParserPos.ZERO);
  }

  @Override
  public @Nullable RowConditions policies(TableDefinition table) {
    return RowConditions.of(user.context(), table);
  }

  @Override
  public DataType type(SqlDataTypeSpec type) {
    DataType anyDecimal = ConversionCall.anyDecimal(type.getTypeNameSpec());
    if (anyDecimal != null) {
      return anyDecimal;
    }
    if (type.getTypeNameSpec() instanceof JsonTypeNameSpec json) {
      return json.isOrdered() ? DataType.JSONB : DataType.JSON;
    }
    RelDataType derived = type.deriveType(validator(user.context()));
    // A column keeps the name of an object, as a text.
    return ShownValues.isText(derived) ? DataType.VARCHAR : TypeMapping.dataType(derived);
  }

  @Override
  public RelRoot expandView(
      RelDataType rowType,
      String queryString,
      List<String> schemaPath,
      @Nullable List<String> viewPath) {
    ViewDefinition view =
        viewPath == null
            ? null
            : context.catalog().view(new QualifiedName(viewPath.get(0), viewPath.get(1)));
    RelRoot root = user.inside(view, () -> convert(validate(PhenixParser.parseQuery(queryString))));
    // Without the columns that it is ordered by alone.
    return RelRoot.of(root.project(), root.kind);
  }

  private RelDataType viewRowType(ViewDefinition view, RelDataTypeFactory factory) {
    Validated validated = user.inside(view, () -> validate(PhenixParser.parseQuery(view.sql())));
    RelDataType rowType = validated.validator().getValidatedNodeType(validated.node());
    if (view.columnNames().isEmpty()) {
      return rowType;
    }
    RelDataTypeFactory.Builder builder = factory.builder();
    for (int i = 0; i < rowType.getFieldCount(); i++) {
      RelDataTypeField field = rowType.getFieldList().get(i);
      builder.add(
          i < view.columnNames().size() ? view.columnNames().get(i) : field.getName(),
          field.getType());
    }
    return builder.build();
  }
}
