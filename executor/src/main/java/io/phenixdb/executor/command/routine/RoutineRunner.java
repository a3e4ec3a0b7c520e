package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.Routines;
import io.phenixdb.executor.operator.Triggers;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.value.BoxedValues;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.rewrite.time.PartitionConditions;
import io.phenixdb.storage.catalog.Binding;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.access.SecuredObject;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.batch.ColumnVector;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the functions, procedures and triggers of one statement. Confined to the statement's thread.
 */
public final class RoutineRunner implements Routines {
  /** Calls within calls; the Java stack has room for these. */
  private static final int MAX_DEPTH = 150;

  /** How often a statement runs that loses races. */
  private static final int MAX_RUNS = 1_000;

  private final RoutineHost host;
  private final RoutineCache cache;
  private final RoutineCursors cursors;
  private final TriggerRelations relations;
  final CallStack stack = new CallStack();
  private int triggerDepth;
  private @Nullable RoutineEnvironment environment;

  /** The lost race that a statement has given up on, which the statements around it pass on. */
  private @Nullable DatabaseException abandoned;

  /** A runner for a statement. */
  public RoutineRunner(RoutineHost host, RoutineCache cache) {
    this.host = host;
    this.relations = new TriggerRelations(this);
    this.cache = cache;
    this.cursors = new RoutineCursors(host);
  }

  /** The environment that holds now. */
  RoutineEnvironment environment() {
    if (environment == null || !environment.holds()) {
      environment = new RoutineEnvironment(host, cache);
    }
    return environment;
  }

  /** See {@link RoutineEnvironment#forgetContext}. */
  void forgetContext() {
    if (environment != null) {
      environment.forgetContext();
    }
  }

  @Override
  public Triggers triggers() {
    return host.transaction().catalog().triggers().isEmpty()
        ? Triggers.NONE
        : new TriggerQueue(this, host);
  }

  @Override
  public @Nullable Object call(
      InterpretedFunction function,
      @Nullable Object[] arguments,
      IntFunction<DataType> types,
      DataType type) {
    FunctionDefinition definition = function.definition();
    if (function.shape() == InterpretedFunction.Shape.FOLD) {
      Statements statements =
          new Statements(this, host, cache, new Frame(function, definition.id(), false));
      return arguments[1] instanceof Object[] rows
          ? new AggregateFold(definition, type, host.transaction().catalog(), statements)
              .over(arguments[0], rows)
          : arguments[0];
    }
    boolean skipped = definition.strict() && Arrays.asList(arguments).contains(null);
    List<Row> rows =
        skipped ? List.of() : invoke(new Frame(function, definition.id(), false), arguments, types);
    ExecutionContext context = environment().context();
    if (!skipped && FunctionDefinition.VOID.equals(definition.result())) {
      DeclaredType.Row nothing =
          new DeclaredType.Row(List.of(new DeclaredType.Field("", DataType.VARCHAR)));
      // PostgreSQL's functions in SQL return NULL, and the others an empty value.
      boolean isNull = definition.language() == FunctionDefinition.Language.SQL;
      rows = List.of(new Row(nothing, new @Nullable Object[] {isNull ? null : new byte[0]}));
    }
    if (type.component() instanceof DataType element
        && element.row() instanceof RowType listed
        && RoutineTypes.isRecord(String.valueOf(definition.result()))
        && definition.outputs().isEmpty()
        && definition.language() == FunctionDefinition.Language.PLPGSQL) {
      rows =
          rows.stream()
              .map(row ->
                  row.values() == null
                      ? row
                      : row.fitted(DeclaredType.Row.of(listed), true, context))
              .toList();
    }
    return switch (function.shape()) {
      case VALUE, FOLD -> rows.isEmpty() ? null : value(rows.getFirst(), type, context);
      case VALUES ->
          rows.isEmpty() && !definition.rows()
              ? new @Nullable Object[] {null}
              : values(rows, requireNonNull(type.component()), context);
    };
  }

  private static @Nullable Object[] values(
      List<Row> rows, DataType type, ExecutionContext context) {
    DeclaredType.Row fields = type.row() instanceof RowType row ? DeclaredType.Row.of(row) : null;
    @Nullable Object[] values = new @Nullable Object[rows.size()];
    for (int i = 0; i < values.length; i++) {
      Row row = rows.get(i).orNulls();
      values[i] =
          fields != null && row.width() == fields.fields().size() && !isSingle(row, type)
              ? RowCodec.box(row.valuesAs(fields, context), type)
              : value(row, type, context);
    }
    return values;
  }

  private static @Nullable Object value(Row row, DataType type, ExecutionContext context) {
    if (row.values() == null) {
      return null;
    }
    return (isSingle(row, type) ? row.get(0) : row.packed()).as(type, context);
  }

  /** Whether the only column of a row is the value of a type, and not a field of that value. */
  private static boolean isSingle(Row row, DataType type) {
    if (row.width() != 1) {
      return false;
    }
    DataType column = row.get(0).type();
    return !(type.row() instanceof RowType wanted)
        || (column.row() != null && !wanted.types().equals(List.of(column)));
  }

  /**
   * Runs CALL or DO.
   *
   * @param topLevel whether it may end the transaction
   */
  public Outcome run(Command.RunProcedure call, @Nullable Object[] parameters, boolean topLevel) {
    @Nullable Object[] arguments = new @Nullable Object[0];
    if (call.arguments() instanceof PlannedStatement.Query query) {
      ExecutionContext context = host.execution(parameters);
      context.keepToThread();
      try (BatchCursor cursor = cache.compile(query).open(context)) {
        arguments = Row.values(requireNonNull(cursor.next()), 0);
      }
    }
    FunctionDefinition definition = call.procedure().definition();
    // A built-in procedure has no id either, but its body tells its plans apart.
    boolean isBlock = definition.id() == 0 && !definition.traits().procedure();
    List<Row> rows =
        invoke(
            new Frame(
                call.procedure(), isBlock ? RoutineCache.ANONYMOUS : definition.id(), topLevel),
            arguments,
            i -> requireNonNull(call.arguments()).columns().get(i).type());
    if (call.columns().isEmpty()) {
      return Outcome.DONE;
    }
    ColumnVector[] columns =
        rows.getFirst().all().stream()
            .map(value -> BoxedValues.repeat(value.type(), value.boxed(), 1))
            .toArray(ColumnVector[]::new);
    return Outcome.rows(List.of(Batch.of(1, columns)));
  }

  private List<Row> invoke(Frame frame, @Nullable Object[] arguments, IntFunction<DataType> types) {
    FunctionDefinition function = frame.definition();
    Statements statements = new Statements(this, host, cache, frame);
    CompiledRoutine compiled = statements.compiled();
    Scope scope = compiled.scope(function.name().name(), compiled.body().conflict(), Map.of());
    List<Supplier<Value>> outputs = new ArrayList<>();
    List<DeclaredType.Field> fields = new ArrayList<>();
    for (CompiledRoutine.Formal formal : compiled.formals()) {
      FunctionDefinition.Parameter parameter = formal.parameter();
      int position = formal.argument();
      Value argument = position < 0 ? null : new Value(types.apply(position), arguments[position]);
      Variable variable = variable(function, parameter, argument, statements);
      statements.constrain(variable, parameter.type());
      if (argument != null) {
        variable.restrict(false, false);
      }
      if (formal.alias() instanceof String alias) {
        scope.declare(alias, variable);
        scope.declare(parameter.name(), variable);
      }
      if (formal.isOutput()) {
        outputs.add(variable::whole);
        fields.add(new DeclaredType.Field(parameter.name(), variable.whole().type()));
      }
    }
    DeclaredType result =
        fields.isEmpty()
            ? statements.type(requireNonNull(function.result()))
            : new DeclaredType.Row(fields);
    List<Row> rows = interpret(frame, statements, scope, new Results(result, outputs, statements));
    Consumer<Value> constraints =
        fields.isEmpty()
            ? statements.constraints(requireNonNull(function.result()))
            : Variable.UNCONSTRAINED;
    if (!constraints.equals(Variable.UNCONSTRAINED)) {
      rows.forEach(row ->
          constraints.accept(result instanceof DeclaredType.Row ? row.packed() : row.get(0)));
    }
    return rows;
  }

  private Variable variable(
      FunctionDefinition function,
      FunctionDefinition.Parameter parameter,
      @Nullable Value argument,
      Statements statements) {
    Object value = argument == null ? null : argument.boxed();
    return switch (statements.type(parameter.type())) {
      // As in PostgreSQL, an array parameter takes any number of dimensions.
      case DeclaredType.Scalar scalar
          when argument != null && argument.type().dimensions() > scalar.type().dimensions() ->
          new Variable.Scalar(parameter.name(), new DeclaredType.Scalar(argument.type()), value);
      case DeclaredType.Scalar scalar
          when value != null && scalar.reference() instanceof PostgresType reference -> {
        Value oid = statements.identified(new Value(scalar.type(), value), reference);
        yield new Variable.Scalar(
            parameter.name(),
            scalar,
            inside(function, statements, () -> statements.named(oid, reference)).boxed());
      }
      case DeclaredType.Scalar scalar -> new Variable.Scalar(parameter.name(), scalar, value);
      case DeclaredType.Row row -> {
        Variable.Fields fields = new Variable.Fields(parameter.name(), row);
        if (argument != null) {
          fields.assign(argument, statements.context());
        }
        yield fields;
      }
    };
  }

  private List<Row> interpret(Frame frame, Statements statements, Scope scope, Results results) {
    FunctionDefinition function = frame.definition();
    Body body = statements.compiled().body();
    stack.frames.add(frame);
    try (results;
        scope;
        var _ = statements.withOwnSnapshots()) {
      if (stack.frames.size() > MAX_DEPTH) {
        throw new DatabaseException(
            SqlState.STATEMENT_TOO_COMPLEX,
            "functions and triggers call each other deeper than "
                + MAX_DEPTH
                + " levels, at "
                + function.name().name());
      }
      return inside(
          function,
          statements,
          () -> {
            new Interpreter(host, frame, statements, results, cursors, stack).run(body, scope);
            return results.rows();
          });
    } catch (DatabaseException error) {
      var _ = stack.origin(error);
      throw error;
    } finally {
      stack.frames.removeLast();
    }
  }

  /** Does something with the user and the settings of a routine. */
  private <T> T inside(FunctionDefinition function, Statements statements, Supplier<T> work) {
    FunctionDefinition.Options options = function.traits();
    if (!options.definer() && options.settings().isEmpty()) {
      return work.get();
    }
    SecuredObject object = SecuredObject.of(SecuredObject.Kind.FUNCTION, function.id());
    String user = options.definer() ? host.transaction().catalog().access().owner(object) : null;
    statements.unlink();
    try {
      return host.as(user, options.settings(), work);
    } finally {
      statements.unlink();
    }
  }

  /** Fires a trigger as the role that has deferred it, unless it has been dropped since. */
  public void fire(TriggerCall call, String role) {
    if (host.transaction().catalog().triggers().contains(call.trigger())) {
      var _ =
          host.as(
              role.equals(host.planning().user()) ? null : role,
              Map.of(),
              () -> fire(call, Map.of()) != null);
    }
  }

  /** Whether the row is in the trigger's partition, if it has one, and its WHEN holds. */
  boolean applies(TriggerCall call) {
    long partitionId = call.trigger().traits().partitionId();
    if (partitionId != 0 && call.trigger().eachRow() && !isIn(call, partitionId)) {
      return false;
    }
    for (long disabled : call.trigger().disabledPartitions()) {
      if (call.table().partitioning() != null
          && call.table().partitioning().ofView(disabled) != null
          && isIn(call, disabled)) {
        return false;
      }
    }
    return meetsCondition(call);
  }

  boolean meetsCondition(TriggerCall call) {
    return !(call.trigger().condition() instanceof String condition)
        || holds(call, condition, catalog -> catalog.binding(call.table().id(), condition));
  }

  boolean isIn(TriggerCall call, long partitionId) {
    PartitionConditions conditions = new PartitionConditions(call.table());
    return holds(call, conditions.within(partitionId, call.rowVariable()), conditions::binding);
  }

  /** Evaluates a condition over OLD and NEW. */
  boolean holds(TriggerCall call, String condition, Function<Catalog, @Nullable Binding> binding) {
    Statements statements = overRows(call, binding);
    return statements.holds(Sql.ofExpression(condition, -1), rowsOf(call, statements));
  }

  /** The variables of an expression that reads only OLD and NEW. */
  Scope rowsOf(TriggerCall call, Statements statements) {
    ExecutionContext context = statements.context();
    return environment()
        .link(call)
        .variables(call.trigger().relationId(), context)
        .declareIn(
            statements.compiled().scope("", VariableConflict.ERROR, Map.of()), call, context);
  }

  /** Runs the stored expressions of a trigger's table over OLD and NEW. */
  Statements overRows(TriggerCall call, Function<Catalog, @Nullable Binding> binding) {
    return new Statements(this, host, cache, environment().link(call).overRows(binding));
  }

  /**
   * Fires a trigger.
   *
   * @param tables its transition tables
   * @return the row that its function returns, without hidden columns; null for NULL
   */
  @Nullable Row fire(TriggerCall call, Map<String, Rows> tables) {
    LinkedTrigger trigger = environment().link(call);
    Frame frame = trigger.frame();
    Statements statements = new Statements(this, host, cache, frame);
    long relationId = relations.of(call, frame.definition().body());
    CompiledRoutine compiled = statements.compiled();
    TriggerVariables variables = trigger.variables(relationId, statements.context());
    Scope scope =
        variables.declareIn(
            compiled.scope("", compiled.body().conflict(), tables), call, statements.context());
    boolean counts = call.trigger().before() && call.trigger().eachRow();
    triggerDepth++;
    try {
      List<Row> rows =
          interpret(
              frame,
              statements,
              scope,
              new Results(
                  counts ? variables.rowType() : DeclaredType.Row.RECORD, List.of(), statements));
      return rows.isEmpty() || rows.getFirst().values() == null ? null : rows.getFirst();
    } finally {
      triggerDepth--;
    }
  }

  /** Runs a referential action, which counts as a trigger in PostgreSQL. */
  void asTrigger(Runnable action) {
    triggerDepth++;
    try {
      action.run();
    } finally {
      triggerDepth--;
    }
  }

  @Override
  public int triggerDepth() {
    return triggerDepth;
  }

  /** Whether a statement should run again after a failure of its n-th run. */
  @SuppressWarnings("ReferenceEquality")
  boolean shouldRerun(DatabaseException failure, int run) {
    if (run == MAX_RUNS) {
      abandoned = failure;
    }
    return failure.state() == SqlState.SERIALIZATION_FAILURE && failure != abandoned;
  }
}
