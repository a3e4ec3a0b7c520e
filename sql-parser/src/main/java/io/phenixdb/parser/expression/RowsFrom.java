package io.phenixdb.parser.expression;

import io.phenixdb.parser.error.ParseError;
import java.util.List;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlUtil;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ROWS FROM (f(...), g(...))}: the rows of several functions side by side. */
public final class RowsFrom extends SqlSpecialOperator {

  /** The only instance needed. */
  public static final RowsFrom INSTANCE = new RowsFrom();

  private RowsFrom() {
    super("ROWS FROM", SqlKind.OTHER, MDX_PRECEDENCE);
  }

  /** Returns the item of FROM; 42601 unless each operand is a function. */
  public static SqlNode of(SqlParserPos position, List<SqlNode> functions) {
    for (SqlNode function : functions) {
      if (!(SqlUtil.stripAs(function) instanceof SqlCall call) || call.isA(SqlKind.QUERY)) {
        throw ParseError.syntax(
            function.getParserPosition(), "ROWS FROM takes calls of functions", null);
      }
    }
    return INSTANCE.createCall(position, functions);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    writer.keyword(getName());
    SqlWriter.Frame frame = writer.startList("(", ")");
    for (SqlNode function : call.getOperandList()) {
      writer.sep(",");
      function.unparse(writer, 0, 0);
    }
    writer.endList(frame);
  }
}
