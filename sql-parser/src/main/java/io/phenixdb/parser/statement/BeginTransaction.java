package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code BEGIN} or {@code START TRANSACTION}, with isolation level and access mode. */
public final class BeginTransaction extends Statement {

  /** What the text says of isolation and access. */
  public final TransactionMode mode;

  /** Creates the node. */
  public BeginTransaction(SqlParserPos position, TransactionMode mode) {
    super(position, "BEGIN");
    this.mode = mode;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword("START TRANSACTION");
    mode.write(writer);
  }
}
