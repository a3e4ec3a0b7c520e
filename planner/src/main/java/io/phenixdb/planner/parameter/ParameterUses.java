package io.phenixdb.planner.parameter;

import io.phenixdb.parser.dml.Assignment;
import io.phenixdb.parser.dml.DeleteStatement;
import io.phenixdb.parser.dml.InsertStatement;
import io.phenixdb.parser.dml.MergeAction;
import io.phenixdb.parser.dml.UpdateStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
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
      case SqlDynamicParam parameter -> uses.put(parameter.getIndex(), use);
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
      case SqlCase choice -> {
        visit(choice.getValueOperand(), ParameterUse.COMPARED);
        visit(choice.getWhenOperands(), ParameterUse.COMPARED);
        visit(choice.getThenOperands(), ParameterUse.OPERAND);
        visit(choice.getElseOperand(), ParameterUse.OPERAND);
      }
      case SqlCall call -> {
        List<SqlNode> operands = call.getOperandList();
        for (int i = 0; i < operands.size(); i++) {
          visit(operands.get(i), use(call, i, use));
        }
      }
      case null, default -> {}
    }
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
    if (SqlKind.BINARY_COMPARISON.contains(kind)) {
      return ParameterUse.COMPARED;
    }
    return switch (kind) {
      case IN, NOT_IN, BETWEEN, SOME, ALL, LIKE -> ParameterUse.COMPARED;
      case ROW, AS, ARRAY_VALUE_CONSTRUCTOR -> outer;
      case ORDER_BY, WINDOW, PRECEDING, FOLLOWING -> ParameterUse.ASSIGNED;
      case TIMES -> ParameterUse.FACTOR;
      case PLUS, MINUS, DIVIDE, MOD, PLUS_PREFIX, MINUS_PREFIX, SELECT, VALUES ->
          ParameterUse.OPERAND;
      case CAST, SAFE_CAST -> ParameterUse.ASSIGNED;
      default -> {
        String name = call.getOperator().getName().toUpperCase(Locale.ROOT);
        yield OF_ALL_ARGUMENTS.contains(name) || (operand == 0 && OF_FIRST_ARGUMENT.contains(name))
            ? ParameterUse.OPERAND
            : ParameterUse.ARGUMENT;
      }
    };
  }
}
