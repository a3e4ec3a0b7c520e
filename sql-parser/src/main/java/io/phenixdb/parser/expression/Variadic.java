package io.phenixdb.parser.expression;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/** {@code VARIADIC array} as the last argument of a call: the elements are the arguments. */
public final class Variadic extends SqlSpecialOperator {

  /** The only instance needed. */
  public static final Variadic INSTANCE = new Variadic();

  private Variadic() {
    super("VARIADIC", SqlKind.OTHER, MDX_PRECEDENCE);
  }

  /** Returns whether an argument is marked as VARIADIC. */
  public static boolean is(SqlNode argument) {
    return argument instanceof SqlCall call && call.getOperator() == INSTANCE;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    writer.keyword(getName());
    call.operand(0).unparse(writer, 0, 0);
  }
}
