package io.phenixdb.parser.time;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code ADVANCE CONSUMER 'name' ON table TO commit}. */
public final class AdvanceConsumer extends Statement {
  /** The consumer's name: a text or a parameter. */
  public final SqlNode consumer;

  /** The name of the table that it follows. */
  public final SqlIdentifier table;

  /** The last commit that it is done with. */
  public final SqlNode commit;

  /** Creates a statement. */
  public AdvanceConsumer(
      SqlParserPos position, SqlNode consumer, SqlIdentifier table, SqlNode commit) {
    super(position, "ADVANCE CONSUMER");
    this.consumer = consumer;
    this.table = table;
    this.commit = commit;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), consumer);
    Texts.clause(writer, "ON", table);
    Texts.clause(writer, "TO", commit);
  }
}
