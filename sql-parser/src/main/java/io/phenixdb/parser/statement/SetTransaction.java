package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code SET [SESSION CHARACTERISTICS AS] TRANSACTION mode}. */
public final class SetTransaction extends Statement {

  /** What the text says of isolation and access. */
  public final TransactionMode mode;

  /** Whether it holds for later transactions of the session too. */
  public final boolean session;

  /** Creates the node. */
  public SetTransaction(SqlParserPos position, TransactionMode mode, boolean session) {
    super(position, "SET TRANSACTION");
    this.mode = mode;
    this.session = session;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(session ? "SET SESSION CHARACTERISTICS AS TRANSACTION" : title());
    mode.write(writer);
  }
}
