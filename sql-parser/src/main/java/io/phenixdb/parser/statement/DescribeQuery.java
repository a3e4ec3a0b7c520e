package io.phenixdb.parser.statement;

import io.phenixdb.parser.tree.Statement;
import io.phenixdb.parser.tree.Texts;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlWriter;
import org.apache.calcite.sql.parser.SqlParserPos;

/** {@code DESCRIBE query}: the columns that a query, or a file, has. */
public final class DescribeQuery extends Statement {

  /** The query. */
  public final SqlNode query;

  /** Creates the node. */
  public DescribeQuery(SqlParserPos position, SqlNode query) {
    super(position, "DESCRIBE");
    this.query = query;
  }

  @Override
  protected void write(SqlWriter writer) {
    Texts.clause(writer, title(), query);
  }
}
