package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/**
 * {@code EXPLAIN [ANALYZE] [VERBOSE] [(FORMAT TEXT | JSON, ...)] statement} and {@code EXPLAIN PLAN
 * FOR statement}.
 */
public final class ExplainStatement extends Statement {

  /** A query or a statement that changes rows. */
  public final SqlNode statement;

  /** What is shown and how. */
  public final ExplainOptions options;

  /** Creates the node. */
  public ExplainStatement(SqlParserPos position, SqlNode statement, ExplainOptions options) {
    super(position, "EXPLAIN");
    this.statement = statement;
    this.options = options;
  }

  @Override
  protected void write(SqlWriter writer) {
    writer.keyword(title());
    options.write(writer);
    Texts.write(writer, statement);
  }
}
