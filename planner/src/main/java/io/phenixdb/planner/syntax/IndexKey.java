package io.phenixdb.planner.syntax;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/**
 * In a syntax tree that the planner builds: an expression in the form in which it is compared,
 * where neither its scale nor its padding counts. An index holds that form. Immutable.
 */
public final class IndexKey extends SqlSpecialOperator {
  private static final IndexKey INSTANCE = new IndexKey();

  private IndexKey() {
    super("INDEX_KEY", SqlKind.OTHER);
  }

  /** The node for an expression. */
  public static SqlNode of(SqlNode value) {
    return INSTANCE.createCall(value.getParserPosition(), value);
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, leftPrecedence, rightPrecedence);
  }
}
