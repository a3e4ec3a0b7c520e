package io.phenixdb.planner.logical.operator;

import io.phenixdb.planner.catalog.builtin.Declaration;
import io.phenixdb.planner.catalog.builtin.ExtendedFunction;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.catalog.builtin.Signature;
import io.phenixdb.planner.syntax.error.StatementErrors;
import io.phenixdb.storage.error.SqlState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Resolves {@code name => value} in calls of built-in functions by the {@link Signature}s of their
 * declarations. Stateless.
 */
public final class NamedNotation {
  private static final Map<String, List<Signature>> SIGNATURES = signatures();

  private NamedNotation() {}

  private static Map<String, List<Signature>> signatures() {
    Map<String, List<Signature>> byName = new HashMap<>();
    for (ScalarFunction function :
        Stream.concat(ScalarFunction.all().stream(), ExtendedFunction.all().stream()).toList()) {
      Declaration declaration = function.declaration();
      for (String name : declaration.names()) {
        byName.computeIfAbsent(name, _ -> new ArrayList<>()).addAll(declaration.signatures());
      }
    }
    return byName;
  }

  /**
   * The call with its arguments in the order of the parameters, and with defaults in the gaps. A
   * call without named arguments, or of a function that is not built in, is returned as it is.
   *
   * @throws DatabaseException 42601 for a repeated name or a positional argument after a named one,
   *     42883 if no signature fits
   */
  public static SqlCall positional(SqlCall call) {
    if (!(call.getOperator() instanceof SqlFunction)
        || call.getOperandList().stream().noneMatch(NamedNotation::isNamed)) {
      return call;
    }
    String function = call.getOperator().getName().toUpperCase(Locale.ROOT);
    List<Signature> signatures = SIGNATURES.get(function);
    if (signatures == null) {
      return call;
    }
    List<SqlNode> leading = new ArrayList<>();
    Map<String, SqlNode> named = new LinkedHashMap<>();
    split(call, leading, named);
    SqlParserPos position = call.getParserPosition();
    for (Signature signature : signatures) {
      List<SqlNode> arguments = arranged(signature, leading, named, position);
      if (arguments != null) {
        return call.getOperator().createCall(position, arguments);
      }
    }
    throw StatementErrors.at(
        call,
        SqlState.UNDEFINED_FUNCTION,
        "the function cannot be called with the named arguments " + named.keySet(),
        signatures.isEmpty()
            ? "pass the arguments by position"
            : signatures.stream()
                .map(Signature::toString)
                .collect(Collectors.joining(" or ", "it takes ", "")));
  }

  private static boolean isNamed(@Nullable SqlNode argument) {
    return argument != null && argument.getKind() == SqlKind.ARGUMENT_ASSIGNMENT;
  }

  private static void split(SqlCall call, List<SqlNode> leading, Map<String, SqlNode> named) {
    for (SqlNode argument : call.getOperandList()) {
      if (isNamed(argument)) {
        SqlCall assignment = (SqlCall) argument;
        String name = assignment.<SqlIdentifier>operand(1).getSimple();
        if (named.put(name.toLowerCase(Locale.ROOT), assignment.operand(0)) != null) {
          throw StatementErrors.at(
              argument, SqlState.SYNTAX_ERROR, "the argument " + name + " is named more than once");
        }
      } else if (named.isEmpty()) {
        leading.add(argument);
      } else {
        throw StatementErrors.at(
            argument, SqlState.SYNTAX_ERROR, "a positional argument cannot follow a named one");
      }
    }
  }

  /** The arguments up to the last one that the call gives; null if the signature does not fit. */
  private static @Nullable List<SqlNode> arranged(
      Signature signature,
      List<SqlNode> leading,
      Map<String, SqlNode> named,
      SqlParserPos position) {
    IntSummaryStatistics indexes =
        named.keySet().stream().mapToInt(signature::indexOf).summaryStatistics();
    if (indexes.getMin() < leading.size()) {
      return null;
    }
    List<SqlNode> arguments = new ArrayList<>(leading);
    for (int i = leading.size(); i < signature.parameters().size(); i++) {
      Signature.Parameter parameter = signature.parameters().get(i);
      SqlNode given = named.get(parameter.name());
      if (given == null && !parameter.optional()) {
        return null;
      }
      if (i <= indexes.getMax()) {
        arguments.add(given != null ? given : literal(parameter.defaultValue(), position));
      }
    }
    return arguments;
  }

  private static SqlNode literal(@Nullable Object value, SqlParserPos position) {
    return switch (value) {
      case null -> SqlLiteral.createNull(position);
      case Boolean truth -> SqlLiteral.createBoolean(truth, position);
      case Integer number -> SqlLiteral.createExactNumeric(number.toString(), position);
      default -> SqlLiteral.createCharString(value.toString(), position);
    };
  }
}
