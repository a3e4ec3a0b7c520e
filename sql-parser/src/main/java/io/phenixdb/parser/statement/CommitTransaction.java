package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code COMMIT [WORK | TRANSACTION] [AND [NO] CHAIN]}, {@code END}. */
public final class CommitTransaction extends Statement {
  /** Whether a transaction with the same properties follows at once. */
  public final boolean chain;

  /** Creates the node. */
  public CommitTransaction(SqlParserPos position, boolean chain) {
    super(position, "COMMIT");
    this.chain = chain;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(chain, writer, "AND CHAIN");
  }
}
