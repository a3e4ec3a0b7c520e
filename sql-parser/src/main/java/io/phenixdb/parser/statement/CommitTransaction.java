package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code COMMIT [WORK | TRANSACTION] [AND [NO] CHAIN]}, {@code END}. */
public final class CommitTransaction extends Statement {
  private final boolean chain;

  /** Creates the node. */
  public CommitTransaction(SqlParserPos position, boolean chain) {
    super(position);
    this.chain = chain;
  }

  /** Returns whether a transaction with the same properties follows at once. */
  public boolean chain() {
    return chain;
  }

  @Override
  public String title() {
    return "COMMIT";
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.wordsIf(chain, writer, "AND CHAIN");
  }
}
