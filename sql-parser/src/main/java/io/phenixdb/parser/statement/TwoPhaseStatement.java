package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code {PREPARE TRANSACTION | COMMIT PREPARED | ROLLBACK PREPARED} 'identifier'}. */
public final class TwoPhaseStatement extends Statement {
  /** The global identifier of the transaction. */
  public final String name;

  /**
   * Creates the node.
   *
   * @param words its first two, in upper case
   */
  public TwoPhaseStatement(SqlParserPos position, String words, String name) {
    super(position, words);
    this.name = name;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    SqlLiteral.createCharString(name, getParserPosition()).unparse(writer, 0, 0);
  }
}
