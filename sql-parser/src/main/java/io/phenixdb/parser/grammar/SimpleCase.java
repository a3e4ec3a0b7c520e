package io.phenixdb.parser.grammar;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlCase;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/**
 * Builds the tree of a CASE. Calcite copies the operand of a simple CASE into each condition, so
 * the tree would multiply with each CASE in the operand of another. Such an operand is kept apart.
 */
final class SimpleCase {
  private SimpleCase() {}

  static SqlCase of(
      SqlParserPos position,
      @Nullable SqlNode operand,
      SqlNodeList whens,
      SqlNodeList thens,
      @Nullable SqlNode otherwise) {
    boolean apart = holdsCase(operand) && whens.stream().noneMatch(SqlNodeList.class::isInstance);
    SqlCase choice =
        SqlCase.createSwitched(position, apart ? null : operand, whens, thens, otherwise);
    return apart ? new SqlCase(position, operand, whens, thens, choice.getElseOperand()) : choice;
  }

  private static boolean holdsCase(@Nullable SqlNode node) {
    return switch (node) {
      case SqlCase _ -> true;
      case SqlCall call -> call.getOperandList().stream().anyMatch(SimpleCase::holdsCase);
      case SqlNodeList list -> list.stream().anyMatch(SimpleCase::holdsCase);
      case null, default -> false;
    };
  }
}
