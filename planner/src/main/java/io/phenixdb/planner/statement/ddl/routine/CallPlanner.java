package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.routine.Body;
import io.phenixdb.parser.routine.CallProcedure;
import io.phenixdb.parser.tree.CopyingShuttle;
import io.phenixdb.parser.tree.Selects;
import io.phenixdb.planner.catalog.builtin.InterpretedFunction;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.rewrite.routine.DeclaredType;
import io.phenixdb.planner.rewrite.routine.InterpretedCalls;
import io.phenixdb.planner.rewrite.routine.RoutineTypes;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import io.phenixdb.storage.catalog.QualifiedName;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.error.SqlState;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUtil;
import org.jspecify.annotations.Nullable;

/** Plans CALL and DO. Stateless. */
public final class CallPlanner {
  private CallPlanner() {}

  /** Plans CALL. */
  public static Command plan(CallProcedure statement, DdlScope scope) {
    SqlCall call = statement.call;
    List<FunctionDefinition> candidates = UserFunctionNames.candidates(call, scope.context());
    String name = call.getOperator().getName();
    if (candidates.isEmpty()
        && FeedbackProcedures.find(call, scope) instanceof FunctionDefinition builtIn) {
      candidates = List.of(builtIn);
    }
    if (candidates.isEmpty()) {
      throw StatementErrors.at(
          call, SqlState.UNDEFINED_FUNCTION, "procedure " + name + " does not exist");
    }
    return run(statement.title(), candidates, call, scope);
  }

  /** Plans the call of one of some procedures, as a statement with the given tag. */
  static Command run(
      String tag, List<FunctionDefinition> candidates, SqlCall call, DdlScope scope) {
    InterpretedCalls calls = new InterpretedCalls(scope.context(), scope.queries());
    String name = call.getOperator().getName();
    FunctionDefinition procedure =
        calls.choose(candidates, call, argument -> typeOf(argument, scope));
    if (!procedure.traits().procedure()) {
      throw StatementErrors.at(
          call, SqlState.WRONG_OBJECT_TYPE, name + " is a function", "run it with SELECT");
    }
    List<SqlNode> arguments = calls.arguments(procedure, call);
    List<List<String>> receivers =
        IntStream.range(0, arguments.size())
            .filter(i -> procedure.inputs().get(i).isOutput())
            .mapToObj(i -> nameOf(arguments.get(i)))
            .toList();
    return new Command.RunProcedure(
        tag,
        // Everybody may call a built-in procedure, which has no id. Its statements are checked.
        procedure.id() == 0
            ? new InterpretedFunction(procedure, InterpretedFunction.Shape.VALUES, null)
            : calls.function(procedure, InterpretedFunction.Shape.VALUES),
        arguments.isEmpty() ? null : scope.queries().query(select(arguments)),
        new RoutineTypes(scope.context(), scope.queries()).result(procedure)
                instanceof DeclaredType.Row row
            ? row.columns()
            : List.of(),
        receivers);
  }

  /** The type of an argument, or null if it takes that of its parameter. */
  static @Nullable DataType typeOf(SqlNode argument, DdlScope scope) {
    return argument instanceof SqlCharStringLiteral
            || argument instanceof SqlDynamicParam
            || SqlUtil.isNullLiteral(argument, false)
        ? null
        : scope.queries().columns(select(List.of(CopyingShuttle.copy(argument)))).getFirst().type();
  }

  /** The name under the cast to the type of a parameter. */
  private static List<String> nameOf(SqlNode argument) {
    return argument.getKind() == SqlKind.CAST
            && ((SqlCall) argument).operand(0) instanceof SqlIdentifier name
        ? name.names
        : List.of();
  }

  private static SqlNode select(List<SqlNode> items) {
    return Selects.of(items, null, null);
  }

  /** Plans DO. */
  static Command anonymous(String body, DdlScope scope) {
    FunctionPlanner.checkSyntax(Body.ofPlpgsql(body));
    FunctionDefinition block =
        new FunctionDefinition(
            0,
            new QualifiedName(scope.context().schema(), "inline_code_block"),
            List.of(),
            FunctionDefinition.VOID,
            List.of(),
            false,
            FunctionDefinition.Language.PLPGSQL,
            body,
            false,
            null,
            null);
    return new Command.RunProcedure(
        "DO",
        new InterpretedFunction(block, InterpretedFunction.Shape.VALUES, null),
        null,
        List.of(),
        List.of());
  }
}
