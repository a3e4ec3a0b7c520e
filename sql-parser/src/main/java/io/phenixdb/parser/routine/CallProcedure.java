package io.phenixdb.parser.routine;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code CALL procedure(arguments)}. */
public final class CallProcedure extends Statement {
  private final SqlCall call;

  /** Creates the node. */
  public CallProcedure(SqlParserPos position, SqlCall call) {
    super(position);
    this.call = call;
  }

  /** Returns the procedure with its arguments. */
  public SqlCall call() {
    return call;
  }

  @Override
  public String title() {
    return "CALL";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("CALL");
    call.unparse(writer, 0, 0);
  }
}
