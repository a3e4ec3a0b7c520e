package io.phenixdb.planner.advisor;

import io.phenixdb.parser.tree.Identifiers;
import io.phenixdb.planner.catalog.builtin.ArrayFunction;
import io.phenixdb.planner.catalog.builtin.JsonFunction;
import io.phenixdb.planner.catalog.builtin.LogicOperator;
import io.phenixdb.planner.catalog.builtin.OperatorSymbols;
import io.phenixdb.planner.catalog.builtin.ScalarFunction;
import io.phenixdb.planner.plan.physical.Expression;
import io.phenixdb.planner.statement.ddl.scope.ObjectText;
import io.phenixdb.storage.catalog.TableDefinition;
import io.phenixdb.storage.column.type.DataType;
import io.phenixdb.storage.column.type.TypeKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes an expression over the columns of a table as SQL. A text that means something else does no
 * harm: the hypothetical plan does not use its index.
 */
record KeySql(TableDefinition table) {
  /** The text of an index key; null if it has none. */
  @Nullable String ofKey(Expression key) {
    String text = of(key);
    return text == null || key instanceof Expression.Column ? text : "(" + text + ")";
  }

  /** The text of an expression; null if a part of it has none. */
  @Nullable String of(Expression expression) {
    return switch (expression) {
      case Expression.Column column ->
          column.index() < 0 || table.columns().get(column.index()).isHidden()
              ? null
              : Identifiers.text(table.columns().get(column.index()).name());
      case Expression.Constant constant -> literal(constant.value(), constant.type());
      case Expression.Cast cast when of(cast.operand()) instanceof String operand ->
          "%sCAST(%s AS %s)".formatted(cast.safe() ? "TRY_" : "", operand, cast.type());
      case Expression.Call call -> call(call);
      default -> null;
    };
  }

  private @Nullable String call(Expression.Call call) {
    ScalarFunction function = call.function();
    String infix = infix(function);
    String postfix = OperatorSymbols.postfix(function);
    boolean isOperator = infix != null || postfix != null || function == LogicOperator.NOT;
    List<String> arguments = new ArrayList<>();
    for (Expression argument : call.arguments()) {
      Expression written = withoutImplicitCast(argument);
      if (!(of(written) instanceof String text)) {
        return null;
      }
      arguments.add(isOperator && written instanceof Expression.Call ? "(" + text + ")" : text);
    }
    if (infix != null && arguments.size() > 1) {
      return String.join(" " + infix + " ", arguments);
    } else if (isOperator) {
      return postfix == null ? "NOT " + arguments.getFirst() : arguments.getFirst() + postfix;
    } else if (function == ArrayFunction.ARRAY) {
      return "ARRAY[" + String.join(", ", arguments) + "]";
    } else if (function == ArrayFunction.ARRAY_ELEMENT) {
      return "(" + arguments.getFirst() + ")[" + arguments.getLast() + "]";
    }
    return function.declaration().written().stream()
        .filter(name -> Character.isLetter(name.charAt(0)))
        .map(name -> name.toLowerCase(Locale.ROOT) + "(" + String.join(", ", arguments) + ")")
        .findFirst()
        .orElse(null);
  }

  private static @Nullable String infix(ScalarFunction function) {
    return switch (function) {
      case JsonFunction.JSON_FIELD -> "->";
      case JsonFunction.JSON_FIELD_TEXT -> "->>";
      case JsonFunction.JSON_PATH -> "#>";
      case JsonFunction.JSON_PATH_TEXT -> "#>>";
      default -> OperatorSymbols.infix(function);
    };
  }

  private static Expression withoutImplicitCast(Expression argument) {
    return argument instanceof Expression.Cast(Expression operand, DataType type, boolean _)
            && type.kind() == operand.type().kind()
            && (type.equals(DataType.VARCHAR) || type.kind() == TypeKind.JSON)
        ? operand
        : argument;
  }

  private static @Nullable String literal(@Nullable Object value, DataType type) {
    if (value instanceof Object[] elements && type.component() instanceof DataType component) {
      List<@Nullable String> texts =
          Arrays.stream(elements).<@Nullable String>map(each -> literal(each, component)).toList();
      return texts.contains(null) ? null : "ARRAY" + texts;
    }
    return switch (type.kind()) {
      case VARCHAR ->
          value instanceof byte[] text
              ? ObjectText.literal(new String(text, StandardCharsets.UTF_8))
              : null;
      case TINYINT, SMALLINT, INTEGER, BIGINT -> value == null ? null : value.toString();
      case BOOLEAN -> value == null ? null : value.equals(1L) ? "TRUE" : "FALSE";
      default -> null;
    };
  }
}
