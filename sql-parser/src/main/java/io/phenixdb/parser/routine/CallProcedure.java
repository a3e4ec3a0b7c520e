package io.phenixdb.parser.routine;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CALL procedure(arguments)}. */
public final class CallProcedure extends Statement {
  /** The procedure with its arguments. */
  public final SqlCall call;

  /** Creates the node. */
  public CallProcedure(SqlParserPos position, SqlCall call) {
    super(position, "CALL");
    this.call = call;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("CALL");
    call.unparse(writer, 0, 0);
  }
}
