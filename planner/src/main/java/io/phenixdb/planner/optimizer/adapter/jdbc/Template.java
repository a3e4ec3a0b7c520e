package io.phenixdb.planner.optimizer.adapter.jdbc;

import java.util.List;
import org.apache.calcite.rel.type.RelDataType;
import org.apache.calcite.rel.type.RelDataTypeFactory;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.type.SqlTypeName;

/**
 * A piece of a source's SQL as an operator: a text in which each {@code %s} stands for an operand.
 */
final class Template extends SqlSpecialOperator {
  private final List<String> parts;

  private Template(String text) {
    super(text, SqlKind.OTHER, MDX_PRECEDENCE);
    this.parts = List.of(text.split("%s", -1));
  }

  /** A call of a template. Its type says nothing: the source decides it. */
  static RexNode call(RexBuilder builder, String text, RexNode... operands) {
    return text.equals("%s")
        ? operands[0]
        : builder.makeCall(type(builder), new Template(text), List.of(operands));
  }

  /** The type of all remote expressions. It is BOOLEAN, so that any of them can be a condition. */
  static RelDataType type(RexBuilder builder) {
    RelDataTypeFactory types = builder.getTypeFactory();
    return types.createTypeWithNullability(types.createSqlType(SqlTypeName.BOOLEAN), true);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    for (int i = 0; i < parts.size(); i++) {
      String part = parts.get(i);
      if (!part.isEmpty()) {
        if (i > 0) {
          writer.setNeedWhitespace(false);
        }
        writer.print(part);
        writer.setNeedWhitespace(false);
      }
      if (i < call.operandCount()) {
        // Only an operand that is no template needs parentheses.
        int precedence = part.endsWith("(") ? 0 : getLeftPrec() - 1;
        call.operand(i).unparse(writer, precedence, precedence);
      }
    }
    writer.setNeedWhitespace(true);
  }
}
