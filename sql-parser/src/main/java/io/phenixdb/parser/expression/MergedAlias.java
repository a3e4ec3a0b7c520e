package io.phenixdb.parser.expression;

import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlSpecialOperator;
import org.apache.calcite.sql.SqlWriter;

/**
 * {@code a JOIN b USING (c) AS x}: {@code x} has the merged columns alone, and the names of the
 * tables stay visible beside it. Its operands are the join and the alias.
 */
public final class MergedAlias extends SqlSpecialOperator {

  /** The only instance needed. */
  public static final MergedAlias INSTANCE = new MergedAlias();

  /** That of a join. */
  private static final int PRECEDENCE = 18;

  private MergedAlias() {
    super("AS", SqlKind.AS, PRECEDENCE);
  }

  /** Returns the join that has such an alias; any other node as it is. */
  public static SqlNode join(SqlNode node) {
    return node instanceof SqlCall call && call.getOperator() == INSTANCE ? call.operand(0) : node;
  }

  @Override
  public void unparse(SqlWriter writer, SqlCall call, int leftPrecedence, int rightPrecedence) {
    call.operand(0).unparse(writer, 0, 0);
    writer.keyword("AS");
    call.operand(1).unparse(writer, 0, 0);
  }
}
