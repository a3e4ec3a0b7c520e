package io.phenixdb.planner.cache.parameter;

import io.phenixdb.parser.dml.Assignment;
import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.parser.dml.UpdateStatement;
import io.phenixdb.parser.statement.ExecuteNamed;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlCharStringLiteral;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.fun.SqlCase;
import org.jspecify.annotations.Nullable;

/** Finds the use of each parameter in a syntax tree. O(nodes). */
public final class ParameterUses {
  /** Functions whose result has the type of their arguments. */
  private static final Set<String> OF_ALL_ARGUMENTS =
      Set.of("COALESCE", "NULLIF", "GREATEST", "LEAST", "MOD");

  /** Functions whose result has the type of their first argument. */
  private static final Set<String> OF_FIRST_ARGUMENT =
      Set.of("ABS", "SIGN", "FLOOR", "CEIL", "CEILING", "ROUND", "TRUNC", "TRUNCATE");

  /** Functions that have overloads for a number and for a string, from an argument on. */
  private static final Map<String, Integer> FIRST_NUMBER_OR_STRING =
      Map.of("SUBSTRING", 1, "REGEXP_REPLACE", 3);

  private final Map<Integer, ParameterUse> uses = new HashMap<>();

  private ParameterUses() {}

  /** The uses by the parameters' indexes; one outside of the statement's expressions has none. */
  public static Map<Integer, ParameterUse> of(SqlNode statement) {
    ParameterUses found = new ParameterUses();
    found.visit(statement, ParameterUse.ASSIGNED);
    return Map.copyOf(found.uses);
  }

  private void visit(@Nullable SqlNode node, ParameterUse use) {
    switch (node) {
      case SqlDynamicParam parameter ->
          uses.merge(parameter.getIndex(), use, (first, next) -> first.isOperand() ? first : next);
      case SqlNodeList list -> list.forEach(element -> visit(element, use));
      case InsertStatement insert -> {
        visitRows(insert.getSource());
        visit(insert.conflict(), ParameterUse.ASSIGNED);
        visit(insert.returning(), ParameterUse.OPERAND);
      }
      case UpdateStatement update -> {
        visitOperands(update, ParameterUse.ASSIGNED);
        visit(update.from(), ParameterUse.OPERAND);
        visit(update.returning(), ParameterUse.OPERAND);
      }
      case DeleteStatement delete -> {
        visitOperands(delete, ParameterUse.ASSIGNED);
        visit(delete.using(), ParameterUse.OPERAND);
        visit(delete.returning(), ParameterUse.OPERAND);
      }
      case ExecuteNamed execute -> visit(execute.arguments, ParameterUse.OPERAND);
      case SqlCase choice -> {
        visit(choice.getValueOperand(), ParameterUse.COMPARED);
        visit(choice.getWhenOperands(), ParameterUse.COMPARED);
        visitUntypedPairs(choice.getValueOperand(), choice.getWhenOperands());
        visit(choice.getThenOperands(), ParameterUse.OPERAND);
        visit(choice.getElseOperand(), ParameterUse.OPERAND);
      }
      case SqlCall call -> {
        List<SqlNode> operands = call.getOperandList();
        if (call.isA(SqlKind.BINARY_ARITHMETIC) && operands.size() == 2) {
          visitUntypedPairs(operands.getFirst(), operands.getLast());
        }
        for (int i = 0; i < operands.size(); i++) {
          visit(operands.get(i), use(call, i, use));
        }
        if (isComparison(call.getKind())) {
          operands.stream().skip(1).forEach(other -> visitUntypedPairs(operands.getFirst(), other));
        }
      }
      case null, default -> {}
    }
  }

  /** Where neither side of an operator has a type, the values decide what it does. */
  private void visitUntypedPairs(@Nullable SqlNode left, @Nullable SqlNode right) {
    if (right instanceof SqlNodeList list) {
      list.forEach(element -> visitUntypedPairs(left, element));
    } else if (left instanceof SqlCall first
        && first.getKind() == SqlKind.ROW
        && right instanceof SqlCall second
        && second.getKind() == SqlKind.ROW) {
      for (int i = 0; i < Math.min(first.operandCount(), second.operandCount()); i++) {
        visitUntypedPairs(first.operand(i), second.operand(i));
      }
    } else if (isUntyped(left) && isUntyped(right)) {
      visit(left, ParameterUse.OPERAND);
      visit(right, ParameterUse.OPERAND);
    }
  }

  private static boolean isUntyped(@Nullable SqlNode node) {
    return node instanceof SqlDynamicParam
        || node instanceof SqlCharStringLiteral
        || SqlUtil.isNullLiteral(node, false);
  }

  private static boolean isComparison(SqlKind kind) {
    return switch (kind) {
      case IN, NOT_IN, BETWEEN, SOME, ALL -> true;
      default -> SqlKind.BINARY_COMPARISON.contains(kind);
    };
  }

  private void visitOperands(SqlCall call, ParameterUse use) {
    call.getOperandList().forEach(operand -> visit(operand, use));
  }

  private void visitRows(SqlNode source) {
    if (source.getKind() == SqlKind.VALUES) {
      visitOperands((SqlCall) source, ParameterUse.ASSIGNED);
    } else {
      visit(source, ParameterUse.OPERAND);
    }
  }

  /**
   * The use of an operand.
   *
   * @param outer the use of the call
   */
  private static ParameterUse use(SqlCall call, int operand, ParameterUse outer) {
    if (call instanceof Assignment || call instanceof MergeAction) {
      return ParameterUse.ASSIGNED;
    }
    SqlKind kind = call.getKind();
    if (isComparison(kind)) {
      return ParameterUse.COMPARED;
    }
    return switch (kind) {
      case LIKE, IS_NULL, IS_NOT_NULL -> ParameterUse.COMPARED;
      case ROW, AS -> outer;
      case ARRAY_VALUE_CONSTRUCTOR -> ParameterUse.OPERAND;
      case ORDER_BY, WINDOW, PRECEDING, FOLLOWING -> ParameterUse.ASSIGNED;
      case TIMES -> ParameterUse.FACTOR;
      case PLUS, MINUS, DIVIDE, MOD -> ParameterUse.TERM;
      case PLUS_PREFIX, MINUS_PREFIX, SELECT, VALUES -> ParameterUse.OPERAND;
      case CAST, SAFE_CAST -> ParameterUse.ASSIGNED;
      default -> {
        String name = call.getOperator().getName().toUpperCase(Locale.ROOT);
        if (FIRST_NUMBER_OR_STRING.get(name) instanceof Integer first && operand >= first) {
          yield ParameterUse.NUMBER_OR_STRING;
        }
        yield OF_ALL_ARGUMENTS.contains(name) || (operand == 0 && OF_FIRST_ARGUMENT.contains(name))
            ? ParameterUse.OPERAND
            : ParameterUse.ARGUMENT;
      }
    };
  }
}
