package io.phenixdb.executor.command.routine;

import static java.util.Objects.requireNonNull;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.session.transaction.Cursors;
import io.phenixdb.parser.routine.Block;
import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.Step;
import io.phenixdb.planner.catalog.system.ObjectIds;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.DatabaseException;
import io.phenixdb.storage.error.SqlState;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the body of one call of a routine. Confined to the statement's thread. */
final class Interpreter {
  private static final Step.Jump RETURN = new Step.Jump("<return>", false);

  private final RoutineHost host;
  private final Frame frame;
  private final Statements statements;
  private final Assignments assignments;
  private final Results results;
  private final RoutineCursors cursors;
  private final CallStack stack;
  private final Variable.Scalar found = new Variable.Scalar("found", DataType.BOOLEAN, 0L);
  private long rowCount;
  private @Nullable DatabaseException handled;
  private List<CallStack.Place> handledAt = List.of();

  Interpreter(
      RoutineHost host,
      Frame frame,
      Statements statements,
      Results results,
      RoutineCursors cursors,
      CallStack stack) {
    this.stack = stack;
    this.cursors = cursors;
    this.host = host;
    this.frame = frame;
    this.statements = statements;
    this.assignments = new Assignments(statements);
    this.results = results;
  }

  /**
   * Runs a body in the scope of its parameters; 2F005 when it must return something and does not.
   */
  void run(Body body, Scope parameters) {
    FunctionDefinition function = frame.definition();
    boolean procedural = frame.isProcedural();
    if (procedural) {
      parameters.declare("found", found);
    }
    boolean returned = RETURN.equals(block(body.block(), parameters));
    if (procedural && !function.rows() && results.hasOutputs()) {
      results.addOutputs();
    } else if (!returned
        && !function.rows()
        && !FunctionDefinition.VOID.equals(function.result())) {
      throw new DatabaseException(
          SqlState.FUNCTION_EXECUTED_NO_RETURN_STATEMENT,
          "function " + function.name().name() + " has ended without RETURN");
    }
  }

  /** Runs statements; gives the jump that has left them, or null. */
  private Step.@Nullable Jump steps(List<Step> steps, Scope scope) {
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      frame.step = step;
      // The steps of tight loops avoid the type switch, which the JIT compiler does not inline.
      if (step instanceof Step.Assign assign) {
        assignments.assign(assign, scope);
      } else if ((step instanceof Step.If choice ? branch(choice, scope) : step(step, scope))
          instanceof Step.Jump jump) {
        return jump;
      }
    }
    return null;
  }

  private Step.@Nullable Jump step(Step step, Scope scope) {
    switch (step) {
      case Step.Assign assign -> assignments.assign(assign, scope);
      case Block block -> {
        return block(block, scope);
      }
      case Step.If choice -> {
        return branch(choice, scope);
      }
      case Step.While loop -> {
        return loop(
            loop.label(),
            loop.body(),
            scope,
            () -> loop.condition() == null || statements.holds(loop.condition(), scope));
      }
      case Step.ForRange loop -> {
        return range(loop, scope);
      }
      case Step.ForRows loop -> {
        return rows(loop, scope);
      }
      case Step.ForCursor loop -> {
        return cursor(loop, scope);
      }
      case Step.ForEach loop -> {
        return elements(loop, scope);
      }
      case Step.Jump jump -> {
        return jump;
      }
      case Step.Return back -> {
        returned(back.value(), scope);
        return RETURN;
      }
      case Step.ReturnNext next -> returnNext(next, scope);
      case Step.ReturnQuery query -> returnQuery(query, scope);

      case Step.Raise raise ->
          Raising.raise(
              raise,
              sql -> statements.value(sql, scope).shown(statements.context()),
              handled,
              host);
      case Step.Run run -> followingDefinitions(scope, () -> sql(run, scope));
      case Step.Call call -> followingDefinitions(scope, () -> call(call, scope));
      case Step.Open open -> open(open, scope, true);
      case Step.Fetch fetch -> fetch(fetch, scope);
      case Step.Close close -> cursors.close(cursorName(close.cursor(), scope));
      case Step.Diagnostics item -> assignments.assign(item.target(), diagnostics(item), scope);
      case Step.EndTransaction end ->
          followingDefinitions(scope, () -> endTransaction(end.commit()));
    }
    return null;
  }

  /** Does something that may change the types of the row variables. */
  private void followingDefinitions(Scope scope, Runnable work) {
    Catalog before = host.transaction().catalog();
    work.run();
    statements.invalidate();
    Catalog now = host.transaction().catalog();
    if (!now.equals(before)) {
      assignments.followDefinitions(before, now, scope);
    }
  }

  private Step.@Nullable Jump branch(Step.If choice, Scope scope) {
    return steps(
        statements.holds(choice.condition(), scope) ? choice.then() : choice.otherwise(), scope);
  }

  private Step.@Nullable Jump block(Block block, Scope outer) {
    try (Scope scope = outer.inner(block.label())) {
      for (Block.Declaration declaration : block.declarations()) {
        assignments.declare(declaration, scope);
      }
      Step.Jump jump =
          block.handlers().isEmpty() ? steps(block.steps(), scope) : guarded(block, scope);
      return jump != null && !jump.label().isEmpty() && jump.label().equals(block.label())
          ? null
          : jump;
    }
  }

  private Step.@Nullable Jump guarded(Block block, Scope scope) {
    Runnable undo = host.savepoint();
    try {
      return frame.<Step.@Nullable Jump>guarded(() -> steps(block.steps(), scope));
    } catch (DatabaseException error) {
      Block.Handler handler =
          block.handlers().stream()
              .filter(each ->
                  each.conditions().stream().anyMatch(name -> Conditions.matches(name, error)))
              .findFirst()
              .orElseThrow(() -> error);
      DatabaseException reported = host.reported(error);
      followingDefinitions(scope, undo);
      Scope inner = scope.inner("");
      inner.declare("sqlstate", Value.of(reported.code()));
      inner.declare("sqlerrm", Value.of(reported.getMessage()));
      DatabaseException before = handled;
      List<CallStack.Place> beforeAt = handledAt;
      handled = reported;
      handledAt = stack.origin(error);
      try {
        return steps(handler.steps(), inner);
      } finally {
        handled = before;
        handledAt = beforeAt;
      }
    }
  }

  /** Runs a body while {@code advance} prepares another turn. */
  private Step.@Nullable Jump loop(
      String label, List<Step> body, Scope scope, BooleanSupplier advance) {
    ExecutionContext context = statements.context();
    for (Step own = frame.step; advance.getAsBoolean(); frame.step = own) {
      context.checkCancelled();
      if (steps(body, scope) instanceof Step.Jump jump) {
        if (!jump.label().isEmpty() && !jump.label().equals(label)) {
          return jump;
        }
        if (!jump.again()) {
          break;
        }
      }
    }
    return null;
  }

  /** Runs a body for each item of a source, and sets FOUND. */
  private <T> Step.@Nullable Jump each(
      String label,
      List<Step> body,
      Scope scope,
      Supplier<@Nullable T> source,
      Consumer<T> assign) {
    boolean[] any = {false};
    Step.Jump jump =
        loop(
            label,
            body,
            scope,
            () -> {
              T item = source.get();
              if (item != null) {
                any[0] = true;
                assign.accept(item);
              }
              return item != null;
            });
    found.set(any[0] ? 1L : 0L);
    return jump;
  }

  private <T> Step.@Nullable Jump each(
      String label, List<Step> body, Scope scope, Stream<T> items, Consumer<T> assign) {
    Iterator<T> source = items.iterator();
    return each(label, body, scope, () -> source.hasNext() ? source.next() : null, assign);
  }

  private Step.@Nullable Jump rows(Step.ForRows loop, Scope scope) {
    Consumer<Row> assign = row -> assignments.assign(loop.targets(), row, scope);
    try (Rows rows = statements.all(loop.rows(), scope)) {
      if (rows.count() == 0) {
        assign.accept(new Row(rows.type(), null).orNulls());
      }
      Supplier<Step.@Nullable Jump> run =
          () -> each(loop.label(), loop.body(), scope, rows::next, assign);
      return rows.changed ? frame.<Step.@Nullable Jump>guarded(run) : run.get();
    }
  }

  private Step.@Nullable Jump range(Step.ForRange loop, Scope outer) {
    long from = statements.number(loop.from(), outer, "the first bound of FOR");
    long to = statements.number(loop.to(), outer, "the second bound of FOR");
    long by = loop.step() == null ? 1 : statements.number(loop.step(), outer, "the BY of FOR");
    if (by <= 0 || from != (int) from || to != (int) to || by != (int) by) {
      throw new DatabaseException(
          SqlState.INVALID_ARGUMENT,
          "FOR takes bounds of type integer, and a BY that is greater than zero");
    }
    Scope scope = outer.inner(loop.label());
    Variable.Scalar counter = scope.declare(loop.variable(), new Value(DataType.INTEGER, null));
    long increment = loop.reverse() ? -by : by;
    long[] current = {from - increment};
    return each(
        loop.label(),
        loop.body(),
        scope,
        () -> {
          long next = current[0] += increment;
          return (loop.reverse() ? next >= to : next <= to) ? next : null;
        },
        counter::set);
  }

  /**
   * Opens a cursor and returns its name. It outlives the call if the caller can learn that name.
   */
  private String open(Step.Open open, Scope scope, boolean mayOutlive) {
    Variable.Scalar variable = scope.cursor(open.cursor());
    if (variable.whole().boxed() == null) {
      variable.assign(Value.of(host.cursors().newName()), statements.context());
    }
    String name = cursorName(open.cursor(), scope);
    boolean shared = mayOutlive && (results.hasCursors() || !Cursors.isGenerated(name));
    boolean scrolls = open.query() == null ? variable.query().scrolls() : open.scrolls();
    cursors.open(name, () -> assignments.rows(open, scope), shared, scrolls);
    scope.atEndOf(open.cursor(), () -> cursors.closeLocal(name));
    return name;
  }

  private String cursorName(String variable, Scope scope) {
    if (scope.cursor(variable).whole().text(statements.context()) instanceof String name) {
      return name;
    }
    throw new DatabaseException(
        SqlState.INVALID_CURSOR_NAME, "cursor \"" + variable + "\" is not open");
  }

  private Step.@Nullable Jump cursor(Step.ForCursor loop, Scope outer) {
    Variable.Scalar variable = outer.cursor(loop.open().cursor());
    Object given = variable.whole().boxed();
    String name = open(loop.open(), outer, false);
    Scope scope = outer.inner(loop.label());
    Variable.Fields record =
        scope.declare(
            loop.variable(), new Variable.Fields(loop.variable(), DeclaredType.Row.RECORD));
    try {
      return each(
          loop.label(),
          loop.body(),
          scope,
          () ->
              cursors.fetch(name, false, 1) instanceof Row row && row.values() != null ? row : null,
          row -> record.assign(row, statements.context()));
    } finally {
      cursors.closeLocal(name);
      if (given == null) {
        variable.set(null);
      }
    }
  }

  private Step.@Nullable Jump elements(Step.ForEach loop, Scope scope) {
    Value array = statements.value(loop.array(), scope);
    if (array.boxed() == null) {
      throw new DatabaseException(
          SqlState.NULL_VALUE_NOT_ALLOWED, "the array of FOREACH cannot be NULL");
    }
    if (array.type().dimensions() < Math.max(1, loop.slice())) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "FOREACH needs an array of at least "
              + Math.max(1, loop.slice())
              + " dimensions, not "
              + array.type());
    }
    return each(
        loop.label(),
        loop.body(),
        scope,
        slices(array, loop.slice()),
        value -> {
          if (loop.targets().size() == 1) {
            assignments.assign(loop.targets().getFirst(), value, scope);
          } else {
            assignments.assign(
                loop.targets(),
                Row.of(value, DeclaredType.Row.RECORD, statements.context()),
                scope);
          }
        });
  }

  private static Stream<Value> slices(Value value, int dimensions) {
    return value.type().dimensions() > dimensions && value.boxed() instanceof Object[] parts
        ? Arrays.stream(parts)
            .flatMap(part ->
                slices(new Value(requireNonNull(value.type().component()), part), dimensions))
        : Stream.of(value);
  }

  private void returned(@Nullable Sql value, Scope scope) {
    if (value == null) {
      return;
    }
    if (frame.definition().rows()
        || results.hasOutputs()
        || FunctionDefinition.VOID.equals(frame.definition().result())) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH,
          "RETURN takes no value in a function that returns a set or nothing, or has output parameters");
    }
    addResult(value, scope);
  }

  private void addResult(Sql value, Scope scope) {
    if (results.type() instanceof DeclaredType.Row row) {
      Row given = assignments.row(value, row, scope);
      if (given.width() == 0 && frame.definition().rows()) {
        throw new DatabaseException(
            SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE, "the record is not assigned yet");
      }
      results.add(given, true);
    } else if (results.type() instanceof DeclaredType.Scalar scalar) {
      results.add(statements.named(statements.value(value, scope), scalar.reference()));
    }
  }

  private void returnNext(Step.ReturnNext next, Scope scope) {
    requireSet("RETURN NEXT");
    if (next.value() instanceof Sql value) {
      addResult(value, scope);
    } else if (results.hasOutputs()) {
      results.addOutputs();
    } else {
      throw new DatabaseException(SqlState.SYNTAX_ERROR, "RETURN NEXT needs a value");
    }
  }

  /** A function in SQL that returns no set returns the first row of its last statement. */
  private void returnQuery(Step.ReturnQuery query, Scope scope) {
    if (!frame.isProcedural() && !frame.definition().rows()) {
      results.add(statements.first(query.rows(), scope, 1).row(), false);
      return;
    }
    requireSet("RETURN QUERY");
    counted(
        statements
            .run(
                query.rows(),
                scope,
                (type, rows) -> {
                  for (int i = 0; i < rows.size(); i++) {
                    results.add(Row.of(type, rows, i), frame.isProcedural());
                  }
                  return true;
                })
            .withRows()
            .count(),
        true);
  }

  private void requireSet(String what) {
    if (!frame.definition().rows()) {
      throw new DatabaseException(
          SqlState.DATATYPE_MISMATCH, what + " needs a function that returns a set");
    }
  }

  private void counted(long rows, boolean setsFound) {
    rowCount = rows;
    if (setsFound) {
      found.set(rows > 0 ? 1L : 0L);
    }
  }

  private void sql(Step.Run run, Scope scope) {
    boolean written = !run.source().dynamic();
    if (run.into().isEmpty()) {
      Statements.Done done = statements.run(run.source(), scope, (type, rows) -> true);
      if (!run.discards() && !done.type().fields().isEmpty()) {
        throw new DatabaseException(
            SqlState.SYNTAX_ERROR,
            "the statement has rows and nothing to take them; write INTO, or PERFORM in the place of SELECT");
      }
      counted(done.count(), written && !(done.statement() instanceof Command));
      return;
    }
    Statements.First first = statements.first(run.source(), scope, run.strict() ? 2 : 1);
    boolean none = first.row().values() == null;
    boolean changes = first.done().withRows().changes();
    if (first.several() && (run.strict() || (changes && written))) {
      throw new DatabaseException(SqlState.TOO_MANY_ROWS, "query returned more than one row");
    }
    if (none && run.strict()) {
      throw new DatabaseException(SqlState.NO_DATA_FOUND, "query returned no rows");
    }
    assignments.assign(run.into(), first.row().orNulls(), scope);
    counted(changes ? first.done().count() : none ? 0 : 1, written);
  }

  private void call(Step.Call call, Scope scope) {
    Statements.First first =
        statements.first(Step.Source.of(call.sql()), scope, RoutineSql.ALL_ROWS);
    List<List<String>> receivers =
        first.done().statement() instanceof Command.RunProcedure procedure
            ? procedure.receivers()
            : List.of();
    for (int i = 0; i < receivers.size(); i++) {
      assignments.set(scope.require(receivers.get(i)), first.row().get(i));
    }
  }

  private void fetch(Step.Fetch fetch, Scope scope) {

    long count = statements.number(fetch.count(), scope, "the position of FETCH");
    Row row = cursors.fetch(cursorName(fetch.cursor(), scope), fetch.absolute(), count);
    assignments.assign(fetch.into(), row.orNulls(), scope);
    counted(row.values() == null ? 0 : 1, true);
  }

  private Value diagnostics(Step.Diagnostics item) {
    if (item.stacked()) {
      return Value.of(
          Raising.item(item.item(), handled, () -> CallStack.text(handledAt, statements)));
    }
    long id = frame.definition().id();
    return switch (item.item()) {
      case "row_count" -> Value.of(rowCount);
      case "pg_context" -> Value.of(CallStack.text(stack.places(), statements));
      case "pg_routine_oid" -> Value.of(id == 0 ? 0 : ObjectIds.of(id));
      default -> throw Raising.unknownItem(item.item());
    };
  }

  private void endTransaction(boolean commit) {
    if (!frame.endsTransactions()) {
      throw new DatabaseException(
          SqlState.INVALID_TRANSACTION_TERMINATION,
          "invalid transaction termination: only a procedure or DO may end the transaction, outside of blocks with EXCEPTION and loops over changed rows, and without SECURITY DEFINER or SET");
    }
    host.endTransaction(commit);
  }
}
