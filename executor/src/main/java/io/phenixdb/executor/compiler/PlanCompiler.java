package io.phenixdb.executor.compiler;

import io.phenixdb.executor.expression.Evaluator;
import io.phenixdb.executor.file.copy.FileScanOperator;
import io.phenixdb.executor.file.copy.RecordsOperator;
import io.phenixdb.executor.function.number.DecimalArithmetic;
import io.phenixdb.executor.operator.CommandOperator;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.FilterOperator;
import io.phenixdb.executor.operator.LimitOperator;
import io.phenixdb.executor.operator.OnceOperator;
import io.phenixdb.executor.operator.Operator;
import io.phenixdb.executor.operator.PlanRunner;
import io.phenixdb.executor.operator.ProfiledOperator;
import io.phenixdb.executor.operator.ProjectOperator;
import io.phenixdb.executor.operator.TenantProbe;
import io.phenixdb.executor.operator.UnionAllOperator;
import io.phenixdb.executor.operator.adaptive.SearchJoins;
import io.phenixdb.executor.operator.aggregate.AggregateOperator;
import io.phenixdb.executor.operator.aggregate.RecursiveUnionOperator;
import io.phenixdb.executor.operator.aggregate.SetOperationOperator;
import io.phenixdb.executor.operator.aggregate.WithQueriesOperator;
import io.phenixdb.executor.operator.aggregate.WorkingTableOperator;
import io.phenixdb.executor.operator.changes.ChangesOperator;
import io.phenixdb.executor.operator.foreign.ForeignScanOperator;
import io.phenixdb.executor.operator.foreign.ForeignServers;
import io.phenixdb.executor.operator.graph.ExpandOperator;
import io.phenixdb.executor.operator.graph.GraphAlgorithmOperator;
import io.phenixdb.executor.operator.graph.PathExpandOperator;
import io.phenixdb.executor.operator.graph.PathProgram;
import io.phenixdb.executor.operator.graph.PatternCountOperator;
import io.phenixdb.executor.operator.graph.PatternMatchOperator;
import io.phenixdb.executor.operator.index.GroupRanges;
import io.phenixdb.executor.operator.index.IndexScanOperator;
import io.phenixdb.executor.operator.index.OrderedScanOperator;
import io.phenixdb.executor.operator.index.SkipScanOperator;
import io.phenixdb.executor.operator.join.AsofFilter;
import io.phenixdb.executor.operator.join.AsofJoinOperator;
import io.phenixdb.executor.operator.join.HashJoinOperator;
import io.phenixdb.executor.operator.join.KeyLookupJoinOperator;
import io.phenixdb.executor.operator.modify.ChargedModification;
import io.phenixdb.executor.operator.modify.LockOperator;
import io.phenixdb.executor.operator.modify.RoutedModification;
import io.phenixdb.executor.operator.program.ApplyOperator;
import io.phenixdb.executor.operator.program.TableFunctionOperator;
import io.phenixdb.executor.operator.scan.KeyLookupOperator;
import io.phenixdb.executor.operator.scan.SampledRuns;
import io.phenixdb.executor.operator.scan.SegmentScanOperator;
import io.phenixdb.executor.operator.scan.SystemScanOperator;
import io.phenixdb.executor.operator.search.RecentFilters;
import io.phenixdb.executor.operator.search.RowFinder;
import io.phenixdb.executor.operator.search.SearchFilter;
import io.phenixdb.executor.operator.shard.ShardGatherOperator;
import io.phenixdb.executor.operator.shard.ShardModification;
import io.phenixdb.executor.operator.sort.SortOperator;
import io.phenixdb.executor.operator.text.TextSearchOperator;
import io.phenixdb.executor.operator.vector.VectorSearchOperator;
import io.phenixdb.executor.operator.verification.CheckedOperator;
import io.phenixdb.executor.operator.verification.PerturbedOperator;
import io.phenixdb.executor.operator.window.WindowOperator;
import io.phenixdb.executor.value.Errors;
import io.phenixdb.planner.catalog.context.OptimizerSettings;
import io.phenixdb.planner.lowering.distribute.PlanTenant;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.physical.AdaptivePlan;
import io.phenixdb.planner.plan.physical.Effects;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.IndexAccess;
import io.phenixdb.planner.plan.physical.JoinKind;
import io.phenixdb.planner.plan.physical.ModifyPlan;
import io.phenixdb.planner.plan.physical.PathAutomaton;
import io.phenixdb.planner.plan.physical.PathOutput;
import io.phenixdb.planner.plan.physical.PathSpecification;
import io.phenixdb.planner.plan.physical.PhysicalPlan;
import io.phenixdb.planner.plan.physical.PlanColumn;
import io.phenixdb.planner.plan.physical.ReferentialUpdate;
import io.phenixdb.planner.plan.physical.RepeatedParts;
import io.phenixdb.planner.plan.physical.ShardGather;
import io.phenixdb.planner.plan.verification.Verification;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Compiles physical plans to operators: the one implementation of {@link PlanRunner}. */
public final class PlanCompiler implements PlanRunner {
  /** The branches of a UNION ALL may hold hash tables of this many rows at the same time. */
  private static final double SMALL_BUILD_ROWS = 20_000;

  private final ExpressionCompiler expressions = new ExpressionCompiler(this::subquery);

  private final Map<PhysicalPlan, CompiledPlan> subqueries = new IdentityHashMap<>();

  /** The repeated parts of the statement that is compiled; null outside of one. */
  private final @Nullable RepeatedParts repeated;

  private final RowPipelines pipelines;

  private final Map<AdaptivePlan.Joins, SearchJoins.Group> searchGroups = new IdentityHashMap<>();

  private final RecentFilters recentFilters;
  private final ForeignServers foreignServers;
  private final Verification verification;
  private final OptimizerSettings settings;

  /** A compiler for any number of statements, of one database. Thread-safe. */
  public PlanCompiler(ForeignServers foreignServers, Verification verification) {
    this.repeated = null;
    this.pipelines = RowPipelines.NONE;
    this.foreignServers = foreignServers;
    this.recentFilters = new RecentFilters();
    this.verification = verification;
    this.settings = OptimizerSettings.DEFAULT;
  }

  private PlanCompiler(
      PlanCompiler ofDatabase, @Nullable PhysicalPlan statement, OptimizerSettings settings) {
    this(
        ofDatabase,
        statement,
        settings,
        statement == null ? RowPipelines.NONE : RowPipelines.of(statement));
  }

  private PlanCompiler(
      PlanCompiler ofDatabase,
      @Nullable PhysicalPlan statement,
      OptimizerSettings settings,
      RowPipelines pipelines) {
    this.repeated = statement == null ? null : RepeatedParts.of(statement);
    this.pipelines = pipelines;
    this.foreignServers = ofDatabase.foreignServers;
    this.recentFilters = ofDatabase.recentFilters;
    this.verification = ofDatabase.verification;
    this.settings = settings;
  }

  @Override
  public PlanRunner under(OptimizerSettings wanted) {
    return wanted.verification() ? new PlanCompiler(this, null, wanted) : this;
  }

  /** The compiler of one statement. */
  private PlanCompiler within(PhysicalPlan statement) {
    return repeated == null ? new PlanCompiler(this, statement, settings) : this;
  }

  /** The input of a modification whose table has triggers; null if they make no difference. */
  @Nullable Operator triggeredInput(ModifyPlan.OfTable change) {
    return RowPipelines.dependsOnTriggers(change)
        ? new PlanCompiler(this, change, settings, new RowPipelines(true))
            .input(change, ReadColumns.all(change.input()))
        : null;
  }

  /** The input of an update that does not read some columns of its table, given by ordinals. */
  Operator inputWithout(ModifyPlan.Update update, int[] ordinals) {
    ReadColumns read =
        ReadColumns.sparing(update.input(), Arrays.stream(ordinals).map(each -> 1 + each));
    return new PlanCompiler(this, update, settings).input(update, read);
  }

  /**
   * A subquery may stand in several places, such as a filter and its bounds, and runs once for all.
   */
  private CompiledPlan subquery(PhysicalPlan plan) {
    if (repeated == null) {
      return compile(plan);
    }
    CompiledPlan compiled = subqueries.get(plan);
    if (compiled == null) {
      compiled = compile(plan);
      subqueries.put(plan, compiled);
    }
    return compiled;
  }

  ForeignServers foreignServers() {
    return foreignServers;
  }

  @Override
  public CompiledPlan compile(PhysicalPlan plan) {
    Operator root = within(plan).operator(plan);
    boolean hidesWrites =
        repeated == null
            && Effects.callsRoutine(plan, FunctionDefinition::isVolatile)
            && (Effects.readsTables(plan)
                || Effects.callsRoutine(plan, function -> !function.isVolatile()));
    return new CompiledPlan(
        plan,
        hidesWrites ? new CommandOperator(root) : root,
        repeated == null ? tenantOf(plan) : TenantProbe.NONE);
  }

  private TenantProbe tenantOf(PhysicalPlan plan) {
    return new TenantProbe(catalog ->
        PlanTenant.of(plan, catalog) instanceof PlanTenant found
            ? new TenantProbe.Source(found.tableId(), expressions.compile(found.value()))
            : null);
  }

  @Override
  public BiFunction<Batch, ExecutionContext, Batch> compile(
      TableDefinition table, ReferentialUpdate plan) {
    return new ModificationCompiler(this, expressions).compile(table, plan);
  }

  @Override
  public Evaluator compile(Expression expression) {
    return expressions.compile(expression);
  }

  @Override
  public CompiledModification compile(ModifyPlan plan) {
    PlanCompiler compiler = within(plan);
    return new ModificationCompiler(compiler, compiler.expressions).compile(plan);
  }

  @Override
  public CompiledModification compile(PlannedStatement.Modification statement) {
    return new ChargedModification(routed(statement), tenantOf(statement.plan()));
  }

  private CompiledModification routed(PlannedStatement.Modification statement) {
    CompiledModification atCoordinator = compile(statement.plan());
    if (!(statement.inShard() instanceof ShardGather gather)) {
      return atCoordinator;
    }
    CompiledModification fragment =
        new PlanCompiler(this, null, settings).compile((ModifyPlan) gather.input());
    return new RoutedModification(
        atCoordinator,
        new ShardModification(gather, fragment, within(statement.plan()).expressions::compile));
  }

  /** The operator of a plan, measured when the execution has a profile. */
  Operator operator(PhysicalPlan plan) {
    return operator(plan, ReadColumns.all(plan));
  }

  /** The same where only some columns are read: the others may hold anything. */
  private Operator operator(PhysicalPlan plan, ReadColumns read) {
    PhysicalPlan first = repeated == null ? null : repeated.first(plan);
    ReadColumns needed = first == null ? read : ReadColumns.all(plan);
    Operator operator = measured(plan, unmeasured(plan, needed));
    if (settings.verification()) {
      operator =
          new CheckedOperator(
              plan,
              verification.claims(plan),
              needed.positions(),
              PerturbedOperator.of(plan, operator, settings.perturbation(), !ThreadBound.by(plan)));
    }
    return first == null ? operator : new OnceOperator(first, operator, types(plan));
  }

  private static Operator measured(PhysicalPlan plan, Operator operator) {
    // Rows take the values of a sequence in their order: such an operator never splits.
    return new ProfiledOperator(plan, ThreadBound.by(plan) ? (Operator) operator::open : operator);
  }

  /** The rows of the first input of an operator, in the batches that it may take. */
  Operator input(PhysicalPlan plan, ReadColumns read) {
    return pipelines.feeding(plan, operator(plan.inputs().getFirst(), read));
  }

  private Operator unmeasured(PhysicalPlan plan, ReadColumns read) {
    if (pipelines.withFilterAbove(plan) instanceof PhysicalPlan.Filter filter) {
      return new FilterOperator(
          pipelines.feeding(plan, operator(filter.input())),
          expressions.compile(filter.condition()));
    }
    return switch (plan) {
      case PhysicalPlan.SegmentScan scan -> read.ofStored(scan(scan, scan, read), scan);
      case PhysicalPlan.IndexScan index -> read.ofStored(indexScan(index, read), index);
      case PhysicalPlan.KeyLookup lookup ->
          read.ofStored(
              new KeyLookupOperator(
                  lookup,
                  read.stored(lookup.tableColumns(), lookup.filter()),
                  expressions.compileAll(lookup.keyValues()),
                  expressions.compileOptional(lookup.filter())),
              lookup);
      case PhysicalPlan.KeyLookupJoin join ->
          new KeyLookupJoinOperator(
              join,
              input(join, read.below(join)),
              expressions.compileAll(join.keyValues()),
              join.range() instanceof IndexAccess range
                  ? new GroupRanges(
                      join.table(), range, join.keyValues().size(), expressions::compile)
                  : null,
              expressions.compileOptional(join.condition()));
      case PhysicalPlan.VectorSearch search ->
          new VectorSearchOperator(
              search,
              operator(search.input()),
              types(search.input()),
              radius(search.radius()),
              expressions::compile,
              this::filter);
      case PhysicalPlan.TextSearch search ->
          new TextSearchOperator(search, expressions::compile, this::operator, filter(search));
      case PhysicalPlan.Expand expand ->
          new ExpandOperator(
              expand,
              operator(expand.input()),
              expressions.compileAll(expand.vertexKey()),
              expressions.compileOptional(expand.condition()));
      case PhysicalPlan.PathExpand expand -> pathExpand(expand);
      case PhysicalPlan.PatternCount count ->
          new PatternCountOperator(count, count.inputs().stream().map(this::operator).toList());
      case PhysicalPlan.PatternMatch match ->
          new PatternMatchOperator(match, match.inputs().stream().map(this::operator).toList());
      case PhysicalPlan.GraphAlgorithm algorithm ->
          new GraphAlgorithmOperator(
              algorithm, arguments(algorithm), this::steps, expressions::compile);
      case PhysicalPlan.Changes changes ->
          new ChangesOperator(
              changes, changes.arguments().stream().map(expressions::compile).toList());
      case PhysicalPlan.SystemScan scan -> new SystemScanOperator(scan, Map.of(), read.positions());
      case PhysicalPlan.FileScan scan -> new FileScanOperator(scan, List.of());
      case PhysicalPlan.ForeignScan scan ->
          new ForeignScanOperator(
              scan,
              expressions.compileAll(scan.parameters()),
              expressions.compileAll(scan.limits()),
              foreignServers);
      case PhysicalPlan.Records records ->
          records.format().equals(PhysicalPlan.Records.BINARY)
              ? operator(records.input())
              : new RecordsOperator(records, operator(records.input()));
      case PhysicalPlan.Values values ->
          ValuesCompiler.compile(
              values, pipelines.isByRow(values) ? 1 : Batch.TARGET_ROWS, expressions);
      case PhysicalPlan.TableFunction function ->
          new TableFunctionOperator(
              input(function, ReadColumns.all(function.input())),
              TableFunctionCalls.compile(function, expressions),
              function.withOrdinality(),
              function.outer(),
              types(function));
      case PhysicalPlan.Filter filter ->
          new FilterOperator(
              filtered(filter, read.below(filter)), expressions.compile(filter.condition()));
      case PhysicalPlan.Project project ->
          new ProjectOperator(
              input(project, read.below(project)),
              read.of(project, typed(project.expressions(), project.columns(), expressions)));
      case PhysicalPlan.HashJoin join ->
          new CatalogLookups(expressions).join(join, hashJoin(join, read));
      case PhysicalPlan.AsofJoin join ->
          new AsofJoinOperator(
              operator(join.left()),
              operator(join.right()),
              join.kind(),
              expressions.compileAll(join.leftKeys()),
              expressions.compileAll(join.rightKeys()),
              join.nullSafe(),
              expressions.compile(join.leftMoment()),
              expressions.compile(join.rightMoment()),
              join.before(),
              join.orEqual(),
              AsofFilter.of(join.condition(), expressions::compile),
              types(join.left()),
              types(join.right()));
      case PhysicalPlan.NestedLoopJoin join ->
          new HashJoinOperator(
              input(join, ReadColumns.all(join.left())),
              operator(join.right()),
              join.kind(),
              List.of(),
              List.of(),
              List.of(),
              expressions.compileOptional(join.condition()),
              new JoinSearchCompiler(expressions).compile(join.search()),
              types(join.left()),
              types(join.right()));
      case PhysicalPlan.Aggregate aggregate ->
          new AggregateOperator(
              aggregateInput(aggregate),
              aggregate.groupBy(),
              aggregate.groupingSets(),
              aggregate.calls(),
              types(aggregate.input()),
              aggregate.notes().estimatedRows());
      case PhysicalPlan.Window window ->
          new WindowOperator(
              operator(window.input()),
              window.partitionBy(),
              window.orderBy(),
              window.calls(),
              types(window.input()));
      case PhysicalPlan.Sort sort ->
          new SortOperator(
              operator(sort.input()),
              sort.keys(),
              expressions.compileOptional(sort.limit()),
              expressions.compileOptional(sort.offset()),
              types(sort.input()));
      case PhysicalPlan.Limit limit ->
          new LimitOperator(
              operator(limit.input()),
              expressions.compileOptional(limit.limit()),
              expressions.compileOptional(limit.offset()));
      case ModifyPlan.Lock lock ->
          new LockOperator(
              lock,
              input(lock, ReadColumns.all(lock.input())),
              expressions.compileOptional(lock.limit()),
              expressions.compileOptional(lock.offset()));
      case PhysicalPlan.UnionAll union ->
          new UnionAllOperator(
              union.inputs().stream().map(this::operator).toList(), types(union), streams(union));
      case PhysicalPlan.RecursiveUnion union ->
          new RecursiveUnionOperator(
              union.name(),
              operator(union.left()),
              operator(union.right()),
              union.distinct(),
              types(union));
      case PhysicalPlan.WorkingTable table -> new WorkingTableOperator(table.name());
      case PhysicalPlan.WithQueries with ->
          new WithQueriesOperator(
              with.queries().stream()
                  .map(query ->
                      new WithQueriesOperator.NamedQuery(
                          query.name(), operator(query.plan()), types(query.plan())))
                  .toList(),
              operator(with.last()));
      case PhysicalPlan.SetOperation operation ->
          new SetOperationOperator(
              operator(operation.left()),
              operator(operation.right()),
              operation.intersect(),
              operation.all(),
              types(operation));
      case PhysicalPlan.Apply apply ->
          new ApplyOperator(
              operator(apply.left()),
              operator(apply.right()),
              apply.kind(),
              apply.enclosingValues(),
              types(apply.right()));
      case AdaptivePlan adaptive -> new AdaptiveCompiler(this, expressions).compile(adaptive);
      case ShardGather gather ->
          new ShardGatherOperator(
              gather,
              new PlanCompiler(this, null, settings).compile(gather.input()),
              expressions::compile);
      case ModifyPlan modify ->
          throw Errors.notSupported("a modification cannot be the input of another operator");
    };
  }

  /** Whether a plan hands on the rows of tables without holding any. */
  private static boolean streams(PhysicalPlan plan) {
    return switch (plan) {
      case PhysicalPlan.SegmentScan _,
          PhysicalPlan.Filter _,
          PhysicalPlan.Project _,
          PhysicalPlan.UnionAll _ ->
          plan.inputs().stream().allMatch(PlanCompiler::streams);
      case PhysicalPlan.HashJoin join ->
          join.kind() == JoinKind.INNER
              && join.right().notes().estimatedRows() <= SMALL_BUILD_ROWS
              && streams(join.left());
      default -> false;
    };
  }

  /** The input of an aggregate; sums take wide decimals as longs where these fit. */
  private Operator aggregateInput(PhysicalPlan.Aggregate aggregate) {
    if (!(aggregate.input() instanceof PhysicalPlan.Project project)) {
      return CatalogLookups.isScan(aggregate.input())
          ? operator(aggregate.input(), ReadColumns.below(aggregate))
          : operator(aggregate.input());
    }
    List<Evaluator> declared = typed(project.expressions(), project.columns(), expressions);
    List<Evaluator> evaluators = new ArrayList<>(declared);
    for (int i = 0; i < evaluators.size(); i++) {
      if (SummedColumns.only(aggregate, i)) {
        evaluators.set(i, DecimalArithmetic.narrowed(evaluators.get(i)));
      }
    }
    Operator input = input(project, ReadColumns.all(project).below(project));
    boolean cheap = evaluators.stream().allMatch(Evaluator::cheap);
    ProjectOperator narrowed = new ProjectOperator(input, evaluators, cheap);
    // A sized projection concatenates its steps, so their columns need the declared form.
    ProjectOperator chosen = narrowed.sized() ? new ProjectOperator(input, declared) : narrowed;
    return measured(project, chosen.withBucketsOf(project.expressions()));
  }

  /** The input of a filter. A scan learns from the condition what it may leave out. */
  private Operator filtered(PhysicalPlan.Filter filter, ReadColumns read) {
    return switch (filter.input()) {
      case PhysicalPlan.SystemScan scan ->
          new CatalogLookups(expressions).scan(scan, filter.condition(), read);
      case PhysicalPlan.FileScan scan ->
          pipelines.feeding(
              filter,
              measured(
                  scan,
                  new FileScanOperator(
                      scan, ranges(FileRanges.of(scan, filter.condition()), expressions))));
      default -> input(filter, read);
    };
  }

  private SegmentScanOperator scan(
      PhysicalPlan.SegmentScan scan, PhysicalPlan counted, ReadColumns read) {
    return new SegmentScanOperator(
        scan,
        counted,
        read.stored(scan.tableColumns(), scan.filter()),
        ranges(scan.ranges(), expressions),
        expressions.compileOptional(scan.filter()),
        SampledRuns.of(scan, expressions::compile),
        read.paths(scan.filter(), expressions));
  }

  private Operator indexScan(PhysicalPlan.IndexScan plan, ReadColumns read) {
    PhysicalPlan.SegmentScan scan = plan.order() == null ? plan.scan() : plan.scan().withRowIds();
    ReadColumns needed = plan.order() == null && plan.skip() == null ? read : ReadColumns.all(scan);
    IndexScanOperator rows =
        new IndexScanOperator(plan, scan(scan, plan, needed), expressions::compile);
    if (plan.skip() != null) {
      return new SkipScanOperator(plan, rows, expressions::compile);
    }
    return plan.order() == null ? rows : new OrderedScanOperator(plan, rows, expressions::compile);
  }

  private @Nullable Evaluator radius(@Nullable Expression radius) {
    return radius == null
        ? null
        : FunctionCompiler.fit(expressions.compile(radius), DataType.DOUBLE);
  }

  private Operator pathExpand(PhysicalPlan.PathExpand expand) {
    PathSpecification path = expand.path();
    List<List<PathProgram.Step>> checks = new ArrayList<>();
    List<PathProgram.Comparison> comparisons = new ArrayList<>();
    if (path.automaton() != null) {
      path.automaton().checks().forEach(check -> checks.add(steps(check.tables())));
      path.automaton().comparisons().forEach(each -> comparisons.add(comparison(each)));
    }
    List<List<PathProgram.Step>> values = new ArrayList<>();
    for (PathOutput output : path.outputs()) {
      values.add(
          output instanceof PathOutput.Aggregate aggregate ? steps(aggregate.values()) : List.of());
    }
    return new PathExpandOperator(
        expand,
        operator(expand.input()),
        types(expand.input()),
        expressions.compileAll(expand.vertexKey()),
        expand.destinationKey() == null ? null : expressions.compileAll(expand.destinationKey()),
        new PathProgram(
            steps(path.steps()),
            checks,
            comparisons,
            expressions.compileAll(expand.given()),
            values));
  }

  private PathProgram.Comparison comparison(PathAutomaton.Comparison comparison) {
    return switch (comparison) {
      case PathAutomaton.Identity identity -> new PathProgram.Comparison(List.of(), null);
      case PathAutomaton.Condition condition ->
          new PathProgram.Comparison(
              condition.values().stream().map(value -> steps(value.tables())).toList(),
              expressions.compile(condition.condition()));
    };
  }

  private List<PathProgram.Step> steps(List<PathSpecification.Step> steps) {
    return steps.stream()
        .map(step ->
            new PathProgram.Step(
                step.table(),
                step.columns(),
                expressions.compileOptional(step.condition()),
                expressions.compileOptional(step.cost())))
        .toList();
  }

  private Map<String, Evaluator> arguments(PhysicalPlan.GraphAlgorithm algorithm) {
    Map<String, Evaluator> arguments = new HashMap<>();
    algorithm
        .arguments()
        .forEach((name, expression) -> arguments.put(name, expressions.compile(expression)));
    return arguments;
  }

  /** See {@link RepeatedParts#first(AdaptivePlan.Joins)}. */
  SearchJoins.@Nullable Group group(AdaptivePlan.Joins joins) {
    return repeated != null && repeated.first(joins) instanceof AdaptivePlan.Joins first
        ? searchGroups.computeIfAbsent(first, _ -> new SearchJoins.Group())
        : null;
  }

  private SearchFilter filter(PhysicalPlan.FilteredSearch search) {
    PhysicalPlan lookup = search.filterAccess().lookup();
    return SearchFilter.of(
        search,
        expressions::compile,
        ranges(search.filterAccess().ranges(), expressions),
        lookup == null ? null : RowFinder.of(lookup, 0, this::operator, expressions::compile),
        recentFilters);
  }

  private static List<SegmentScanOperator.Range> ranges(
      List<PhysicalPlan.Range> ranges, ExpressionCompiler expressions) {
    List<SegmentScanOperator.Range> out = new ArrayList<>();
    for (PhysicalPlan.Range range : ranges) {
      out.add(
          new SegmentScanOperator.Range(
              range.column(),
              expressions.compileOptional(range.lower()),
              expressions.compileOptional(range.upper()),
              expressions.compileOptional(range.spans())));
    }
    return out;
  }

  /** Evaluators of expressions, untyped NULLs given the type of their column. */
  static List<Evaluator> typed(
      List<Expression> row, List<PlanColumn> columns, ExpressionCompiler expressions) {
    List<Evaluator> out = new ArrayList<>();
    for (int i = 0; i < row.size(); i++) {
      Evaluator evaluator = expressions.compile(row.get(i));
      DataType type = columns.get(i).type();
      boolean untyped = evaluator.type().kind() == TypeKind.NULL && type.kind() != TypeKind.NULL;
      out.add(untyped ? FunctionCompiler.cast(evaluator, type) : evaluator);
    }
    return out;
  }

  private HashJoinOperator hashJoin(PhysicalPlan.HashJoin join, ReadColumns read) {
    List<Evaluator> leftKeys = new ArrayList<>();
    List<Evaluator> rightKeys = new ArrayList<>();
    for (int i = 0; i < join.leftKeys().size(); i++) {
      Evaluator left = expressions.compile(join.leftKeys().get(i));
      Evaluator right = expressions.compile(join.rightKeys().get(i));
      DataType common = CommonType.of(left.type(), right.type());
      leftKeys.add(FunctionCompiler.fit(left, common));
      rightKeys.add(FunctionCompiler.fit(right, common));
    }
    ReadColumns built = read.right(join);
    return new HashJoinOperator(
        input(join, read.left(join)),
        built.of(operator(join.right(), built), types(join.right())),
        join.kind(),
        leftKeys,
        rightKeys,
        join.nullSafe(),
        expressions.compileOptional(join.condition()),
        null,
        types(join.left()),
        types(join.right()));
  }

  /** Types of an operator's output columns. */
  static List<DataType> types(PhysicalPlan plan) {
    return PlanColumn.types(plan.columns());
  }
}
