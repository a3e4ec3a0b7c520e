package io.phenixdb.planner.binder.expression;

import io.phenixdb.parser.expression.Variadic;
import io.phenixdb.planner.binder.scope.Scope;
import io.phenixdb.planner.binder.value.OverloadResolver;
import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.RegisteredFunction;
import io.phenixdb.planner.catalog.builtin.ResultType;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.catalog.context.PlanningContext;
import io.phenixdb.planner.catalog.registered.StoredCalls;
import io.phenixdb.planner.logical.operator.Overload;
import io.phenixdb.planner.syntax.error.StatementErrors;
import java.util.List;
import java.util.Locale;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlKind;
import org.jspecify.annotations.Nullable;

/**
 * Binds the calls of registered Java functions. Their names and overloads are resolved like those
 * of built-in functions. Confined to one statement.
 */
public final class JavaCalls {
  private final ExpressionBinder binder;

  JavaCalls(ExpressionBinder binder) {
    this.binder = binder;
  }

  private List<RegisteredFunction> overloads(SqlCall call) {
    return call.getOperator() instanceof SqlFunction function && function.getSqlIdentifier() != null
        ? StoredCalls.visible(
            binder.relations().registered(),
            function.getName(),
            binder.relations().context().resolution().binding())
        : List.of();
  }

  /**
   * The kind of the Java function that a call names; null if it names none.
   *
   * @throws io.phenixdb.storage.error.DatabaseException 42883 in a stored definition whose function
   *     is missing
   */
  public RegisteredFunction.@Nullable Kind kindOf(SqlCall call) {
    List<RegisteredFunction> overloads = overloads(call);
    return overloads.isEmpty() || !CallBinder.isBuiltInSchema(call, binder.relations().context())
        ? null
        : overloads.getFirst().kind();
  }

  /** Whether a call may be one of a volatile Java function. */
  public boolean mayBeVolatile(SqlCall call) {
    return binder.relations().registered().named(call.getOperator().getName()).stream()
        .anyMatch(function -> !function.isSteadyFor(Stability.ROW));
  }

  /** Raises 0A000 for the notations that Java functions lack. */
  static void requirePositional(SqlCall call) {
    if (call.getOperandList().stream()
        .anyMatch(each -> each.getKind() == SqlKind.ARGUMENT_ASSIGNMENT || Variadic.is(each))) {
      throw StatementErrors.unsupported(
          call,
          "a Java function takes neither named arguments nor a VARIADIC array",
          "list the arguments in their order");
    }
  }

  /** The overload for some arguments; 42883 if none takes them. */
  OverloadResolver.Resolved<RegisteredFunction> resolve(SqlCall call, List<RexNode> arguments) {
    String name = CallBinder.nameOf(call);
    List<Overload<RegisteredFunction>> overloads =
        overloads(call).stream()
            .map(function ->
                new Overload<>(
                    name,
                    function,
                    function.parameters(),
                    new ResultType.Fixed(function.type()),
                    Declaration.Nulls.POSSIBLE))
            .toList();
    OverloadResolver.Resolved<RegisteredFunction> resolved =
        new OverloadResolver(binder.coercion()).resolve(name, overloads, arguments, call);
    PlanningContext context = binder.relations().context();
    context.note(names -> names.use(StoredCalls.referenceTo(resolved.overload().function())));
    return resolved;
  }

  /** The value of a scalar function, or the array of the rows of a table function. */
  RexNode value(SqlCall call, Scope scope) {
    requirePositional(call);
    OverloadResolver.Resolved<RegisteredFunction> resolved =
        resolve(call, binder.bind(call.getOperandList(), scope));
    return binder
        .make()
        .call(resolved.overload().function(), resolved.type(), resolved.arguments());
  }

  /** The rows of a table function. */
  public SetFunctions.Result rows(SqlCall call, Scope scope) {
    return new SetFunctions.Result(
        value(call, scope),
        List.of(call.getOperator().getName().toLowerCase(Locale.ROOT)),
        List::of);
  }
}
