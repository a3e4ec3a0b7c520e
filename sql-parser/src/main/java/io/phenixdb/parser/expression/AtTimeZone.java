package io.phenixdb.parser.expression;

import io.phenixdb.parser.tree.BuiltInName;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlUnresolvedFunction;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * A call of {@code timezone(zone, moment)} that was written as {@code moment AT TIME ZONE zone}. It
 * keeps that form, because tools compare the texts of definitions.
 */
public final class AtTimeZone extends SqlUnresolvedFunction {
  static final String FUNCTION = "timezone";

  AtTimeZone(SqlParserPos position) {
    super(
        new BuiltInName(FUNCTION, position),
        null,
        null,
        null,
        null,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    SqlWriter.Frame frame = writer.startList("(", ")");
    operand(writer, call.operand(1));
    writer.keyword("AT TIME ZONE");
    operand(writer, call.operand(0));
    writer.endList(frame);
  }

  private static void operand(SqlWriter writer, SqlNode operand) {
    boolean bare =
        !(operand instanceof SqlCall call)
            || call.getOperator() instanceof SqlFunction
            || call.isA(SqlKind.QUERY);
    SqlWriter.Frame frame = bare ? writer.startList("", "") : writer.startList("(", ")");
    operand.unparse(writer, 0, 0);
    writer.endList(frame);
  }
}
