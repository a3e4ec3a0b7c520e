package io.phenixdb.planner.syntax;

import io.phenixdb.storage.column.type.DataType;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/**
 * In a syntax tree that the planner builds: a value that is converted as for a column of a type.
 * Immutable.
 */
public final class Assigned extends SqlSpecialOperator {
  private final DataType type;

  private Assigned(DataType type) {
    super("CAST", SqlKind.OTHER);
    this.type = type;
  }

  /** The node that converts a value. */
  public static SqlCall to(DataType type, SqlNode value) {
    return (SqlCall) new Assigned(type).createCall(value.getParserPosition(), value);
  }

  /** The type of the column. */
  public DataType type() {
    return type;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    SqlWriter.Frame frame = writer.startFunCall("CAST");
    call.operand(0).unparse(writer, 0, 0);
    writer.sep("AS");
    writer.literal(type.toString());
    writer.endFunCall(frame);
  }
}
