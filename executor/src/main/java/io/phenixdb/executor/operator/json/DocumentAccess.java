package io.phenixdb.executor.operator.json;

import io.phenixdb.executor.function.json.JsonMembers;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.Stability;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.plan.physical.Operands;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An expression that reads only some paths of a JSONB column, which its constants or parameters
 * name. It is either a chain of extractions, such as {@code doc -> 'a' ->> 'b'}, or one test of the
 * column, such as {@code doc @> $1}.
 *
 * @param calls from the column outwards
 */
public record DocumentAccess(int column, List<Expression.Call> calls) {
  private static final Set<ScalarFunction> EXTRACTIONS =
      Set.of(
          JsonFunction.JSON_FIELD,
          JsonFunction.JSON_FIELD_TEXT,
          JsonFunction.JSON_SUBSCRIPT,
          JsonFunction.JSON_PATH,
          JsonFunction.JSON_PATH_TEXT);

  /** The access that an expression is as a whole, or null. */
  public static @Nullable DocumentAccess of(Expression expression) {
    if (!(expression instanceof Expression.Call call)
        || !JsonMembers.selectsMembers(call.function())
        || !namesMembers(call.arguments().get(1).type())
        || !isFixed(call.arguments().get(1))) {
      return null;
    }
    Expression document = call.arguments().getFirst();
    while (document instanceof Expression.Cast cast
        && cast.type().kind() == TypeKind.JSON
        && cast.operand().type().kind() == TypeKind.JSON) {
      document = cast.operand();
    }
    if (document instanceof Expression.Column(int column, DataType type)) {
      boolean fixed = call.arguments().stream().skip(2).allMatch(DocumentAccess::isFixed);
      return fixed && type.equals(DataType.JSONB)
          ? new DocumentAccess(column, List.of(call))
          : null;
    }
    return EXTRACTIONS.contains(call.function())
            && document.type().kind() == TypeKind.JSON
            && of(document) instanceof DocumentAccess inner
            && inner.extracts()
        ? new DocumentAccess(
            inner.column, Stream.concat(inner.calls.stream(), Stream.of(call)).toList())
        : null;
  }

  private static boolean namesMembers(DataType type) {
    return type.isCharacter() || type.kind() == TypeKind.ARRAY || type.kind() == TypeKind.JSON;
  }

  /** Whether an expression has one value in a run, and may be computed early and repeatedly. */
  static boolean isFixed(Expression expression) {
    return switch (expression) {
      case Expression.Constant _, Expression.Parameter _ -> true;
      case Expression.Cast cast -> isFixed(cast.operand());
      case Expression.Call call ->
          call.function() instanceof Enum<?>
              && call.function().isSteadyFor(Stability.IMMUTABLE)
              && call.arguments().stream().allMatch(DocumentAccess::isFixed);
      default -> false;
    };
  }

  /** Reports the accesses in an expression, and the columns that it reads in other ways. */
  public static void find(
      Expression expression, Consumer<DocumentAccess> accesses, IntConsumer columns) {
    if (expression instanceof Expression.Column column) {
      columns.accept(column.index());
    } else if (of(expression) instanceof DocumentAccess access) {
      accesses.accept(access);
    } else {
      Operands.of(expression).forEach(operand -> find(operand, accesses, columns));
    }
  }

  /** The outermost call. */
  Expression.Call expression() {
    return calls.getLast();
  }

  /** Whether its result is the value of one path. */
  boolean extracts() {
    return EXTRACTIONS.contains(expression().function());
  }

  /** The same paths in another column. Its calls still refer to the present one. */
  public DocumentAccess in(int other) {
    return new DocumentAccess(other, calls);
  }
}
