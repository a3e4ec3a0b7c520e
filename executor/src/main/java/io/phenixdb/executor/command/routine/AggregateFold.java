package io.phenixdb.executor.command.routine;

import io.phenixdb.executor.operator.ExecutionContext;
import io.phenixdb.executor.value.codec.RowCodec;
import io.phenixdb.parser.routine.Sql;
import io.phenixdb.parser.routine.VariableConflict;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.printer.dump.RoutineText;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.storage.catalog.Catalog;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.column.type.DataType;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the transition function of an aggregate over the rows of one group. Used once. */
final class AggregateFold {
  private final FunctionDefinition function;
  private final RoutineRunner routines;
  private final Statements statements;
  private final DataType stateType;
  private final List<DataType> types;
  private final List<String> names;
  private final Sql transition;
  private final List<DataType> argumentTypes;

  /**
   * The transition as a call that needs no expression around it; null until a row has shown that.
   */
  private Expression.@Nullable Call direct;

  AggregateFold(
      FunctionDefinition function, DataType stateType, Catalog catalog, Statements statements) {
    this.function = function;
    this.routines = statements.routines();
    this.statements = statements;
    this.stateType = stateType;
    this.types = function.parameters().stream().map(each -> typeOf(each.type())).toList();
    this.argumentTypes = Stream.concat(Stream.of(stateType), types.stream()).toList();
    String name =
        RoutineText.name(
            Objects.requireNonNull(function.traits().aggregate()).transition(), catalog);
    this.names =
        IntStream.rangeClosed(1, types.size() + 1).mapToObj(number -> "$" + number).toList();
    this.transition = Sql.ofExpression(name + "(" + String.join(", ", names) + ")", 1);
  }

  private DataType typeOf(String written) {
    return switch (statements.type(written)) {
      case DeclaredType.Scalar scalar -> scalar.type();
      case DeclaredType.Row row -> DataType.of(row.asValue());
    };
  }

  /**
   * The last state. A strict function skips rows with a NULL, and without an initial state it
   * starts from the first argument of the first other row.
   *
   * @param rows each a row value of the arguments
   */
  @Nullable Object over(@Nullable Object initial, @Nullable Object[] rows) {
    Object state = initial;
    boolean started = initial != null || !function.strict();
    for (Object row : rows) {
      @Nullable Object[] values = RowCodec.fields((byte[]) Objects.requireNonNull(row));
      if (function.strict() && Arrays.asList(values).contains(null)) {
        continue;
      }
      state =
          started || types.isEmpty()
              ? next(state, values)
              : new Value(types.getFirst(), values[0]).as(stateType, statements.context());
      started = true;
    }
    return state;
  }

  private @Nullable Object next(@Nullable Object state, @Nullable Object[] values) {
    if (direct != null && direct.function() instanceof InterpretedFunction step) {
      @Nullable Object[] arguments = new @Nullable Object[argumentTypes.size()];
      arguments[0] = state;
      System.arraycopy(values, 0, arguments, 1, types.size());
      ExecutionContext context = statements.context();
      context.checkCancelled();
      Object result = routines.call(step, arguments, argumentTypes::get, direct.type());
      return new Value(direct.type(), result).as(stateType, context);
    }
    Scope scope = statements.compiled().scope("", VariableConflict.ERROR, Map.of());
    scope.declare("$1", new Value(stateType, state));
    for (int i = 0; i < types.size(); i++) {
      scope.declare(names.get(i + 1), new Value(types.get(i), values[i]));
    }
    Value result = statements.value(transition, scope);
    // A volatile function may change what its own name means.
    if (statements.planned(transition, scope) instanceof ScalarExpression planned
        && planned.plainCall(argumentTypes) instanceof Expression.Call call
        && call.function() instanceof InterpretedFunction step
        && !step.definition().isVolatile()) {
      direct = call;
    }
    return result.as(stateType, statements.context());
  }
}
