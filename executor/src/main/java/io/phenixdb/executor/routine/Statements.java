package io.phenixdb.executor.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.CompiledModification;
import io.phenixdb.executor.operator.CompiledPlan;
import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.operator.ModifyResult;
import io.phenixdb.executor.operator.Notice;
import io.phenixdb.executor.session.Outcome;
import io.phenixdb.executor.workload.SessionCounters;
import io.phenixdb.executor.workload.StatementTracker;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.parser.routine.TypeReference;
import io.phenixdb.planner.PlanningContext;
import io.phenixdb.planner.command.Command;
import io.phenixdb.planner.command.PlannedStatement;
import io.phenixdb.planner.command.StatementTag;
import io.phenixdb.planner.routine.DeclaredType;
import io.phenixdb.planner.routine.EmbeddedPlan;
import io.phenixdb.storage.batch.Batch;
import io.phenixdb.storage.batch.BatchCursor;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import io.phenixdb.storage.type.DataType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the SQL of one call of a routine. Confined to the statement's thread. */
final class Statements {
  /** How often a modification runs that loses races for rows. */
  private static final int MAX_RUNS = 1_000;

  private final RoutineRunner routines;
  private final RoutineHost host;
  private final RoutineCache cache;
  private final Frame frame;

  /**
   * What a statement has done.
   *
   * @param type of its rows; without fields where it has none
   * @param count how many rows it has changed or, for a query, given
   */
  record Done(
      PlannedStatement statement,
      List<EmbeddedPlan.Binding> bindings,
      DeclaredType.Row type,
      long count) {}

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

  /** A context for conversions and temporary rows. */
  ExecutionContext context() {
    return host.execution(new @Nullable Object[0]);
  }

  DeclaredType type(String text) {
    return frame.collated(cache.type(text, frame.planning(host)));
  }

  /** Refuses the values that a declared type does not allow, if it is a domain. */
  Consumer<Value> constraints(String type) {
    if (!cache.isDomain(type, frame.planning(host))) {
      return Variable.UNCONSTRAINED;
    }
    Sql cast = Sql.ofExpression("CAST($1 AS " + TypeReference.Collated.of(type).type() + ")", 0);
    return value -> {
      Scope scope = new Scope("", false, Map.of());
      scope.declare("$1", value);
      var unused = value(cast, scope);
    };
  }

  /** The value of an expression. */
  Value value(Sql expression, Scope scope) {
    Row row = row(expression, scope);
    if (row.width() != 1) {
      throw new DatabaseException(
          SqlState.SYNTAX_ERROR, "an expression gives " + row.width() + " columns, not one");
    }
    return row.get(0);
  }

  /** The one row of an expression; it is NULL where the expression has a FROM that finds none. */
  Row row(Sql expression, Scope scope) {
    First first = first(Step.Source.of(expression), scope, true);
    if (first.several()) {
      throw new DatabaseException(
          SqlState.CARDINALITY_VIOLATION, "an expression gives more than one row");
    }
    return first.row();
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
   * @param counts whether it matters if there is a second
   */
  First first(Step.Source source, Scope scope, boolean counts) {
    List<Row> rows = new ArrayList<>(2);
    int most = counts ? 2 : 1;
    Done done =
        run(
            source,
            scope,
            (type, batch) -> {
              for (int i = 0; i < batch.size() && rows.size() < most; i++) {
                rows.add(Row.of(type, batch, i));
              }
              return rows.size() < most;
            });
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
      if (done.type().fields().isEmpty()) {
        throw new DatabaseException(
            SqlState.SYNTAX_ERROR, "the statement returns no rows to go through");
      }
      return rows.isEmpty() ? new Rows(done.type(), context()) : rows.removeFirst();
    } finally {
      rows.forEach(Rows::close);
    }
  }

  /** Runs a statement, or all statements of an EXECUTE, of which the last gives the rows. */
  Done run(Step.Source source, Scope scope, Receiver receiver) {
    if (!source.dynamic()) {
      return run(frame.owner(), source.sql(), scope, receiver);
    }
    String text = value(source.sql(), scope).text(context());
    if (text == null) {
      throw new DatabaseException(SqlState.NULL_VALUE_NOT_ALLOWED, "the text of EXECUTE is NULL");
    }
    Scope arguments = scope.apart();
    for (int i = 0; i < source.using().size(); i++) {
      arguments.declare("$" + (i + 1), value(source.using().get(i), scope));
    }
    List<Sql> all = Body.split(text);
    Done done =
        new Done(
            new Command.ChangeCatalog("", List.of(), null), List.of(), DeclaredType.Row.RECORD, 0);
    for (int i = 0; i < all.size(); i++) {
      // Line 0 keeps the text apart from the same one in the body, which sees the variables.
      done =
          run(
              frame.owner(),
              new Sql(all.get(i).text(), 0),
              arguments,
              i == all.size() - 1 ? receiver : (type, rows) -> true);
    }
    return done;
  }

  private Done run(long owner, Sql sql, Scope scope, Receiver receiver) {
    boolean fresh = frame.writes() && routines.isOutermost() && host.takeSnapshot();
    PlanningContext planning = frame.planning(host);
    RoutineCache.Prepared prepared = cache.find(owner, sql, planning);
    @Nullable Object[] parameters = prepared == null ? null : prepared.parameters(scope, host);
    if (prepared == null || parameters == null) {
      prepared = cache.prepare(owner, sql, planning, scope);
      parameters = requireNonNull(prepared.parameters(scope, host));
    }
    StatementTracker tracker = prepared.tracker();
    SessionCounters counters = tracker == null ? null : tracker.counters(sql.text(), List.of());
    if (counters == null) {
      return run(prepared, parameters, scope, fresh, receiver);
    }
    ExecutionContext caller = context();
    long readBefore = caller.rowsRead();
    long start = System.nanoTime();
    Done done = run(prepared, parameters, scope, fresh, receiver);
    counters.addNested(done.count(), System.nanoTime() - start, caller.rowsRead() - readBefore);
    return done;
  }

  private Done run(
      RoutineCache.Prepared prepared,
      @Nullable Object[] parameters,
      Scope scope,
      boolean fresh,
      Receiver receiver) {
    PlannedStatement statement = prepared.plan().statement();
    DeclaredType.Row type = prepared.type();
    long count;
    if (prepared.query() instanceof CompiledPlan query) {
      count =
          routines.within(
              query.plan(),
              execution(prepared, parameters, scope),
              context -> query(query, context, type, receiver));
    } else if (prepared.modification() != null) {
      requireWrites(statement);
      ModifyResult result = modify(prepared, parameters, scope, fresh);
      result.returning().forEach(batch -> receiver.take(type, batch));
      count = result.updateCount();
    } else {
      return command(prepared.plan(), parameters, receiver);
    }
    return new Done(statement, prepared.plan().bindings(), type, count);
  }

  private ExecutionContext execution(
      RoutineCache.Prepared prepared, @Nullable Object[] parameters, Scope scope) {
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

  /** With a snapshot of its own, a modification that has lost a race runs again. */
  private ModifyResult modify(
      RoutineCache.Prepared prepared, @Nullable Object[] parameters, Scope scope, boolean fresh) {
    CompiledModification modification = requireNonNull(prepared.modification());
    for (int run = 1; ; run++) {
      Runnable undo = host.savepoint();
      try {
        host.transaction().setRowRules(host.rowRules());
        return routines.within(
            modification.plan(), execution(prepared, parameters, scope), modification::run);
      } catch (DatabaseException failure) {
        if (!fresh || run == MAX_RUNS || failure.state() != SqlState.SERIALIZATION_FAILURE) {
          throw failure;
        }
        undo.run();
        host.takeSnapshot();
      }
    }
  }

  private Done command(EmbeddedPlan plan, @Nullable Object[] parameters, Receiver receiver) {
    PlannedStatement statement = plan.statement();
    switch (statement) {
      case Command.Begin _,
          Command.Commit _,
          Command.Rollback _,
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
      case Command.ShowOption _, Command.RunProcedure _ -> {}
      default -> requireWrites(statement);
    }
    Outcome outcome =
        statement instanceof Command.RunProcedure call
            ? routines.run(call, parameters, frame.endsTransactions())
            : host.run(statement, parameters);
    DeclaredType.Row type = DeclaredType.Row.of(host.columns(statement));
    outcome.warnings().forEach(text -> host.notice(new Notice("NOTICE", "00000", text, "", "")));
    outcome.rows().forEach(batch -> receiver.take(type, batch));
    return new Done(
        statement,
        plan.bindings(),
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
