package io.phenixdb.executor.command.routine;

import static io.phenixdb.executor.command.routine.RoutineSql.ALL_ROWS;
import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.monitor.workload.SessionCounters;
import io.phenixdb.executor.monitor.workload.StatementTracker;
import io.phenixdb.executor.operator.CommandScope;
import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.catalog.system.PostgresType;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.plan.command.PlannedStatement;
import io.phenixdb.planner.plan.command.StatementTag;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.TypeDefinition;
import io.phenixdb.storage.column.batch.Batch;
import io.phenixdb.storage.column.batch.BatchCursor;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.RowType;
import io.phenixdb.storage.engine.Transaction;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the SQL of one call of a routine. Confined to the statement's thread. */
final class Statements {

  private final RoutineRunner routines;
  private final RoutineHost host;
  private final RoutineCache cache;
  private final Frame frame;

  /** Whether the body of a volatile routine runs. */
  private boolean ownSnapshots;

  /** Whether the snapshot of the calling statement has been saved. */
  private boolean saved;

  /** Shows the writes that the calling statement hides from itself; null until that is needed. */
  private @Nullable CommandScope ownWrites;

  /** Null when the environment may have changed since it was last needed. */
  private @Nullable LinkedRoutine linked;

  /** Ends {@link #withOwnSnapshots}. */
  interface SnapshotScope extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * What a statement has done.
   *
   * @param type of its rows; without fields where it has none
   * @param count how many rows it has changed or, for a query, given
   */
  record Done(PlannedStatement statement, DeclaredType.Row type, long count) {
    boolean changes() {
      return !StatementTag.of(statement).equals(StatementTag.SELECT);
    }

    /** Returns itself; 42601 for a statement that has no rows to return. */
    Done withRows() {
      if (type.fields().isEmpty()) {
        throw new DatabaseException(
            SqlState.SYNTAX_ERROR, "a statement that returns rows is needed");
      }
      return this;
    }
  }

  /** Takes the rows of a statement. */
  interface Receiver {
    /** Takes some rows; tells whether it wants more. */
    boolean take(DeclaredType.Row type, Batch rows);
  }

  Statements(RoutineRunner routines, RoutineHost host, RoutineCache cache, Frame frame) {
    this.routines = routines;
    this.host = host;
    this.cache = cache;
    this.frame = frame;
  }

  /**
   * At READ COMMITTED, gives each statement of a volatile routine a new snapshot. The calling
   * statement keeps its own.
   */
  SnapshotScope withOwnSnapshots() {
    ownSnapshots = frame.writes();
    unlink();
    return () -> {
      unlink();
      ownSnapshots = false;
      if (ownWrites != null) {
        ownWrites.close();
        ownWrites = null;
      }
      if (saved) {
        saved = false;
        host.transaction().restoreSnapshot();
      }
    };
  }

  private void takeSnapshot() {
    if (!saved && !frame.isTopLevel()) {
      host.transaction().saveSnapshot();
      saved = true;
    }
    host.transaction().startStatement();
    unlink();
  }

  RoutineRunner routines() {
    return routines;
  }

  /** A context for conversions and temporary rows. */
  ExecutionContext context() {
    return linked().environment.context();
  }

  private LinkedRoutine linked() {
    if (linked == null) {
      linked = routines.environment().link(frame);
    }
    return linked;
  }

  CompiledRoutine compiled() {
    return linked().compiled;
  }

  /** Called when settings, definitions or the transaction may have changed. */
  void unlink() {
    linked = null;
  }

  /** Called when rows may have changed too. */
  void invalidate() {
    unlink();
    routines.forgetContext();
  }

  DeclaredType type(String text) {
    return linked().type(text, frame);
  }

  /** Refuses the values that a declared type does not allow, if it is a domain. */
  Consumer<Value> constraints(String type) {
    if (!linked().isDomain(type, frame)) {
      return Variable.UNCONSTRAINED;
    }
    return checkOf(TypeReference.Collated.of(type).type());
  }

  private Consumer<Value> checkOf(String domain) {
    Sql cast = Sql.ofExpression("CAST($1 AS " + domain + ")", 0);
    return value -> {
      var _ = applied(cast, value);
    };
  }

  private Value applied(Sql expression, Value argument) {
    Scope scope = compiled().scope("", VariableConflict.ERROR, Map.of());
    scope.declare("$1", argument);
    return value(expression, scope);
  }

  /** An OID or a name as a type such as {@code regclass} shows it; other values as they are. */
  Value named(Value value, @Nullable PostgresType reference) {
    return reference == null ? value : lookedUp(value, reference, "");
  }

  /** The OID of an object as a text, which means that object under any search path. */
  Value identified(Value value, PostgresType reference) {
    return lookedUp(value, reference, "::oid");
  }

  /** The name of an object that has been dropped stays as it is. */
  private Value lookedUp(Value value, PostgresType reference, String cast) {
    String sql = "COALESCE(TRY_CAST($1::text AS %s)%s::text, $1::text)";
    return applied(Sql.ofExpression(sql.formatted(reference.typeName(), cast), 0), value);
  }

  /** Has a variable check the domain of its declared type, and the domains of its fields. */
  void constrain(Variable variable, String type) {
    variable.constraints = constraints(type);
    if (variable instanceof Variable.Fields row && row.type().named() instanceof RowType named) {
      for (RowType.Field field : named.fields()) {
        if (host.transaction().catalog().type(field.domainId()) instanceof TypeDefinition domain) {
          String name =
              Identifiers.text(domain.name().schema())
                  + "."
                  + Identifiers.text(domain.name().name());
          row.field(field.name()).constraints =
              checkOf(name + "[]".repeat(Math.max(0, domain.dimensionsAbove(field.type()))));
        }
      }
    }
  }

  Body body(FunctionDefinition function) {
    return cache.compiled(function).body();
  }

  /** The name of a routine with the types of its arguments; a rollback may have dropped it. */
  String signature(FunctionDefinition function) {
    return host.transaction().catalog().function(function.id()) == null
        ? function.name().name()
            + (function.id() == 0
                ? ""
                : function.inputs().stream()
                    .map(FunctionDefinition.Parameter::type)
                    .collect(Collectors.joining(",", "(", ")")))
        : requireNonNull(
            named(Value.of(ObjectIds.of(function.id())), PostgresType.REGPROCEDURE)
                .text(context()));
  }

  /** An expression that has been evaluated before and needs no statement; else null. */
  @Nullable ScalarExpression planned(Sql expression, Scope scope) {
    return linked().expression(expression, frame, scope);
  }

  /** The value of an expression. */
  Value value(Sql expression, Scope scope) {
    return evaluated(linked().expression(expression, frame, scope), scope) instanceof Value value
        ? value
        : queriedValue(expression, scope);
  }

  /**
   * Null if the expression needs a statement, such as for the snapshot of a routine that it calls.
   */
  private @Nullable Value evaluated(@Nullable ScalarExpression expression, Scope scope) {
    if (expression == null
        || (ownSnapshots && expression.callsRoutine())
        || !(expression.parameters(scope) instanceof Object[] parameters)) {
      return null;
    }
    try {
      return expression.evaluate(parameters, context());
    } finally {
      if (expression.mayHaveEffects()) {
        invalidate();
      }
    }
  }

  /**
   * What an expression appends to a variable; null, with nothing evaluated, for any other value.
   */
  @Nullable Value appendedTo(Variable.Scalar variable, Sql expression, Scope scope) {
    ScalarExpression whole = linked().expression(expression, frame, scope);
    return whole == null ? null : evaluated(whole.suffixOf(variable, scope), scope);
  }

  /** It is NULL where the expression has a FROM that finds no row. */
  private Value queriedValue(Sql expression, Scope scope) {
    First first = first(2, receiver -> run(RoutineSql.ofExpression(expression), scope, receiver));
    if (first.several()) {
      throw new DatabaseException(
          SqlState.CARDINALITY_VIOLATION, "an expression gives more than one row");
    }
    if (first.row().width() != 1) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR,
          "an expression gives " + first.row().width() + " columns, not one");
    }
    return first.row().get(0);
  }

  /** The value of an expression that must not be NULL, as a whole number. */
  long number(Sql expression, Scope scope, String what) {
    if (value(expression, scope).as(DataType.BIGINT, context()) instanceof Long number) {
      return number;
    }
    throw new DatabaseException(SqlState.NULL_VALUE_NOT_ALLOWED, what + " cannot be NULL");
  }

  boolean holds(Sql condition, Scope scope) {
    return value(condition, scope).as(DataType.BOOLEAN, context()) instanceof Long truth
        && truth != 0;
  }

  /** The first row of a statement, which is NULL where there is none. */
  record First(Done done, Row row, boolean several) {}

  /**
   * Runs a statement for its first row.
   *
   * @param limit after how many rows a query stops making calls and taking locks, or {@link
   *     RoutineSql#ALL_ROWS}
   */
  First first(Step.Source source, Scope scope, int limit) {
    // EXECUTE runs its statement to the end.
    return source.dynamic()
        ? first(Integer.MAX_VALUE, receiver -> run(source, scope, receiver))
        : first(
            limit == ALL_ROWS ? 2 : limit,
            receiver ->
                run(
                    new RoutineSql(source.sql(), RoutineSql.Origin.STATEMENT, limit),
                    scope,
                    receiver));
  }

  private static First first(int enough, Function<Receiver, Done> statement) {
    List<Row> rows = new ArrayList<>(2);
    Receiver receiver =
        (type, batch) -> {
          for (int i = 0; i < batch.size() && rows.size() < 2; i++) {
            rows.add(Row.of(type, batch, i));
          }
          return rows.size() < enough;
        };
    Done done = statement.apply(receiver);
    return new First(
        done, rows.isEmpty() ? new Row(done.type(), null) : rows.getFirst(), rows.size() > 1);
  }

  /** All rows of a statement; the caller closes them. */
  Rows all(Step.Source source, Scope scope) {
    List<Rows> rows = new ArrayList<>(1);
    try {
      Done done =
          run(
              source,
              scope,
              (type, batch) -> {
                if (rows.isEmpty()) {
                  rows.add(new Rows(type, context()));
                }
                rows.getFirst().add(batch);
                return true;
              });
      Rows all = rows.isEmpty() ? new Rows(done.withRows().type(), context()) : rows.removeFirst();
      all.changed = done.statement() instanceof PlannedStatement.Modification && done.changes();
      return all;
    } finally {
      rows.forEach(Rows::close);
    }
  }

  /** Runs a statement, or all statements of an EXECUTE, of which the last gives the rows. */
  Done run(Step.Source source, Scope scope, Receiver receiver) {
    if (!source.dynamic()) {
      return run(
          new RoutineSql(source.sql(), RoutineSql.Origin.STATEMENT, ALL_ROWS), scope, receiver);
    }
    frame.executed = null;
    String text = value(source.sql(), scope).text(context());
    if (text == null) {
      throw new DatabaseException(SqlState.NULL_VALUE_NOT_ALLOWED, "the text of EXECUTE is NULL");
    }
    Scope arguments = scope.apart();
    for (int i = 0; i < source.using().size(); i++) {
      String name = "$" + (i + 1);
      Value value = value(source.using().get(i), scope);
      DeclaredType type =
          value.type().row() == null
              ? new DeclaredType.Scalar(value.type())
              : DeclaredType.Row.RECORD;
      arguments.declare(name, Variable.of(name, type)).assign(value, context());
    }
    frame.executed = text;
    List<Sql> all = Body.split(text);
    Done done =
        new Done(new Command.ChangeCatalog("", List.of(), null), DeclaredType.Row.RECORD, 0);
    for (int i = 0; i < all.size(); i++) {

      done =
          run(
              new RoutineSql(all.get(i), RoutineSql.Origin.EXECUTE, ALL_ROWS),
              arguments,
              i == all.size() - 1 ? receiver : (type, rows) -> true);
    }
    return done;
  }

  private Done run(RoutineSql sql, Scope scope, Receiver receiver) {
    if (ownSnapshots && host.transaction().readPosition() != Transaction.LATEST) {
      ownWrites = CommandScope.latest(host.transaction());
    }
    try {
      return runOrRerun(sql, scope, receiver);
    } finally {
      invalidate();
    }
  }

  private Done runOrRerun(RoutineSql sql, Scope scope, Receiver receiver) {
    RoutinePlan known = linked().find(sql, frame, scope);
    if (!ownSnapshots
        || !host.transaction().isolation().hasStatementSnapshots()
        || (known != null && !known.readsTables() && !known.callsRoutine())) {
      return run(bind(known, sql, scope), scope, receiver);
    }
    for (int run = 1; ; run++) {
      takeSnapshot();
      Bound bound = bind(linked().find(sql, frame, scope), sql, scope);
      Runnable undo = host.beforeAttempt();
      boolean[] delivered = {false};
      try {
        return run(
            bound,
            scope,
            (type, rows) -> {
              delivered[0] = true;
              return receiver.take(type, rows);
            });
      } catch (DatabaseException failure) {
        if (delivered[0]
            || !bound.prepared().isRepeatable()
            || !routines.shouldRerun(failure, run)) {
          throw failure;
        }
        undo.run();
      }
    }
  }

  /** A plan with the values of its variables. */
  private record Bound(Sql sql, RoutinePlan prepared, @Nullable Object[] parameters) {}

  private Bound bind(@Nullable RoutinePlan known, RoutineSql sql, Scope scope) {
    RoutinePlan prepared = known;
    @Nullable Object[] parameters = prepared == null ? null : prepared.parameters(scope, host);
    if (prepared == null || parameters == null) {
      prepared = linked().prepare(sql, frame, scope, host);
      parameters = requireNonNull(prepared.parameters(scope, host));
    }
    return new Bound(sql.sql(), prepared, parameters);
  }

  private Done run(Bound bound, Scope scope, Receiver receiver) {
    RoutinePlan prepared = bound.prepared();
    StatementTracker tracker = prepared.tracker();
    SessionCounters counters =
        tracker == null ? null : tracker.counters(bound.sql().text(), List.of());
    if (counters == null) {
      return run(prepared, bound.parameters(), scope, receiver);
    }
    ExecutionContext caller = context();
    long readBefore = caller.rowsRead();
    long start = System.nanoTime();
    Done done = run(prepared, bound.parameters(), scope, receiver);
    counters.addNested(done.count(), System.nanoTime() - start, caller.rowsRead() - readBefore);
    return done;
  }

  private Done run(
      RoutinePlan prepared, @Nullable Object[] parameters, Scope scope, Receiver receiver) {
    PlannedStatement statement = prepared.plan().statement();
    DeclaredType.Row type = prepared.type();
    long count;
    if (prepared.query() instanceof CompiledPlan query) {
      count = query(query, execution(prepared, parameters, scope), type, receiver);
    } else if (prepared.modification() instanceof CompiledModification modification) {
      requireWrites(statement);
      var unused = host.beforeAttempt(); // A modification undoes itself when it fails.
      host.transaction().setRowRules(host.rowRules());
      ModifyResult result = modification.run(execution(prepared, parameters, scope));
      result.returning().forEach(batch -> receiver.take(type, batch));
      count = result.updateCount();
    } else {
      return command(statement, parameters, receiver);
    }
    return new Done(statement, type, count);
  }

  private ExecutionContext execution(
      RoutinePlan prepared, @Nullable Object[] parameters, Scope scope) {
    ExecutionContext context = host.execution(parameters);
    context.checkCancelled();
    scope.offerTables(context);
    if (prepared.callsRoutine()) {
      context.keepToThread();
    }
    return context;
  }

  private static long query(
      CompiledPlan query, ExecutionContext context, DeclaredType.Row type, Receiver receiver) {
    long count = 0;
    try (BatchCursor cursor = query.open(context)) {
      for (Batch batch = cursor.next(); batch != null; batch = cursor.next()) {
        context.checkCancelled();
        count += batch.size();
        if (!receiver.take(type, batch)) {
          break;
        }
      }
    }
    return count;
  }

  private Done command(
      PlannedStatement statement, @Nullable Object[] parameters, Receiver receiver) {
    switch (statement) {
      case Command.Begin _,
          Command.Commit _,
          Command.Rollback _,
          Command.TwoPhase _,
          Command.Savepoint _,
          Command.ReleaseSavepoint _,
          Command.RollbackToSavepoint _,
          Command.SetTransaction _,
          Command.SetSnapshot _,
          Command.Discard _ ->
          throw new DatabaseException(
              SqlState.FEATURE_NOT_SUPPORTED,
              StatementTag.of(statement)
                  + " cannot run in a routine; a block with EXCEPTION undoes its own work");
      case Command.RunProcedure call
          when frame.step instanceof Step.Call && call.receivers().contains(List.<String>of()) ->
          throw new DatabaseException(
              SqlState.SYNTAX_ERROR, "the argument for an output parameter must be a variable");
      case Command.ShowOption _, Command.RunProcedure _ -> {}
      default -> requireWrites(statement);
    }
    Outcome outcome;
    if (statement instanceof Command.RunProcedure call) {
      boolean dynamic = frame.step instanceof Step.Run run && run.source().dynamic();
      outcome = routines.run(call, parameters, frame.endsTransactions() && !dynamic);
    } else {
      Catalog before = host.transaction().catalog();
      outcome = host.run(statement, parameters);
      routines.stack.requireUnchanged(before, host.transaction().catalog());
    }
    DeclaredType.Row type = DeclaredType.Row.of(host.columns(statement));
    outcome.warnings().forEach(text -> host.notice(Notice.of(text)));
    outcome.rows().forEach(batch -> receiver.take(type, batch));
    return new Done(
        statement,
        type,
        outcome.rows().isEmpty()
            ? Math.max(0, outcome.updateCount())
            : outcome.rows().stream().mapToLong(Batch::size).sum());
  }

  private void requireWrites(PlannedStatement statement) {
    if (!frame.writes()) {
      throw new DatabaseException(
          SqlState.FEATURE_NOT_SUPPORTED,
          StatementTag.of(statement) + " is not allowed in a function that is not volatile");
    }
  }
}
