package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.jspecify.annotations.Nullable;

/** {@code ROLLBACK [WORK] [TO [SAVEPOINT] name | AND [NO] CHAIN]}, {@code ABORT}. */
public final class RollbackTransaction extends Statement {

  /** The savepoint to return to, or null where the whole transaction ends. */
  public final @Nullable SqlIdentifier savepoint;

  /** Whether a transaction with the same properties follows at once. */
  public final boolean chain;

  /** Creates the node. */
  public RollbackTransaction(
      SqlParserPos position, @Nullable SqlIdentifier savepoint, boolean chain) {
    super(position, "ROLLBACK");
    this.savepoint = savepoint;
    this.chain = chain;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    Texts.clause(writer, "TO SAVEPOINT", savepoint);
    Texts.wordsIf(chain, writer, "AND CHAIN");
  }
}
