package io.phenixdb.planner.statement.ddl.routine;

import io.phenixdb.parser.routine.CallProcedure;
import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.logical.lookup.UserFunctionNames;
import io.phenixdb.planner.plan.command.Command;
import io.phenixdb.planner.statement.ddl.scope.DdlScope;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.catalog.FunctionDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.Nullable;

/**
 * Finds TimescaleDB's calls that change definitions. Each is a whole statement: {@code SELECT
 * f(...)}, {@code SELECT * FROM f(...)} or {@code CALL f(...)}. It runs as one of the {@link
 * TimescaleProcedures}, unless a user has defined a routine of its name. Stateless.
 */
public final class TimescaleCalls {
  private TimescaleCalls() {}

  /** Plans such a statement, or returns null for any other. */
  public static @Nullable Command plan(SqlNode statement, DdlScope scope) {
    SqlNode only =
        switch (statement) {
          case CallProcedure procedure -> procedure.call;
          case SqlSelect select -> onlyExpression(select);
          default -> null;
        };
    if (!(only instanceof SqlCall call && call.getOperator() instanceof SqlFunction function)
        || !TimescaleProcedures.NAMES.contains(function.getName())
        || !isUnqualified(function.getNameAsId().names)
        || !UserFunctionNames.candidates(call, scope.context()).isEmpty()) {
      return null;
    }
    boolean selected = statement instanceof SqlSelect;
    FunctionDefinition procedure = new TimescaleProcedures(call, scope, selected).procedure();
    List<SqlNode> arguments = new ArrayList<>();
    for (int i = 0; i < procedure.outputs().size(); i++) {
      arguments.add(SqlLiteral.createNull(call.getParserPosition()));
    }
    call.getOperandList().forEach(operand -> arguments.add(withoutCalls(operand)));
    return CallPlanner.run(
        selected ? "SELECT" : "CALL",
        List.of(procedure),
        function.createCall(call.getParserPosition(), arguments),
        scope);
  }

  /** The extension's functions are in the schema public, unless it was created in another. */
  private static boolean isUnqualified(List<String> name) {
    return name.size() == 1 || (name.size() == 2 && name.getFirst().equals("public"));
  }

  private static @Nullable SqlNode onlyExpression(SqlSelect select) {
    if (select.getSelectList().size() != 1
        || select.getWhere() != null
        || select.getGroup() != null
        || select.getHaving() != null
        || select.getQualify() != null
        || select.getFetch() != null
        || select.getOffset() != null) {
      return null;
    }
    SqlNode item = select.getSelectList().getFirst();
    if (select.getFrom() == null) {
      return item;
    }
    return item instanceof SqlIdentifier star
            && star.isStar()
            && select.getFrom() instanceof SqlCall from
            && from.getKind() == SqlKind.COLLECTION_TABLE
        ? from.operand(0)
        : null;
  }

  /** Replaces {@code by_range('column', ...)} by its column, because no such function exists. */
  private static SqlNode withoutCalls(SqlNode operand) {
    if (operand instanceof SqlCall named && named.getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
      return named
          .getOperator()
          .createCall(named.getParserPosition(), withoutCalls(named.operand(0)), named.operand(1));
    }
    return operand instanceof SqlCall range
            && range.getOperator().getName().equals("by_range")
            && argument(range, 0, "column_name") instanceof SqlNode column
        ? column
        : operand;
  }

  /** The argument at a position or with one of some names, or null. */
  static @Nullable SqlNode argument(SqlCall call, int position, String... names) {
    for (int i = 0; i < call.operandCount(); i++) {
      SqlNode operand = call.operand(i);
      if (operand instanceof SqlCall named && named.getKind() == SqlKind.ARGUMENT_ASSIGNMENT) {
        if (List.of(names).contains(named.<SqlIdentifier>operand(1).getSimple())) {
          return named.operand(0);
        }
      } else if (i == position) {
        return operand;
      }
    }
    return null;
  }

  /** The table that the first argument names, as a value of the type regclass would. */
  static SqlIdentifier table(SqlCall call, String parameter) {
    String text = constant(call, argument(call, 0, parameter), "table");
    return new SqlIdentifier(Identifiers.folded(text), call.getParserPosition());
  }

  /** The text of a string constant, which may have a cast; 0A000 for any other argument. */
  static String constant(SqlCall call, @Nullable SqlNode argument, String what) {
    SqlNode value = argument == null ? null : withoutCalls(argument);
    if (value instanceof SqlCall cast && cast.getKind() == SqlKind.CAST) {
      value = cast.operand(0);
    }
    if (value instanceof SqlCharStringLiteral literal) {
      return Objects.requireNonNull(literal.getValueAs(String.class));
    }
    throw StatementErrors.unsupported(
        call,
        call.getOperator().getName() + " needs the name of the " + what + " as a string constant",
        "in a routine, build the statement with EXECUTE format(...)");
  }
}
